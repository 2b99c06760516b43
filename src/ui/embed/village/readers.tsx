/** My nara and those of the others who read the same website, and what they do together. */

import {
  createEffect,
  createMemo,
  createSignal,
  For,
  type JSX,
  on,
  onCleanup,
  Show,
} from "solid-js";
import type { Hand } from "../../../nara/base/hands.ts";
import type { NeighbourView } from "../../../nara/view/view.ts";
import { handIcons, hands } from "../../../worker/protocol.ts";
import { usePage, useTexts } from "../../app/page-context.ts";
import type { CommandAnswer } from "../../components/answer.tsx";
import { Creature } from "../../components/creature/creature.tsx";
import { gameResult } from "../../features/neighbours/game/game-result.ts";
import { teaseResult } from "../../features/neighbours/profile/deed-results.ts";
import { createScenePlayer } from "../../features/scene/scene-player.ts";
import { isResultOfMyAction, isUrgent, type News } from "../../features/scene/scenes.ts";
import { touchAnswer } from "../../features/scene/touch-answer.ts";
import {
  gameIn,
  hereText,
  neighboursIn,
  newsIn,
  offerTo,
  sentenceIn,
  shownPartOf,
} from "./shown-in-village.ts";
import "./readers.css";

/** How long the answer to a click is shown, instead of the news. */
const answerMs = 10_000;
/** My nara included. All others are only counted, so that a popular website stays readable. */
const maxDrawn = 12;

interface ReadersProps {
  /** It is shown instead of the news. */
  readonly answer: CommandAnswer;
  /** My nara waves. */
  readonly isWaving?: boolean;
  /** More buttons. */
  readonly children: JSX.Element;
}

export const Readers = (props: ReadersProps) => {
  const { client, flags, now } = usePage();
  const texts = useTexts("village");
  const embed = useTexts("embed");
  const scene = useTexts("scene");
  const touch = useTexts("touch");
  const games = useTexts("games");
  const { me } = client.view;
  const neighbours = createMemo(() => neighboursIn(client.view));
  const [areOthersHidden, setOthersHidden] = createSignal(flags.has("others-hidden"));
  const [chosenName, setChosenName] = createSignal("");
  const chosen = createMemo(() => neighbours().find(({ name }) => name === chosenName()));
  const [knowsHowToChoose, setKnowsHowToChoose] = createSignal(flags.has("nara-chosen"));
  const [played, setPlayed] = createSignal<readonly News[]>([]);
  let area!: HTMLDivElement;
  let things!: HTMLDivElement;
  let myButton: HTMLButtonElement | undefined;
  /** Only pictures and names move, so that the buttons stay under the pointer. */
  const body = (name: string): HTMLElement | undefined =>
    area.querySelector<HTMLElement>(`[data-nara="${CSS.escape(name)}"] .creature`) ?? undefined;
  /** While a nara is chosen, there is no news. But the reader must learn what others do to this one. */
  const onScene = (crowd: readonly News[]): void => {
    setPlayed(crowd);
    if (chosen() === undefined || props.answer.busy()) return;
    const hasAnswer = props.answer.text() !== "";
    if (crowd.some((one) => isUrgent(one, me.name) || (one.isMine && !hasAnswer)))
      props.answer.show(sentenceIn(texts, scene, crowd, me.name));
  };
  const player = createMemo(
    on(areOthersHidden, (areHidden) =>
      areHidden
        ? undefined
        : createScenePlayer({
            stage: () => ({ area, things, body }),
            places: () => maxDrawn - 1,
            regulars: neighbours,
            waitsForOwnScene: false,
            keptName: chosenName,
            shownPartOf,
            isAwaited: (news) => isResultOfMyAction(news, me.name, chosenName()),
            onScene,
          }),
    ),
  );
  const drawn = (): readonly NeighbourView[] =>
    player()
      ?.cast()
      .flatMap(({ name }) => player()?.neighbour(name) ?? []) ?? [];
  /** While the stage shows a game, the text must not tell of another one. */
  const gameOnStage = (): string | undefined => {
    const game = played().map(gameIn)[0];
    if (game === undefined || !player()?.isActing(game.name)) return undefined;
    return game.name === chosenName()
      ? gameResult(games, game)
      : sentenceIn(texts, scene, played(), me.name);
  };
  let chosenButton: HTMLElement | undefined;
  /** The focus would be lost with the buttons of the choice. */
  const endChoice = (): void => {
    const canBeFocused = chosen() !== undefined && chosenButton?.isConnected;
    setChosenName("");
    (canBeFocused ? chosenButton : myButton)?.focus({ preventScroll: true });
  };
  createEffect(() => {
    if (chosenName() === "" || chosen() !== undefined) return;
    // The reader may be typing on the website.
    if (document.hasFocus()) endChoice();
    else setChosenName("");
  });
  const endChoiceOnEscape = ({ key }: KeyboardEvent): void => {
    if (key === "Escape" && chosen() !== undefined) endChoice();
  };
  addEventListener("keydown", endChoiceOnEscape);
  onCleanup(() => removeEventListener("keydown", endChoiceOnEscape));
  const told = (): string => {
    const name = chosen()?.name;
    if (name !== undefined && props.answer.busy()) return texts.waitingFor(name);
    if (props.answer.refused()) return props.answer.text();
    const answer = gameOnStage() ?? props.answer.text();
    if (answer !== "") return answer;
    if (name !== undefined) return offerTo(texts, name);
    return areOthersHidden() ? texts.othersHidden(me.name) : "";
  };
  const news = (): string => {
    const happenings = { played: played(), told: told(), knowsHowToChoose: knowsHowToChoose() };
    return newsIn(texts, scene, client.view, happenings, now());
  };
  let pats = 0;
  const pat = (): void => {
    props.answer.show(touch.withName(me.name, touchAnswer(touch, me.personality, "pat", pats)));
    pats += 1;
  };
  createEffect(() => flags.set("nara-chosen", knowsHowToChoose()));
  createEffect(() => flags.set("others-hidden", areOthersHidden()));
  createEffect(() => {
    if (props.answer.text() === "") return;
    const timer = setTimeout(() => props.answer.show(""), answerMs);
    onCleanup(() => clearTimeout(timer));
  });

  return (
    <div class="readers">
      <p class="how-many">{hereText(texts, neighbours())}</p>
      <div class="stage" classList={{ game: played().some(gameIn) }} ref={area}>
        <ul
          classList={{ "my-scene": played()[0]?.isMine, crowd: played().length > 1 }}
          aria-label={embed.villageTitle}
          style={{ "--count": drawn().length + 1 }}
        >
          <li class="me" data-nara={me.name}>
            <button type="button" class="link" title={me.name} onClick={pat} ref={myButton}>
              <span class="waving" aria-hidden="true">
                {props.isWaving && "👋"}
              </span>
              <Creature looks={me} />
              <span class="name" aria-hidden="true">
                {texts.you}
              </span>
              <span class="hidden">{texts.yourNaraNamed(me.name)}</span>
            </button>
          </li>
          <For each={drawn()}>
            {(neighbour) => (
              <Neighbour
                looks={neighbour}
                isChosen={neighbour.name === chosenName()}
                isActing={player()?.isActing(neighbour.name) === true}
                onChoose={(button) => {
                  chosenButton = button;
                  setKnowsHowToChoose(true);
                  props.answer.show("");
                  setChosenName(neighbour.name === chosenName() ? "" : neighbour.name);
                }}
              />
            )}
          </For>
        </ul>
        <div class="things" aria-hidden="true" ref={things} />
      </div>
      <p class="news" role="status">
        {news()}
      </p>
      <Show
        when={chosen()?.name}
        fallback={
          <footer>
            <button type="button" onClick={() => setOthersHidden(!areOthersHidden())}>
              {areOthersHidden() ? texts.showOthers : texts.hideOthers}
            </button>
            {props.children}
          </footer>
        }
      >
        {(name) => <Actions name={name()} answer={props.answer} onClose={endChoice} />}
      </Show>
    </div>
  );
};

