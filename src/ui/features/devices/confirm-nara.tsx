/** Shows the nara that was found, and asks before using it. Any website can open a link to a nara of its own. */
import { Show } from "solid-js";
import { isEmptyNewborn } from "../../../worker/protocol.ts";
import { followNews } from "../../base/follow-news.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Creature } from "../../components/creature/creature.tsx";
import { addressOfFrame } from "../../components/embed-line.ts";
import { FriendsStayWarning } from "../../components/friends-stay-warning.tsx";
import { GuardedButton } from "../../components/guarded-button.tsx";
import { NoteLossWarning } from "../notebook/note-loss-warning.tsx";
import type { UnwrappedNara } from "./wrapped-souls.ts";

interface ConfirmNaraProps {
  readonly nara: UnwrappedNara;
  /** It is the guest of a website. */
  readonly isKeptGuest: boolean;
  readonly onDone: () => void;
  readonly onCancel: () => void;
}

export const ConfirmNara = ({ nara, isKeptGuest, onDone, onCancel }: ConfirmNaraProps) => {
  const { client, flags } = usePage();
  const texts = useTexts("devices");
  const question = isKeptGuest ? texts.kept : texts.found;
  const answer = createAnswer();
  /** Undefined if nothing is replaced, or only a newborn without user data. */
  const replacedName = (): string | undefined => {
    const host = client.host();
    if (nara.same) return undefined;
    if (host.status !== "running") return "name" in host ? host.name : undefined;
    return isEmptyNewborn(client.view) ? undefined : client.view.me.name;
  };

  const accept = async (): Promise<void> => {
    const { soul, name } = nara;
    const command = isKeptGuest ? "import-soul" : "sign-in";
    flags.set("birth-shown", true);
    flags.set("name-asked", !isKeptGuest);
    if (!(await answer.waitFor(client.ask(command, { soul, name }))).ok) return;
    if (isKeptGuest) letServerRemember(name);
    onDone();
  };

  return (
    <section class="found" aria-label={texts.found.title}>
      <Creature looks={nara} />
      <p role="status">{question.ready(nara.name)}</p>
      <Show when={replacedName()}>
        {(name) => (
          <>
            <p class="notice">{texts.found.replaces(name())}</p>
            <FriendsStayWarning />
          </>
        )}
      </Show>
      <NoteLossWarning />
      <p class="buttons">
        <GuardedButton isBusy={answer.busy()} onClick={() => void accept()}>
          {question.accept(nara.name)}
        </GuardedButton>
        <button type="button" onClick={onCancel}>
          {texts.found.cancel}
        </button>
      </p>
      <Answer answer={answer} />
    </section>
  );
};

/**
 * The server remembers a nara across restarts only if somebody has asked about it. The website needs this:
 * it may ask weeks later whether its guest has moved (village/kept-guest.ts).
 */
function letServerRemember(name: string): void {
  const stop = followNews(addressOfFrame(name), (nara) => {
    if (nara !== null && nara.aura.primary !== "") stop();
  });
}
