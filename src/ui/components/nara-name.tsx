/**
 * Components that render the display names of naras (base/names.ts). Nicknames are preferred, and
 * the naras of other users are styled differently from residents.
 */

import { createMemo, Index, Show } from "solid-js";
import { namesOf } from "../../app/activity/activity.ts";
import type { NaraCard } from "../../app/view/view.ts";
import { describeEvent } from "../../locales/event-wording.ts";
import type { EventFacts } from "../../nara/events/event-facts.ts";
import { hasNamesake, useFriendName } from "../contacts/friend-names.ts";
import { useDisplay, useTexts } from "../context/display-context.ts";
import { usePage } from "../context/page-context.ts";

/**
 * Renders the display name of a nara. If the nara belongs to another user, the name has a filled,
 * rounded background. The attributes `data-name` (the real name) and `data-me` (the name of the
 * user's own nara) exist for tests.
 */
export const NaraName = (props: { readonly name: string; readonly withRealName?: boolean }) => {
  const { shownName, bareName, kindOf } = useDisplay().names;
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
      <Show when={props.withRealName && label() !== props.name}>
        {" "}
        <bdi translate="no" class="real-name">
          {props.name}
        </bdi>
      </Show>
    </>
  );
};

/**
 * Renders a sentence with each nara's name replaced by its display name in bold. Use it only for
 * text that the app generates, never for text that a user wrote.
 *
 * @param props.among see `NaraNames.showNamesIn`
 */
export const NamesIn = (props: {
  readonly text: string;
  readonly among?: readonly (string | undefined)[];
}) => {
  const { showNamesIn } = useDisplay().names;
  const parts = createMemo(() => showNamesIn(props.text, props.among), [], {
    // Keep the DOM nodes, so that a screen reader does not repeat an unchanged sentence.
    equals: (a, b) => a.join("\n") === b.join("\n"),
  });
  return (
    <bdi>
      {parts().map((part, at) =>
        at % 2 === 1 ? (
          <b class="nara-name" translate="no">
            {part}
          </b>
        ) : (
          part
        ),
      )}
    </bdi>
  );
};

/**
 * Renders a sentence unchanged and unstyled, but marks the names in it with `translate="no"`, so
 * that the browser does not translate them.
 */
export const PlainNamesIn = (props: { readonly text: string }) => {
  const { splitAtNames } = useDisplay().names;
  // `Index` reuses the DOM nodes, so a screen reader does not repeat the sentence when the set of
  // known names changes.
  return (
    <Index each={splitAtNames(props.text)}>
      {(part, at) => (
        <Show when={at % 2 === 1} fallback={part()}>
          <span translate="no">{part()}</span>
        </Show>
      )}
    </Index>
  );
};

/**
 * Renders a name like `NaraName`. If several friends share the name, appends the first characters
 * of the friend's public key.
 */
export const FriendOrNaraName = (
  props: Parameters<typeof NaraName>[0] & { readonly friend: NaraCard | undefined },
) => {
  const { view } = usePage().client;
  const friendName = useFriendName();
  return (
    <Show
      when={props.friend && hasNamesake(view, props.friend) && props.friend}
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
export const hiddenWords = (words: string) => (
  <span class="hidden">
    <PlainNamesIn text={words} />
  </span>
);

/** Says what an event means, with the display names of its naras. */
export const EventSentence = (props: { readonly facts: EventFacts }) => {
  const sentences = useTexts("events");
  return <NamesIn text={describeEvent(sentences, props.facts)} among={namesOf(props.facts)} />;
};