interface NeighbourProps {
  readonly looks: NeighbourView;
  readonly isChosen: boolean;
  readonly isActing: boolean;
  readonly onChoose: (button: HTMLElement) => void;
}

const Neighbour = (props: NeighbourProps) => {
  let button: HTMLButtonElement | undefined;
  /** It is only drawn until its last scene is over. */
  const hasLeft = (): boolean => props.looks.online !== "ONLINE";
  /** If there is little room, the second word is cut, and not the number. */
  const parts = (): readonly string[] => props.looks.name.split(/(?=-\d)|(?<=-)(?=\D)/);
  return (
    <li classList={{ acting: props.isActing }} data-nara={props.looks.name} aria-hidden={hasLeft()}>
      <button
        ref={button}
        disabled={hasLeft()}
        type="button"
        class="link"
        aria-label={props.looks.name}
        aria-pressed={props.isChosen}
        onClick={(event) => props.onChoose(event.currentTarget)}
      >
        <Creature looks={props.looks} />
        <span class="name">
          <span class="word">{parts()[0]}</span>
          <span class="rest">
            <span class="word">{parts()[1]}</span>
            {parts()[2]}
          </span>
        </span>
      </button>
    </li>
  );
};

interface ActionsProps {
  readonly name: string;
  readonly answer: CommandAnswer;
  readonly onClose: () => void;
}

/** What my nara can do to the chosen one. */
const Actions = (props: ActionsProps) => {
  const { client } = usePage();
  const texts = useTexts("village");
  const results = useTexts("deedResults");
  const jokes = useTexts("jokes");
  const scene = useTexts("scene");
  const { answer } = props;
  const game = useTexts("games");
  const wave = async (): Promise<void> => {
    const { name } = props;
    await answer.send(
      () => client.ask("wave", { name }),
      // All readers are on the plaza, so the wave arrives at once.
      () => scene.sentences.waves({ actor: null, target: name, stamps: 0, ageMs: 0 }),
    );
  };
  const tease = async (): Promise<void> => {
    const { name } = props;
    await answer.send(
      () => client.ask("tease", { name }),
      (sent) => teaseResult(results, jokes, sent, name),
    );
  };
  const play = async (hand: Hand): Promise<void> => {
    await answer.send(
      () => client.ask("play", { name: props.name, hand }),
      (result) => gameResult(game, result),
    );
  };
  return (
    <footer class="actions-on-nara">
      <button type="button" aria-disabled={answer.busy()} onClick={() => void wave()}>
        {texts.wave}
      </button>
      <button type="button" aria-disabled={answer.busy()} onClick={() => void tease()}>
        {texts.tease}
      </button>
      <For each={hands}>
        {(hand) => (
          <button
            type="button"
            aria-label={texts.play[hand]}
            title={game.hands[hand]}
            aria-disabled={answer.busy()}
            onClick={() => void play(hand)}
          >
            {handIcons[hand]}
          </button>
        )}
      </For>
      <button
        type="button"
        aria-label={texts.back}
        title={texts.back}
        onClick={() => props.onClose()}
      >
        ×
      </button>
    </footer>
  );
};
