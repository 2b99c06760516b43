/** What my nara can do with a neighbour: wave, tease and play. */

import { Show } from "solid-js";
import { Link } from "../../../base/navigation.tsx";
import { usePage, useTexts } from "../../../base/page-context.ts";
import { Answer, createAnswer } from "../../../components/answer.tsx";
import { hiddenWords } from "../../../components/hidden-words.tsx";
import { minutesUntil } from "../../../components/minutes-until.ts";
import { teaseResult, waveResult } from "./deed-results.ts";

interface DeedsProps {
  readonly name: string;
  readonly isOnline: boolean;
  /** When the person may tease the neighbour again. */
  readonly mayTeaseAtMs: number;
  /** The neighbour has received a wave or a tease, and cares about it. */
  readonly onReceived: () => void;
}

export const Deeds = (props: DeedsProps) => {
  const { client, names, now } = usePage();
  const results = useTexts("deedResults");
  const jokes = useTexts("jokes");
  const texts = useTexts("profile");
  const answer = createAnswer();
  const wave = async (): Promise<void> => {
    const { name } = props;
    const sent = await answer.send(
      () => client.ask("wave", [name]),
      (result) => waveResult(results, result, name),
    );
    if (sent?.isKept) props.onReceived();
  };
  const minutesToWait = (): number => minutesUntil(props.mayTeaseAtMs, { now, client });
  const mustWait = (): boolean => minutesToWait() > 0;
  const tease = async (): Promise<void> => {
    if (mustWait()) return;
    const { name } = props;
    const sent = await answer.send(
      () => client.ask("tease", [name]),
      (result) => teaseResult(results, jokes, result, name),
    );
    if (sent?.isKept) props.onReceived();
  };
  return (
    <div class="deeds">
      <Show when={props.isOnline}>
        <button type="button" class="primary" aria-disabled={answer.busy()} onClick={wave}>
          <span>{texts.wave(names.shownName(props.name), hiddenWords)}</span>
        </button>
        <button
          type="button"
          classList={{ waits: mustWait() }}
          aria-disabled={answer.busy() || mustWait()}
          onClick={tease}
        >
          <span>{texts.tease(names.shownName(props.name), hiddenWords)}</span>
          <Show when={mustWait()}>
            <small>{texts.teaseAgainIn(minutesToWait())}</small>
          </Show>
        </button>
        <Link view="game" subject={props.name} class="button">
          {texts.play}
        </Link>
      </Show>
      <Answer answer={answer} about={props.name} />
    </div>
  );
};
