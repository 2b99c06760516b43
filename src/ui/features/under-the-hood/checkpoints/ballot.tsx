/** The vote about my nara: a button that starts it, the votes, and the result. */

import { For, Show } from "solid-js";
import type { BallotView, CheckpointView } from "../../../../nara/view/view.ts";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { Answer, createAnswer } from "../../../components/answer.tsx";
import { minutesUntil } from "../../../components/minutes-until.ts";
import {
  ballotStatus,
  isInFavour,
  nextVoteAtMs,
  timeLeft,
  voteText,
  waitText,
} from "./describe-votes.ts";

/** @param props.chain the checkpoints of my nara, the latest first */
export const Ballot = (props: { readonly chain: readonly CheckpointView[] }) => {
  const { client, now } = usePage();
  const texts = useTexts("checkpoints");
  const answer = createAnswer();
  const ballot = (): BallotView | null => client.view.checkpoints.ballot;
  const isOpen = (): boolean => ballot() !== null && ballot()?.outcome === null;
  const minutesLeft = (atMs: number): number => minutesUntil(atMs, now());
  const isTooSoon = (): boolean => minutesLeft(nextVoteAtMs(props.chain)) > 0;
  /** After the first vote, the page no longer shows the wait that follows a start. */
  const startAtMs = (): number => (ballot() === null ? client.view.me.lastStartAtMs : 0);
  const wait = (): string =>
    isOpen() ? "" : waitText(texts, props.chain, startAtMs(), minutesLeft);
  const ask = async (): Promise<void> => {
    const result = await answer.waitFor(client.ask("propose-checkpoint", {}));
    if (result.ok) answer.show(texts.asked);
  };
  return (
    <section class="ballot" aria-labelledby="ballot-title">
      <h3 id="ballot-title">{texts.ballotTitle}</h3>
      <Show when={ballot()} fallback={<p class="help">{texts.noBallot}</p>}>
        {(open) => (
          <>
            <p>
              {texts.proposed(texts.figures(open().proposed))} <br />
              <strong role="status">{ballotStatus(texts, open())}</strong>{" "}
              <span class="soft">{timeLeft(texts, open(), now())}</span>
            </p>
            <Show when={isOpen()}>
              <progress
                aria-label={texts.progress}
                max={Math.max(1, open().expected)}
                value={open().votes.length}
              />
            </Show>
            <ul class="voters" aria-label={texts.voteList}>
              <For each={open().votes}>
                {(vote) => (
                  <li data-verdict={isInFavour(vote) ? "same" : "other"}>
                    <span class="mark" aria-hidden="true">
                      {isInFavour(vote) ? "✓" : "≠"}
                    </span>
                    <bdi>{vote.name}</bdi>
                    <span class="soft">{voteText(texts, vote)}</span>
                  </li>
                )}
              </For>
            </ul>
          </>
        )}
      </Show>
      <button type="button" disabled={answer.busy() || isOpen() || isTooSoon()} onClick={ask}>
        {texts.ask}
      </button>
      <Show when={wait()}>{(text) => <p class="help">{text()}</p>}</Show>
      <Show when={answer.text() !== ""}>
        <Answer answer={answer} />
      </Show>
    </section>
  );
};
