/** Shows the nara that arrived from another device or a website, and asks before it replaces the present one. */

import { createResource, createSignal, Show } from "solid-js";
import { followNews } from "../../base/follow-news.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Creature } from "../../components/creature/creature.tsx";
import { addressOfFrame } from "../../components/embed-line.ts";
import { FriendsStayWarning } from "../../components/friends-stay-warning.tsx";
import { GuardedButton } from "../../components/guarded-button.tsx";
import { NoteLossWarning } from "../notebook/note-loss-warning.tsx";

export interface ArrivedParcel {
  readonly code: string;
  readonly parcel: Blob;
}

interface ArrivedNaraProps extends ArrivedParcel {
  /** It comes from a website. */
  readonly isKeptGuest: boolean;
  readonly onDone?: (() => void) | undefined;
}

/**
 * The server remembers a nara across restarts only if somebody has asked about it. The website needs this:
 * it may ask weeks later whether its guest has moved (village/kept-guest.ts).
 */
function letServerRemember(name: string): void {
  const stop = followNews(addressOfFrame(name), (nara) => {
    if (nara !== null && nara.aura.primary !== "") stop();
  });
}

export const ArrivedNara = (props: ArrivedNaraProps) => {
  const { client, flags } = usePage();
  const texts = useTexts("moving");
  const question = props.isKeptGuest ? texts.kept : texts.arrived;
  const answer = createAnswer();
  const [isDone, setDone] = createSignal(false);
  const [arrived] = createResource(async () => {
    const inspected = await answer.waitFor(
      client.ask("unwrap-soul", { key: props.code, wrappedSoul: await props.parcel.text() }),
    );
    return inspected.ok ? inspected.value : undefined;
  });
  /** "" if no other nara would be replaced, or one that the person has not met yet. */
  const hasSeenPresent = flags.has("birth-shown");
  const replacedName = (): string =>
    hasSeenPresent && client.host().status === "running" && arrived()?.same === false
      ? client.view.me.name
      : "";

  const accept = async (input: { soul: string; name: string }): Promise<void> => {
    flags.set("birth-shown", true);
    const unpacked = await answer.waitFor(client.ask("import-soul", input));
    if (!unpacked.ok) return;
    setDone(true);
    const name = arrived()?.name;
    if (props.isKeptGuest && name !== undefined) letServerRemember(name);
  };

  return (
    <>
      <Show when={arrived()}>
        {(nara) => (
          <section class="found" aria-label={texts.arrived.title}>
            <Creature looks={nara()} />
            <Show
              when={!isDone()}
              fallback={
                <>
                  <p role="status">{texts.arrived.done(nara().name)}</p>
                  <Show when={props.onDone}>
                    <button type="button" class="primary" onClick={() => props.onDone?.()}>
                      {texts.arrived.close}
                    </button>
                  </Show>
                </>
              }
            >
              <p>{question.ready(nara().name)}</p>
              <Show when={replacedName()}>
                <p>{texts.arrived.replaces(replacedName())}</p>
                <NoteLossWarning />
                <FriendsStayWarning />
              </Show>
              <GuardedButton isBusy={answer.busy()} onClick={() => void accept(nara())}>
                {question.accept(nara().name)}
              </GuardedButton>
            </Show>
          </section>
        )}
      </Show>
      <Answer answer={answer} />
    </>
  );
};
