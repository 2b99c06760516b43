/** A dialog to play rock-paper-scissors with a neighbour. */

import { createSignal, For } from "solid-js";
import type { Hand } from "../../../../nara/base/hands.ts";
import type { GameResult } from "../../../../nara/services/rock-paper-scissors/rock-paper-scissors.ts";
import { handIcons, hands } from "../../../../worker/protocol.ts";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { Answer, createAnswer } from "../../../components/answer.tsx";
import { Dialog } from "../../../components/dialog.tsx";
import { gameResult } from "./game-result.ts";
import "./game.css";

export const Game = (props: { readonly name: string }) => {
  const { client } = usePage();
  const texts = useTexts("games");
  const [mine, setMine] = createSignal<Hand | undefined>();
  const [played, setPlayed] = createSignal<GameResult | undefined>();
  const answer = createAnswer();

  /** The buttons are not disabled while a game runs, because a disabled button loses the focus. */
  const play = async (hand: Hand): Promise<void> => {
    if (answer.busy()) return;
    setMine(hand);
    setPlayed(undefined);
    const result = await answer.waitFor(client.ask("play", { name: props.name, hand }));
    if (result.ok) {
      setPlayed(result.value);
      answer.show(gameResult(texts, result.value));
    } else setMine(undefined);
  };

  const ownSide = (): string => iconOf(mine()) || "🤔";
  const otherSide = (): string => {
    if (answer.busy()) return "✉️";
    const game = played();
    return game === undefined ? "🤔" : iconOf(game.theirs) || "🫥";
  };

  return (
    <Dialog id="game" class="game" title={texts.title(<bdi>{props.name}</bdi>)}>
      <p class="story-line">{texts.rules}</p>
      <div class="game-table" data-outcome={played()?.outcome} aria-hidden="true">
        <figure>
          <span class="game-hand">{ownSide()}</span>
          <figcaption>{texts.you}</figcaption>
        </figure>
        <figure>
          <span class="game-hand">{otherSide()}</span>
          <figcaption>
            <bdi>{props.name}</bdi>
          </figcaption>
        </figure>
      </div>
      <Answer answer={answer} />
      <fieldset class="game-hands" aria-busy={answer.busy()}>
        <legend>{answer.busy() ? texts.waitingFor(props.name) : texts.choose}</legend>
        <For each={hands}>
          {(hand) => (
            <button type="button" aria-disabled={answer.busy()} onClick={() => play(hand)}>
              <span aria-hidden="true">{handIcons[hand]}</span> {texts.hands[hand]}
            </button>
          )}
        </For>
      </fieldset>
      <p class="help game-score">{texts.score(client.view.games)}</p>
    </Dialog>
  );
};

const iconOf = (hand: Hand | undefined): string => (hand === undefined ? "" : handIcons[hand]);
