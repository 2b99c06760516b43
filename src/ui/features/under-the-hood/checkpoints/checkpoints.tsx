/** A dialog with the checkpoints of one nara, and with the votes that lead to them. */

import { For, Show } from "solid-js";
import type { AnswerView, CheckpointView } from "../../../../nara/view/view.ts";
import { askNara } from "../../../app/ask-nara.ts";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { Dialog } from "../../../components/dialog.tsx";
import { Time } from "../../../components/time.tsx";
import { Ballot } from "./ballot.tsx";
import { ownVoteText, previousText } from "./describe-votes.ts";
import "./checkpoints.css";
import { Signers } from "./signers.tsx";

interface CheckpointsProps {
  /** My own name or a neighbour's. */
  readonly name: string;
}

export const Checkpoints = (props: CheckpointsProps) => {
  const { client, now } = usePage();
  const texts = useTexts("checkpoints");
  const { timeAgo } = useTexts("common");
  const { dateAndTime } = useTexts("dates");
  const isMine = (): boolean => props.name === client.view.me.name;
  const answer = askNara("checkpoints", () => ({ name: props.name }), {
    again() {
      const held = client.view.memory.kinds.find(({ kind }) => kind === "checkpoint")?.held;
      return [held, client.view.checkpoints.ballot?.outcome];
    },
  });
  const chain = (): readonly CheckpointView[] => answer.value() ?? [];
  const answers = (): readonly AnswerView[] =>
    client.view.checkpoints.answers.filter(({ subject: about }) => about === props.name);

  return (
    <Dialog id="checkpoints" class="checkpoints" title={texts.title(<bdi>{props.name}</bdi>)}>
      <p class="story-line">{texts.introduction}</p>
      <Show when={isMine()}>
        <Ballot chain={chain()} />
      </Show>
      <Show when={answers().length > 0}>
        <section aria-labelledby="answers-title">
          <h3 id="answers-title">{texts.ownVotesTitle}</h3>
          <ul class="answers">
            <For each={answers()}>
              {(given) => <li>{ownVoteText(texts, given, timeAgo(now(), given.atMs))}.</li>}
            </For>
          </ul>
        </section>
      </Show>
      <section aria-labelledby="chain-title">
        <h3 id="chain-title">
          {texts.chainTitle} <span class="count">{chain().length}</span>
        </h3>
        <Show when={answer.trouble()}>{(why) => <p class="help trouble">{why()}</p>}</Show>
        <Show
          when={chain().length > 0}
          fallback={
            <p class="empty">
              <span aria-hidden="true">📸</span>
              {texts.noCheckpoints}
            </p>
          }
        >
          <ol class="chain" aria-label={texts.chainList}>
            <For each={chain()}>
              {(checkpoint) => (
                <li class="bead">
                  <p class="bead-when">
                    <Time atMs={checkpoint.asOfMs}>{dateAndTime(checkpoint.asOfMs)}</Time>
                    <span class="soft">{timeAgo(now(), checkpoint.asOfMs)}</span>
                  </p>
                  <p>{texts.figures(checkpoint.figures)}.</p>
                  <details>
                    <summary>{texts.signedBy(checkpoint.voters.length)}</summary>
                    <Signers voters={checkpoint.voters} />
                  </details>
                  <p class="help">{previousText(texts, checkpoint, chain())}.</p>
                </li>
              )}
            </For>
          </ol>
        </Show>
      </section>
    </Dialog>
  );
};
