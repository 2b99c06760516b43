/** A postcard of another nara that my nara has passed on. The user can answer its proven author with a stamp. */

import { createMemo, createSignal, For, Show } from "solid-js";
import type { CarriedPostcard as Card } from "../../../nara/view/view.ts";
import { stamps } from "../../../worker/protocol.ts";
import { Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Face } from "../../components/creature/creature.tsx";
import { NaraName, PlainNamesIn } from "../../components/nara-name.tsx";
import { FlagLink } from "../moderation/blocking.tsx";

/** @param props.isOpen the message and the stamps are visible at once */
export const CarriedPostcard = (props: { readonly card: Card; readonly isOpen?: boolean }) => {
  const { client, now } = usePage();
  const texts = useTexts("postcards");
  const { timeAgo } = useTexts("common");
  const answer = createAnswer();
  const stampIt = async (stamp: (typeof stamps)[number]): Promise<void> => {
    if (answer.busy()) return;
    const { id } = props.card;
    await answer.waitFor(client.ask("answerPostcard", [id, stamp]));
  };
  // Made once, so that the link keeps the focus when the time changes.
  const sender = (
    <Link view="nara" subject={props.card.from.name}>
      <NaraName name={props.card.from.name} />
    </Link>
  );
  const hasAuthor = (): boolean => props.card.from.role === "author";
  // This component may get another card, which must start folded. So it remembers the text, not a flag.
  const [unfolded, setUnfolded] = createSignal(props.isOpen ? props.card.foldedMessage : undefined);
  const isFolded = (): boolean => ![undefined, unfolded()].includes(props.card.foldedMessage);
  let message!: HTMLParagraphElement;
  const unfold = (): void => {
    setUnfolded(props.card.foldedMessage);
    message.focus();
  };
  const ago = createMemo(() => timeAgo(now(), props.card.atMs));
  return (
    <li class="traveller">
      <Show
        when={hasAuthor()}
        fallback={
          <span class="unknown-author" aria-hidden="true">
            ?
          </span>
        }
      >
        <Face name={props.card.from.name} size={56} />
      </Show>
      <div>
        <p class="traveller-message" dir="auto" tabindex="-1" ref={message}>
          {isFolded() ? (
            <span class="folded">{texts.folded}</span>
          ) : (
            <PlainNamesIn text={props.card.foldedMessage ?? props.card.message} />
          )}
        </p>
        <p class="help">{(hasAuthor() ? texts.from : texts.passedOnBy)(sender, ago())}</p>
        <Show when={isFolded()}>
          <p class="buttons">
            <button type="button" onClick={unfold}>
              {texts.unfold}
            </button>
          </p>
        </Show>
        <Show when={props.card.answer !== ""}>
          <p role="status">
            {texts.answeredWith(<span class="given-stamp">{props.card.answer}</span>)}
          </p>
        </Show>
        <Show when={hasAuthor() && !isFolded() && props.card.answer === ""}>
          <details class="stamps" open={props.isOpen}>
            <summary>{texts.answerWithStamp}</summary>
            <fieldset aria-busy={answer.busy()}>
              <legend class="hidden">{texts.stamp}</legend>
              <For each={stamps}>
                {(stamp) => (
                  <button type="button" class="round" onClick={() => stampIt(stamp)}>
                    {stamp}
                  </button>
                )}
              </For>
            </fieldset>
          </details>
          <Answer answer={answer} />
        </Show>
      </div>
      <FlagLink
        nara={props.card.from}
        item={{ postcard: props.card.id, ...(isFolded() && { folded: "yes" }) }}
      />
    </li>
  );
};
