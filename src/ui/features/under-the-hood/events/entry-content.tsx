/** One entry of the timeline or of the memories: icon, text, time, signature, and a link to the nara. */

import { type JSX, Show } from "solid-js";
import { Link } from "../../../app/navigation.tsx";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { hiddenWords } from "../../../components/hidden-words.tsx";
import { NamesIn } from "../../../components/nara-name.tsx";
import { Time } from "../../../components/time.tsx";
import { withJoke } from "../../../components/with-joke.ts";
import type { StoryEntry } from "./stories.ts";

interface EntryContentProps {
  readonly entry: StoryEntry;
  /** Id of the element that labels the entry. */
  readonly id: string;
  /** How many entries were joined; 1 by default. */
  readonly times?: number;
  /** The nara that it is about is a neighbour with a profile. */
  readonly hasProfile: boolean;
  /** More links. */
  readonly children?: JSX.Element;
}

export const EntryContent = (props: EntryContentProps) => {
  const { now } = usePage();
  const texts = useTexts("diary");
  const jokes = useTexts("jokes");
  const { timeAgo } = useTexts("common");
  /** Such as "14 min ago – just now". */
  const when = (): string => {
    const { atMs, sinceMs = atMs } = props.entry;
    return [...new Set([timeAgo(now(), sinceMs), timeAgo(now(), atMs)])].join(" – ");
  };
  return (
    <>
      <span class="entry-icon" aria-hidden="true">
        {props.entry.icon}
      </span>
      <div class="entry-words">
        <p id={props.id} class="entry-text">
          <NamesIn text={props.entry.text} />
        </p>
        <Show when={props.entry.detail !== ""}>
          <p class="entry-detail">
            <bdi>{withJoke(jokes, props.entry)}</bdi>
          </p>
        </Show>
        <p class="entry-foot">
          <Time atMs={props.entry.atMs}>{when()}</Time>
          <Show when={!props.entry.signed}>
            <span title={texts.notSignedMeaning}>{texts.notSigned}</span>
          </Show>
          <Show when={(props.times ?? 1) > 1}>
            <span>{texts.times(props.times ?? 1)}</span>
          </Show>
          {/* The page of the event has a link to the nara. */}
          <Show
            when={props.entry.isEvent}
            fallback={
              <Show when={props.hasProfile}>
                <Link view="nara" subject={props.entry.about} class="link">
                  {texts.profile(props.entry.about, hiddenWords)}
                </Link>
              </Show>
            }
          >
            <Link view="event" subject={props.entry.id} class="link">
              {texts.more(props.entry.text, hiddenWords)}
            </Link>
          </Show>
          {props.children}
        </p>
      </div>
    </>
  );
};
