/**
 * Sections of the inspector ("Under the hood") that show what the user's nara believes about a
 * selected nara, now or at an earlier time. They also show the selected nara's checkpoints with
 * their votes. A belief is a value derived from events, such as the online status, the number of
 * restarts or the clout. Each belief is listed with the events that support it.
 */

import { createSignal, For, Show } from "solid-js";
import type {
  BeliefView,
  CheckpointView,
  NeighbourView,
  VoterView,
} from "../../../app/view/view.ts";
import { useTexts } from "../../base/display-context.ts";
import { shortened } from "../../base/names.ts";
import { usePage } from "../../base/page-context.ts";
import { createQuery } from "../../base/query.ts";
import { minutesUntil } from "../../base/time.ts";
import { Fold, Select } from "../../components/controls.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { Time } from "../../components/time.tsx";
import { EventRow, QueryError, Section } from "./components.tsx";
import {
  ballotStatus,
  beliefText,
  isInFavour,
  nextVoteAtMs,
  ownVoteText,
  previousText,
  timeLeft,
  valueText,
  voteText,
  waitText,
} from "./descriptions.ts";

const hoursAgo = { now: 0, hour: 1, sixHours: 6, day: 24, week: 7 * 24 };
type Moment = keyof typeof hoursAgo;

interface BeliefsProps {
  readonly name: string;
  /** Undefined if the nara is not a neighbour and is known only from events. */
  readonly neighbour: NeighbourView | undefined;
}

export const Beliefs = (props: BeliefsProps) => {
  const texts = useTexts("opinions");
  const [moment, setMoment] = createSignal<Moment>("now");
  const query = createQuery("explainBeliefs", () => [props.name, hoursAgo[moment()] * 3_600_000], {
    refetchOn() {
      const { online, restarts, firstSeenAtMs, lastRestartAtMs } = props.neighbour ?? {};
      return [online, restarts, firstSeenAtMs, lastRestartAtMs];
    },
    key: "belief",
  });
  return (
    <Section title={texts.title}>
      <QueryError error={query.error()} />
      <div class="group">
        <Select
          label={texts.moment}
          values={Object.keys(hoursAgo) as Moment[]}
          labelOf={(option) => texts.moments[option]}
          chosen={moment()}
          onChoose={setMoment}
        />
        <For each={query.value()}>
          {(belief) => <Belief belief={belief} all={query.value() ?? []} />}
        </For>
      </div>
    </Section>
  );
};

const Belief = (props: { readonly belief: BeliefView; readonly all: readonly BeliefView[] }) => {
  const { now } = usePage();
  const texts = useTexts("opinions");
  const common = useTexts("common");
  const { belief } = props.belief;
  const textOf = (value: number | undefined) => valueText(texts, common, belief, value, now());
  const dates = useTexts("dates");
  const result = () => beliefText(texts, common, props.belief, props.all, now());
  const unlisted = (): number => props.belief.total - props.belief.reasons.length;
  return (
    <Fold
      title={
        <>
          <span>{texts.beliefs[belief]}</span> <strong class="belief">{result()}</strong>
        </>
      }
    >
      <Show
        when={props.belief.summary}
        fallback={props.belief.total === 0 && <p class="help">{texts.noReasons}</p>}
      >
        {(summary) => (
          <p class="help">
            {texts.summary[summary().source](
              dates.dateAndTime(summary().untilMs),
              summary().value === props.belief.value ? result() : textOf(summary().value),
            )}{" "}
            {summary().value !== props.belief.value && texts.since(result())}
          </p>
        )}
      </Show>
      <ul class="rows">
        <For each={props.belief.reasons}>
          {(reason) => (
            <li>
              <EventRow entry={reason}>
                <strong>{textOf(reason.value)}</strong>
                {" · "}
              </EventRow>
            </li>
          )}
        </For>
      </ul>
      <Show when={unlisted() > 0}>
        <p class="help">{texts.unlisted(unlisted())}</p>
      </Show>
    </Fold>
  );
};

