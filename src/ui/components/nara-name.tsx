/**
 * Components that render the display names of naras (naras/names.ts). Nicknames are preferred, and
 * the naras of other users are styled differently from residents.
 */

import { createMemo, Show } from "solid-js";
import type { NaraCard } from "../../app/view/view.ts";
import { describeEvent } from "../../locales/event-wording.ts";
import { plain, type ShownText } from "../../locales/phrase.ts";
import type { EventFacts } from "../../nara/events/event-facts.ts";
import { useFriendName } from "../contacts/friend-names.ts";
import { useDisplay } from "../context/display-context.ts";
import { usePage } from "../context/page-context.ts";

/**
 * Renders the display name of a nara. If the nara belongs to another user, the name has a filled,
 * rounded background. The attributes `data-name` (the real name) and `data-me` (the name of the
 * user's own nara) exist for tests.
 */
export const NaraName = (props: { readonly name: string; readonly withRealName?: boolean }) => {
  const { names, isKeeper } = useDisplay();
  const { shownName, bareName, kindOf } = names;
  const label = (): string => (props.withRealName ? bareName(props.name) : shownName(props.name));
  return (
    <>
      <bdi
        translate="no"
        class="nara-name"
        classList={{ person: kindOf(props.name) === "person" }}
        data-name={props.name}
        data-me={props.withRealName && kindOf(props.name) === "me" ? props.name : undefined}
      >
        {label()}
      </bdi>
      {isKeeper?.(props.name) && <KeeperMark />}
      <Show when={props.withRealName && label() !== props.name}>
        {" "}
        <bdi translate="no" class="real-name">
          {props.name}
        </bdi>
      </Show>
    </>
  );
};

/** Renders a text, and excludes the names in it from the browser's translation. */
export const Prose = (props: { readonly text: ShownText; readonly boldNames?: boolean }) => {
  const parts = createMemo(() => plain(props.text).parts, [], {
    // Keep the DOM nodes, so that a screen reader does not repeat an unchanged sentence.
    equals: (a, b) => a.join("\n") === b.join("\n"),
  });
  const mark = (name: string) =>
    props.boldNames ? (
      <b class="nara-name" translate="no">
        {name}
      </b>
    ) : (
      <span translate="no">{name}</span>
    );
  const nodes = () => parts().map((part, at) => (at % 2 === 1 ? mark(part) : part));
  return <>{props.boldNames ? <bdi>{nodes()}</bdi> : nodes()}</>;
};

/**
 * Renders a name like `NaraName`. If several friends share the name, appends the first characters
 * of the friend's public key.
 */
export const FriendOrNaraName = (
  props: Parameters<typeof NaraName>[0] & { readonly friend: NaraCard | undefined },
) => {
  const { keys } = usePage();
  const friendName = useFriendName();
  return (
    <Show
      when={props.friend && keys().hasNamesake(props.friend) && props.friend}
      fallback={<NaraName {...props} />}
    >
      {(friend) => (
        <bdi translate="no" class="nara-name person">
          {friendName(friend())}
        </bdi>
      )}
    </Show>
  );
};

/** Renders text that is visually hidden and read only by screen readers. */
export const hiddenWords = (words: ShownText) => (
  <span class="hidden">
    <Prose text={words} />
  </span>
);

/** Says what an event means, with the display names of its naras. */
export const EventSentence = (props: { readonly facts: EventFacts }) => {
  const { catalogue, names } = useDisplay();
  return <Prose boldNames text={describeEvent(catalogue.events, props.facts, names.shownName)} />;
};

/** Marks a keeper. It is a drawing outside the name, so no nickname can imitate it. */
export const KeeperMark = () => (
  <svg
    class="keeper-mark"
    viewBox="0 0 20 20"
    role="img"
    aria-label={useDisplay().catalogue.villageNews.keeper}
  >
    <rect width="20" height="20" rx="5" />
    <path d="M4 10a2.500 2.500 0 1 0 5 0 2.500 2.500 0 1 0-5 0M9 10h7v3M13 10v2" />
  </svg>
);
