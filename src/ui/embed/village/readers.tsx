/** My nara and those of the others who read the same website, and what they do together. */

import { createEffect, createMemo, createSignal, type JSX, on } from "solid-js";
import type { NeighbourView } from "../../../nara/view/view.ts";
import { handIcons, hands } from "../../../worker/protocol.ts";
import { gameResult, teaseResult } from "../../base/action-results.ts";
import { troublesOf } from "../../base/connection-status.ts";
import { usePage } from "../../base/page-context.ts";
import { listen, runAfter } from "../../base/scoped.ts";
import type { CommandAnswer } from "../../components/answer.tsx";
import { Creature } from "../../components/creature.tsx";
import { PlainNamesIn } from "../../components/nara-name.tsx";
import { Rows } from "../../components/part.tsx";
import { createScenePlayer } from "../../features/scene/scene-player.ts";
import { isAddressedTo, type News } from "../../features/scene/scenes.ts";
import { touchAnswer } from "../../features/scene/touch-rules.ts";
import * as shown from "./shown-in-village.ts";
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
  readonly areOthersHidden?: boolean;
  /** A button that is always visible, beside the number of readers. */
  readonly offer: JSX.Element;
  /** More buttons, while no nara is chosen. */
  readonly children?: JSX.Element;
}

export const Readers = (props: ReadersProps) => {
  const { client, catalogue, creatures, names, now } = usePage();
  const { village: texts, scene, touch, games } = catalogue;
  const { answer } = props;
  const { me } = client.view;
  const neighbours = createMemo(() => shown.neighboursIn(client.view));
  const [chosenName, setChosenName] = createSignal("");
  const isChosenHere = createMemo(() => neighbours().some(({ name }) => name === chosenName()));
  const [played, setPlayed] = createSignal<readonly News[]>([]);
  let area!: HTMLDivElement;
  let things!: HTMLDivElement;
  const partOf = (name: string, part: string): HTMLElement | undefined =>
    area.querySelector<HTMLElement>(`[data-nara="${CSS.escape(name)}"] ${part}`) ?? undefined;
  const sentence = (): string => shown.sentenceIn(texts, scene, played(), me.name);

  /** While a nara is chosen, there is no news. But the reader must learn what others do to this one. */
  const onScene = (crowd: readonly News[]): void => {
    setPlayed(crowd);
    if (!isChosenHere() || answer.busy()) return;
    if (crowd.some((one) => isAddressedTo(one, me.name) || (one.isMine && answer.text() === "")))
      answer.show(sentence());
  };
  const startPlayer = () =>
    createScenePlayer({
      // Only pictures and names move, so that the buttons stay under the pointer.
      stage: () => ({ area, things, body: (name) => partOf(name, ".figure") }),
      places: () => maxDrawn - 1,
      regulars: () => shown.readersFirst(neighbours()),
      waitsForOwnScene: () => false,
      keptName: chosenName,
      shownPartOf: shown.shownPartOf,
      isPerson: shown.isReader,
      onScene,
    });
  const showsOthers = createMemo(() => !props.areOthersHidden);
  const player = createMemo(on(showsOthers, (shows) => (shows ? startPlayer() : undefined)));
  const drawn = (): readonly NeighbourView[] =>
    shown.readersFirst(
      (player()?.cast() ?? []).flatMap(({ name }) => player()?.neighbour(name) ?? []),
    );

  /** The focus would be lost with the buttons of the choice. */
  const endChoice = (): void => {
    const button = partOf(isChosenHere() ? chosenName() : me.name, "button");
    setChosenName("");
    // The reader may be typing on the website.
    if (document.hasFocus()) button?.focus({ preventScroll: true });
  };
  createEffect(() => chosenName() !== "" && !isChosenHere() && endChoice());
  listen(window, "keydown", ({ key }: KeyboardEvent) => {
    if (key === "Escape" && isChosenHere()) endChoice();
  });

  let pats = 0;
  const tap = (name: string, button: HTMLElement): void => {
    creatures.in(button)?.pat();
    if (name !== me.name) {
      answer.show("");
      setChosenName(name === chosenName() ? "" : name);
    } else answer.show(touch.withName(name, touchAnswer(touch, me.personality, "pat", pats++)));
  };
  /** It also chooses the nara, so that the reader sees what else is possible. */
  const sayHello = (): void => {
    const name = drawn().find(({ online }) => online === "ONLINE")?.name;
    if (name === undefined) return;
    setChosenName(name);
    partOf(name, "button")?.focus({ preventScroll: true });
    void actions.wave();
  };
  const actions = createActions(chosenName, answer);

  /** What follows from a click of the reader; "" for nothing. */
  const told = (): string => {
    const name = isChosenHere() ? chosenName() : "";
    if (name !== "" && answer.busy()) return texts.waitingFor(name);
    const game = played().map(shown.gameIn)[0];
    // While the stage shows a game, the text must not tell of another one.
    if (game !== undefined && player()?.isActing(game.name) && !answer.refused())
      return game.name === name ? gameResult(games, game) : sentence();
    if (answer.text() !== "") return answer.text();
    if (name !== "")
      return shown.isReader(name) ? texts.readerChosen(name) : texts.residentChosen(name);
    return showsOthers() ? "" : texts.othersHidden(me.name);
  };
  createEffect(() => {
    if (answer.text() !== "") runAfter(answerMs, () => answer.show(""));
  });

  /** A village shows no nicknames. */
  const withPlainNames = (text: string): string =>
    text.replace(/[a-z]+-[a-z]+(-\d{3})?/g, (word) =>
      shown.isShownName(word) ? names.plainName(word) : word,
    );

  const Nara = (one: { readonly looks: NeighbourView | typeof me }) => {
    const name = (): string => one.looks.name;
    const isMe = name() === me.name;
    /** It is only drawn until its last scene is over. */
    const hasLeft = (): boolean => "online" in one.looks && one.looks.online !== "ONLINE";
    return (
      <li
        classList={{ me: isMe, acting: player()?.isActing(name()) }}
        data-nara={name()}
        aria-hidden={hasLeft()}
      >
        <button
          type="button"
          class="link"
          disabled={hasLeft()}
          aria-pressed={isMe ? undefined : name() === chosenName()}
          onClick={({ currentTarget }) => tap(name(), currentTarget)}
        >
          <span class="figure" aria-hidden="true">
            <Creature looks={one.looks} />
            <span
              class="name"
              translate={isMe ? "yes" : "no"}
              classList={{ person: shown.isReader(name()) }}
            >
              {isMe ? `${texts.you}${props.isWaving ? " 👋" : ""}` : names.plainName(name())}
            </span>
          </span>
          <span class="hidden">
            <PlainNamesIn text={withPlainNames(isMe ? texts.yourNaraNamed(name()) : name())} />
          </span>
        </button>
      </li>
    );
  };
  const Action = (one: { readonly text: string; readonly label?: string; onClick(): unknown }) => (
    <button
      type="button"
      aria-label={one.label}
      title={one.label}
      aria-disabled={answer.busy()}
      onClick={() => one.onClick()}
    >
      {one.text}
    </button>
  );

  return (
    <div class="readers">
      <header>
        <p class="how-many">{shown.hereText(texts, neighbours())}</p>
        {props.offer}
      </header>
      <div class="stage" classList={{ game: played().some(shown.gameIn) }} ref={area}>
        <ul
          classList={{ "my-scene": played()[0]?.isMine, crowd: played().length > 1 }}
          aria-label={catalogue.embed.villageTitle}
          style={{ "--count": drawn().length + 1 }}
        >
          <Nara looks={client.view.me} />
          <Rows each={drawn()}>{(neighbour) => <Nara looks={neighbour} />}</Rows>
        </ul>
        <div class="things" aria-hidden="true" ref={things} />
      </div>
      <p class="news" role="status">
        <PlainNamesIn
          text={
            troublesOf(catalogue.notices, client)[0] ??
            withPlainNames(
              shown.newsIn(texts, scene, client.view, { played: played(), told: told() }, now()),
            )
          }
        />
      </p>
      {isChosenHere() ? (
        <footer>
          <Action text={texts.wave} onClick={actions.wave} />
          <Action text={texts.tease} onClick={actions.tease} />
          {hands.map((hand) => (
            <Action
              text={handIcons[hand]}
              label={texts.play[hand]}
              onClick={() => actions.play(hand)}
            />
          ))}
          <Action text="×" label={texts.back} onClick={endChoice} />
        </footer>
      ) : (
        <footer>
          <button
            type="button"
            class="primary"
            hidden={!showsOthers()}
            disabled={drawn().length === 0}
            onClick={sayHello}
          >
            <span aria-hidden="true">👋</span> {texts.sayHello}
          </button>
          {props.children}
        </footer>
      )}
    </div>
  );
};

/** What my nara can do to the chosen one. */
function createActions(chosenName: () => string, answer: CommandAnswer) {
  const { scene, deedResults, jokes, games } = usePage().catalogue;
  return {
    wave: (name = chosenName()) =>
      answer.sendCommand(
        "wave",
        [name],
        // All readers are on the plaza, so the wave arrives at once.
        () => scene.sentences.wave(null, name),
      ),
    tease: (name = chosenName()) =>
      answer.sendCommand("tease", [name], (sent) => teaseResult(deedResults, jokes, sent, name)),
    play: (hand: (typeof hands)[number]) =>
      answer.sendCommand("play", [chosenName(), hand], (result) => gameResult(games, result)),
  };
}
