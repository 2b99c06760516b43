/** The checkpoints of one nara, and the votes that lead to them. */
import { For, Show } from "solid-js";
import type { CheckpointView, VoterView } from "../../../nara/view/view.ts";
import { askNara } from "../../base/ask-nara.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Fold } from "../../components/fields.tsx";
import { minutesUntil } from "../../components/minutes-until.ts";
import { shortened } from "../../components/shortened.ts";
import { Time } from "../../components/time.tsx";
import {
  ballotStatus,
  isInFavour,
  nextVoteAtMs,
  ownVoteText,
  previousText,
  timeLeft,
  voteText,
  waitText,
} from "./describe-votes.ts";
import { Section, Trouble } from "./parts.tsx";

export const Checkpoints = (props: { readonly name: string }) => {
  const { client, now, catalogue } = usePage();
  const { checkpoints: texts, common, dates } = catalogue;
  const answer = askNara("checkpoints", () => ({ name: props.name }), {
    again() {
      const held = client.view.memory.kinds.find(({ kind }) => kind === "checkpoint")?.held;
      return [held, client.view.checkpoints.ballot?.outcome];
    },
  });
  const chain = (): readonly CheckpointView[] => answer.value() ?? [];
  const Signer = (voter: VoterView) => (
    <li>
      ✓ <bdi translate="no">{voter.name || texts.unknownSigner}</bdi>{" "}
      {voter.isSubject ? texts.signerIsSubject : texts.signerVerified}{" "}
      <code translate="no">{shortened(voter.id)}</code>
    </li>
  );
  return (
    <Section title={texts.title} help={texts.introduction}>
      <Trouble why={answer.trouble()} />
      <Show when={props.name === client.view.me.name}>
        <Ballot chain={chain()} />
      </Show>
      <For each={client.view.checkpoints.answers.filter(({ subject }) => subject === props.name)}>
        {(given) => <p>{ownVoteText(texts, given, common.timeAgo(now(), given.atMs))}.</p>}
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
                      <small>{texts.figures(checkpoint.figures)}</small>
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

/** The vote about my nara. @param props.chain its checkpoints, the latest first */
const Ballot = (props: { readonly chain: readonly CheckpointView[] }) => {
  const { client, now } = usePage();
  const texts = useTexts("checkpoints");
  const answer = createAnswer();
  const ballot = () => client.view.checkpoints.ballot;
  const isOpen = (): boolean => ballot()?.outcome === null;
  const minutesLeft = (atMs: number): number => minutesUntil(atMs, { now, client });
  /** After the first vote, the page no longer shows the wait that follows a start. */
  const startAtMs = (): number => (ballot() === null ? client.view.me.lastStartAtMs : 0);
  return (
    <>
      <div class="buttons">
        <button
          type="button"
          disabled={answer.busy() || isOpen() || minutesLeft(nextVoteAtMs(props.chain)) > 0}
          onClick={() => answer.waitFor(client.ask("propose-checkpoint", {}))}
        >
          {texts.ask}
        </button>
        <span class="help">
          {isOpen() || waitText(texts, props.chain, startAtMs(), minutesLeft)}
        </span>
        <Answer answer={answer} />
      </div>
      <Show when={ballot()}>
        {(open) => (
          <>
            <p>
              {texts.proposed(texts.figures(open().proposed))}{" "}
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
