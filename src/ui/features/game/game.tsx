/** A dialog to play rock-paper-scissors with a neighbour. */

import { createSignal, For, Show } from "solid-js";
import type { Hand } from "../../../nara/base/hands.ts";
import type { GameResult } from "../../../nara/services/rock-paper-scissors/games-view.ts";
import type { Mood } from "../../../shared/creature/face.ts";
import { handIcons, hands } from "../../../worker/protocol.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Creature } from "../../components/creature/creature.tsx";
import { Dialog } from "../../components/dialog.tsx";
import { NamesIn, NaraName } from "../../components/nara-name.tsx";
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
    const result = await answer.waitFor(client.ask("play", [props.name, hand]));
    if (result.ok) {
      setPlayed(result.value);
      answer.show(gameResult(texts, result.value));
    } else setMine(undefined);
  };

  const moodOf = (winsWith: "won" | "lost"): Mood => {
    const { outcome = "drawn" } = played() ?? {};
    if (outcome === "drawn" || outcome === "forfeited") return "awake";
    return outcome === winsWith ? "laughing" : "sulking";
  };
  const otherSide = (): string => {
    if (answer.busy()) return "…";
    const game = played();
    return game === undefined ? "?" : iconOf(game.theirs) || "–";
  };

  return (
    <Dialog id="game" class="game" title={texts.title(<NaraName name={props.name} />)}>
      <p class="story-line">{texts.rules}</p>
      <div class="game-table" aria-hidden="true">
        <Player name={client.view.me.name} hand={iconOf(mine()) || "?"} mood={moodOf("won")} />
        <Player name={props.name} hand={otherSide()} mood={moodOf("lost")} />
      </div>
      <Answer answer={answer} about={props.name} />
      <fieldset class="game-hands" aria-busy={answer.busy()}>
        <legend>
          {answer.busy() ? (
            <NamesIn text={texts.waitingFor(props.name)} among={[props.name]} />
          ) : (
            texts.choose
          )}
        </legend>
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

const Player = (props: { readonly name: string; readonly hand: string; readonly mood: Mood }) => {
  const { view } = usePage().client;
  return (
    <div>
      <Show when={[view.me, ...view.neighbours].find(({ name }) => name === props.name)}>
        {(looks) => <Creature looks={looks()} mood={props.mood} />}
      </Show>
      <NaraName name={props.name} />
      <span class="game-hand">{props.hand}</span>
    </div>
  );
};

const iconOf = (hand: Hand | undefined): string => (hand === undefined ? "" : handIcons[hand]);
