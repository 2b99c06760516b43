/** Shows the names of naras: nickname first, and people different from residents (base/names.ts). */

import { Index, Show } from "solid-js";
import type { NaraCard } from "../../nara/view/view.ts";
import { shortName } from "../../shared/short-name.ts";
import { hasNamesake, useFriendName } from "../base/friend-names.ts";
import { usePage } from "../base/page-context.ts";

/**
 * The name of one nara. That of another person's nara is a filled pill. Tests read the full name from
 * `data-name`, and that of the page's own nara from `data-me`.
 */
export const NaraName = (props: { readonly name: string; readonly withRealName?: boolean }) => {
  const { shownName, nicknameOf, kindOf } = usePage().names;
  const label = (): string =>
    props.withRealName ? nicknameOf(props.name) || shortName(props.name) : shownName(props.name);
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

/** Everything that can be a name (`isValidPeerName`), without a full stop after it. */
const word = /([\p{L}\p{Nd}._-]*[\p{L}\p{Nd}_-])/u;

/**
 * A sentence of the nara or the catalogue, with each nara in it in bold and by its nickname. Never use it for
 * text that people wrote.
 *
 * @param props.among the naras that the sentence is about. Give them if you know them: a nara can be named
 *   like an ordinary word.
 */
export const NamesIn = (props: {
  readonly text: string;
  readonly among?: readonly (string | undefined)[];
}) => {
  const { shownName, isKnown } = usePage().names;
  const isName = (part: string) => part !== "" && (props.among?.includes(part) ?? isKnown(part));
  return (
    <bdi>
      {props.text.split(word).map((part) =>
        isName(part) ? (
          <b class="nara-name" translate="no">
            {shownName(part)}
          </b>
        ) : (
          part
        ),
      )}
    </bdi>
  );
};

/** Like {@link NamesIn}, but the names look like the other words. They are only kept from being translated. */
export const PlainNamesIn = (props: { readonly text: string }) => {
  const { splitAtNames } = usePage().names;
  // `Index` keeps the nodes, so a screen reader does not say the sentence again when a nara arrives.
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

/** Like `NaraName`, for a nara that may be one of several friends with the same name. */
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

/** The part of a text that only screen readers say. */
export const hiddenWords = (words: string) => (
  <span class="hidden">
    <PlainNamesIn text={words} />
  </span>
);
