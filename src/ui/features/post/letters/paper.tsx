/** A letter as it is shown in a conversation: on its paper, or still in its envelope. */
import { createSignal, For, Show } from "solid-js";
import type { FriendView, MomentView } from "../../../../nara/view/view.ts";
import { useFriendName } from "../../../base/friend-names.ts";
import { usePage, useTexts } from "../../../base/page-context.ts";
import { Creature } from "../../../components/creature/creature.tsx";
import { WithDreamViews } from "../../dreams/load-dreams.tsx";
import { findLinks } from "./find-links.ts";

/** The corners of a longer letter would stick out of the conversation. */
const maxTiltedLength = 200;

export const Paper = (props: { readonly letter: MomentView; readonly author: string }) => {
  const { now } = usePage();
  const dates = useTexts("dates");
  return (
    <div
      class="letter-paper"
      classList={{ tilted: props.letter.text.length <= maxTiltedLength }}
      id={paperId(props.letter)}
      tabindex="-1"
      onPointerEnter={({ currentTarget }) => {
        currentTarget.title = dates.dateAndTime(Math.min(now(), props.letter.atMs));
      }}
    >
      <span class="hidden">{props.author}: </span>
      <Show when={props.letter.dream}>
        {(dream) => (
          <div class="letter-dream">
            <WithDreamViews>{({ DreamImage }) => <DreamImage picture={dream()} />}</WithDreamViews>
          </div>
        )}
      </Show>
      <LetterText text={props.letter.text} />
    </div>
  );
};

export const paperId = ({ id }: Pick<MomentView, "id">): string => `letter-${id}`;

/** It is excluded from translation, because a browser that translates sends the text to a server. */
const LetterText = (props: { readonly text: string }) => (
  <div class="letter-text" translate="no">
    <For each={props.text.split(/\n(?:\s*\n)+/)}>
      {(block) => (
        <div>
          <For each={block.split("\n")}>{(paragraph) => <Paragraph text={paragraph} />}</For>
        </div>
      )}
    </For>
  </div>
);

const Paragraph = (props: { readonly text: string }) => (
  <p dir="auto">
    <For each={findLinks(props.text)}>
      {({ text, href }) => (
        <Show when={href} fallback={text}>
          <a href={href} dir="ltr" target="_blank" rel="noopener noreferrer">
            {text}
          </a>
        </Show>
      )}
    </For>
  </p>
);

interface EnvelopeProps {
  readonly friend: FriendView;
  /** The number of letters inside. */
  readonly count: number;
  /** Called when the flap has opened. */
  readonly onOpen: () => void;
}

export const Envelope = (props: EnvelopeProps) => {
  const texts = useTexts("letters");
  const friendName = useFriendName();
  const [isOpening, setOpening] = createSignal(false);
  let flap!: SVGPathElement;
  const open = async (): Promise<void> => {
    if (isOpening()) return;
    setOpening(true);
    // With reduced motion, there is no animation to wait for.
    await Promise.allSettled(flap.getAnimations().map(({ finished }) => finished));
    props.onOpen();
  };
  return (
    <button
      type="button"
      class="letter-envelope"
      classList={{ opening: isOpening() }}
      // A user who is typing keeps the focus, and with it the phone's keyboard.
      onMouseDown={(event) => isTyping() && event.preventDefault()}
      onClick={open}
    >
      <svg viewBox="0 0 230 130" preserveAspectRatio="none" aria-hidden="true">
        <rect x="2" y="2" width="226" height="126" rx="5" />
        <path ref={flap} d="M6 6L115 64L224 6" />
      </svg>
      <span class="letter-seal">
        <Creature looks={props.friend} />
      </span>
      <span class="hidden">{texts.from(friendName(props.friend), props.count)}. </span>
      <i>{texts.tapToOpen(props.count)}</i>
    </button>
  );
};

export const isTyping = (): boolean => document.activeElement instanceof HTMLTextAreaElement;
