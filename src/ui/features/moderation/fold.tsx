/**
 * The fold: a stranger's free text, which is not in the document until the user asks for it. The
 * worker decides what is folded, by putting it into a `folded…` field.
 */
import { type Accessor, createSignal, Show } from "solid-js";
import type { ActivityOf } from "../../../app/activity/activity.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { FlagLink } from "./report-links.tsx";

export type Fold = ReturnType<typeof createFold>;

/** @param text undefined if there is nothing to fold */
export function createFold(text: Accessor<string | undefined>, isOpen = false) {
  // Store the opened text instead of a flag, because a component may be reused for another text,
  // which must start folded.
  const [opened, setOpened] = createSignal(isOpen ? text() : undefined);
  return {
    text,
    isClosed: (): boolean => ![undefined, opened()].includes(text()),
    open: () => setOpened(text()),
  };
}

/** A button that gives its place and the focus to the text. */
export const FoldedText = (props: { readonly fold: Fold }) => {
  const texts = useTexts("moderation");
  let shown: HTMLElement | undefined;
  const open = (): void => {
    props.fold.open();
    shown?.focus();
  };
  return (
    <Show
      when={props.fold.isClosed()}
      fallback={
        <bdi class="opened-text" tabindex="-1" ref={shown}>
          {props.fold.text()}
        </bdi>
      }
    >
      <button type="button" class="unfold" onClick={open}>
        {texts.unfold}
      </button>
    </Show>
  );
};

/** The fold of a tease's or gossip's reason, and then the link to report it or block its author. */
export const FoldedReason = (props: { readonly activity: ActivityOf<"tease" | "gossip"> }) => {
  const { view } = usePage().client;
  const fold = createFold(() => props.activity.foldedReason);
  const key = () => view.neighbours.find(({ name }) => name === props.activity.actor)?.publicKey;
  return (
    <div class="folded-reason">
      <FoldedText fold={fold} />
      <Show when={!fold.isClosed() && key()}>
        {(key) => (
          <FlagLink
            nara={{ name: props.activity.actor, key: key() }}
            item={{ event: props.activity.id }}
          />
        )}
      </Show>
    </div>
  );
};