export const Checkpoints = (props: { readonly name: string }) => {
  const { client, now, catalogue } = usePage();
  const { checkpoints: texts, common, dates } = catalogue;
  const query = createQuery("listCheckpoints", () => [props.name], {
    refetchOn() {
      const held = client.view.memory.kinds.find(({ kind }) => kind === "checkpoint")?.held;
      return [held, client.view.checkpoints.ballot?.outcome];
    },
  });
  const chain = (): readonly CheckpointView[] => query.value() ?? [];
  const Signer = (voter: VoterView) => (
    <li>
      ✓ <bdi translate="no">{voter.name ?? texts.unknownSigner}</bdi>{" "}
      {voter.isSubject ? texts.signerIsSubject : texts.signerVerified}{" "}
      <code translate="no">{shortened(voter.id)}</code>
    </li>
  );
  return (
    <Section title={texts.title} help={texts.introduction}>
      <QueryError error={query.error()} />
      <Show when={props.name === client.view.me.name}>
        <Ballot chain={chain()} />
      </Show>
      <For each={client.view.checkpoints.castVotes.filter(({ subject }) => subject === props.name)}>
        {(castVote) => <p>{ownVoteText(texts, castVote, common.timeAgo(now(), castVote.atMs))}.</p>}
      </For>
      <Show when={chain().length > 0} fallback={<p>{texts.noCheckpoints}</p>}>
        <ul class="group" aria-label={texts.chainList}>
          <For each={chain()}>
            {(checkpoint) => (
              <li>
                <Fold
                  title={
                    <span>
                      <Time atMs={checkpoint.asOfMs}>{dates.dateAndTime(checkpoint.asOfMs)}</Time>
                      <small>{texts.stats(checkpoint.stats)}</small>
                    </span>
                  }
                >
                  <p>
                    {texts.signedBy(checkpoint.voters.length)}.{" "}
                    {previousText(texts, checkpoint, chain())}.
                  </p>
                  <ul class="rows" aria-label={texts.signerList}>
                    <For each={checkpoint.voters}>{Signer}</For>
                  </ul>
                </Fold>
              </li>
            )}
          </For>
        </ul>
      </Show>
    </Section>
  );
};

/**
 * Shows the checkpoint vote about the user's nara, and a button to start one.
 *
 * @param props.chain the nara's checkpoints, newest first.
 */
const Ballot = (props: { readonly chain: readonly CheckpointView[] }) => {
  const { client, now } = usePage();
  const texts = useTexts("checkpoints");
  const feedback = createFeedback();
  const ballot = () => client.view.checkpoints.ballot;
  const isOpen = (): boolean => ballot()?.outcome === null;
  const minutesLeft = (atMs: number): number => minutesUntil(atMs, { now, client });
  /**
   * Returns when the nara started, from which `waitText` estimates the wait until the first vote.
   * Returns 0 once a vote has been held, which hides that estimate.
   */
  const startAtMs = (): number => (ballot() === null ? client.view.me.lastStartAtMs : 0);
  return (
    <>
      <div class="buttons">
        <button
          type="button"
          disabled={feedback.busy() || isOpen() || minutesLeft(nextVoteAtMs(props.chain)) > 0}
          onClick={() => feedback.request("proposeCheckpoint", [])}
        >
          {texts.request}
        </button>
        <span class="help">
          {isOpen() || waitText(texts, props.chain, startAtMs(), minutesLeft)}
        </span>
        <Feedback feedback={feedback} />
      </div>
      <Show when={ballot()}>
        {(open) => (
          <>
            <p>
              {texts.proposed(texts.stats(open().proposed))}{" "}
              <strong role="status">{ballotStatus(texts, open())}</strong>{" "}
              {timeLeft(texts, open(), now())}
            </p>
            <ul class="rows" aria-label={texts.voteList}>
              <For each={open().votes}>
                {(vote) => (
                  <li>
                    {isInFavour(vote) ? "✓" : "≠"} <bdi translate="no">{vote.name}</bdi>{" "}
                    {voteText(texts, vote)}
                  </li>
                )}
              </For>
            </ul>
          </>
        )}
      </Show>
    </>
  );
};
