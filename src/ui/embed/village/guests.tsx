/**
 * Renders a website village, in which the visitors of an embedding website meet. It shows the
 * user's nara among the naras of the other visitors (guests). Their interactions are played as
 * short animations (scenes), which a status line describes. The user can select a nara to wave at
 * it, tease it or play with it. Recent guests sleep beside them, and can only be looked at, because
 * the village stores no events for them.
 */

import { createEffect, createMemo, createSignal, type JSX, on, Show } from "solid-js";
import type { SleepingGuest } from "../../../app/view/sleeping-guest.ts";
import type { NeighbourView } from "../../../app/view/view.ts";
import { phrase, plain, type ShownText } from "../../../locales/phrase.ts";
import type { CreatureAppearance } from "../../../shared/creature/drawing.ts";
import type { NameResolver, ShownName } from "../../../shared/display-name.ts";
import { handIcons, hands } from "../../../worker/protocol.ts";
import { gameResult, teaseResult } from "../../activity/action-results.ts";
import { createMediaQuery, listen, runAfter } from "../../base/scoped.ts";
import { Rows } from "../../components/boundary.tsx";
import { Creature } from "../../components/creature.tsx";
import type { CommandFeedback } from "../../components/feedback.tsx";
import { Prose } from "../../components/nara-name.tsx";
import { listConnectionWarnings } from "../../connection/connection-status.ts";
import { createQueryWith } from "../../context/query.ts";
import { createScenePlayer, type ScenePage } from "../../features/scene/scene-player.ts";
import { isAddressedTo, type News } from "../../features/scene/scenes.ts";
import { touchReaction } from "../../features/scene/touch-rules.ts";
import { NaraFacts } from "./nara-facts.tsx";
import * as shown from "./shown-in-village.ts";
import "./guests.css";

/** How long the feedback to a click replaces the status line. */
const feedbackMs = 10_000;
/**
 * The maximum number of naras that are drawn, including the user's. Further naras are only counted,
 * so that a busy village stays legible.
 */
const maxDrawn = 12;
/** The server updates its list of recent guests at this interval. */
const sleepersPollMs = 60_000;

interface GuestsProps {
  readonly page: ScenePage;
  /**
   * The feedback to the user's actions. While it has a text, that text replaces the status line.
   */
  readonly feedback: CommandFeedback;
  /** The nara that the user has kept, which the user sees in place of the guest. */
  readonly shownAs?: CreatureAppearance | undefined;
  /** Whether the user's nara is shown waving. */
  readonly isWaving?: boolean;
  readonly areOthersHidden?: boolean;
  /** A button that is always visible, beside the number of visitors. */
  readonly offer: JSX.Element;
  /** Additional buttons, shown while no nara is selected. */
  readonly children?: JSX.Element;
}

export const Guests = (props: GuestsProps) => {
  const { page, feedback } = props;
  const { client, catalogue, creatures, now } = page;
  const names = page.names.withoutNicknames();
  const { shownName } = names;
  const { village: texts, scene, touch, games, common } = catalogue;
  const { me } = client.view;
  const shownMe = (): CreatureAppearance => props.shownAs ?? me;
  const neighbours = createMemo(() => shown.neighboursIn(client.view));
  /** The selection ends when its nara leaves, falls asleep or wakes up. */
  const [choice, setChoice] = createSignal<{ readonly name: string; readonly isAsleep: boolean }>();
  const chosenName = (): string | undefined => choice()?.name;
  const chosenNara = createMemo(() =>
    (choice()?.isAsleep ? sleepers() : neighbours()).find(({ name }) => name === chosenName()),
  );
  const chosenHere = createMemo(() => chosenNara()?.name);
  const [played, setPlayed] = createSignal<readonly News[]>([]);
  let area!: HTMLDivElement;
  let things!: HTMLDivElement;
  const partOf = (name: string, part: string): HTMLElement | undefined =>
    area.querySelector<HTMLElement>(`[data-nara="${CSS.escape(name)}"] ${part}`) ?? undefined;
  const sentence = (): ShownText => shown.sentenceIn(texts, scene, played(), me.name, shownName);

  /**
   * Called when a scene starts. While a nara is selected, the status line does not describe scenes.
   * A scene that involves the user's nara is then shown as feedback instead, unless that would hide all
   * that there is to see of a sleeper.
   */
  const onScene = (crowd: readonly News[]): void => {
    setPlayed(crowd);
    if (!chosenHere() || choice()?.isAsleep || feedback.busy()) return;
    if (
      crowd.some((news) => isAddressedTo(news, me.name) || (news.isMine && feedback.text() === ""))
    )
      feedback.show(sentence());
  };
  const startPlayer = () =>
    createScenePlayer({
      page,
      activities: () => client.view.activities,
      names,
      // Animate only the avatar and its name, so that the buttons do not move away from the
      // pointer.
      stage: () => ({ area, things, body: (name) => partOf(name, ".figure") }),
      slotCount: () => maxDrawn - 1,
      extras: () => shown.guestsFirst(neighbours()),
      waitsForOwnScene: () => false,
      pinnedName: chosenName,
      shownPartOf: shown.shownPartOf,
      isPerson: shown.isGuest,
      onScene,
    });
  const showsOthers = createMemo(() => !props.areOthersHidden);
  const player = createMemo(on(showsOthers, (shows) => (shows ? startPlayer() : undefined)));
  createEffect(() => played().some((news) => player()?.isGone(news)) && setPlayed([]));
  const drawn = (): readonly NeighbourView[] =>
    shown.guestsFirst(
      (player()?.cast() ?? []).flatMap(({ name }) => player()?.neighbour(name) ?? []),
    );
  const recentGuests = createQueryWith(client, "listSleepingGuests", () => [], {
    pollIntervalMs: sleepersPollMs,
    refetchOn: () => shown.companyOf(me.name, neighbours()),
    key: "name",
  });
  const isNarrow = createMediaQuery("(width < 24rem)");
  const sleepers = createMemo((): readonly SleepingGuest[] =>
    shown.selectSleepers(
      (showsOthers() && recentGuests.value()) || [],
      [me.name, shownMe().name],
      [...neighbours(), ...drawn()].map(({ name }) => name),
      // Each sleeper makes all naras smaller.
      isNarrow() ? 2 : 3,
    ),
  );

  /**
   * Clears the selection. This removes the action buttons, so the focus is moved to the nara's
   * button.
   */
  const endChoice = (): void => {
    const button = partOf(chosenHere() ?? me.name, "button");
    setChoice(undefined);
    // Do not steal the focus from the embedding website, where the visitor may be typing.
    if (document.hasFocus()) button?.focus({ preventScroll: true });
  };
  createEffect(() => chosenName() !== undefined && !chosenHere() && endChoice());
  listen(window, "keydown", ({ key }: KeyboardEvent) => {
    if (key === "Escape" && chosenHere()) endChoice();
  });

  let pats = 0;
  const tap = (name: string, isAsleep: boolean, button: HTMLElement): void => {
    creatures.in(button)?.pat();
    if (name !== me.name) {
      feedback.show("");
      setChoice(name === chosenName() ? undefined : { name, isAsleep });
    } else
      feedback.show(
        touch.withName(
          shownName(shownMe().name),
          touchReaction(touch, shownMe().personality, "pat", pats++),
        ),
      );
  };
  /**
   * Waves at the first online nara. It does not select that nara, because the buttons would change
   * under the pointer.
   */
  const sayHello = async (): Promise<void> => {
    const name = drawn().find(({ online }) => online === "ONLINE")?.name;
    if (name === undefined || (await actions.wave(name)) === undefined) return;
    if (!chosenHere())
      feedback.show(
        phrase`${catalogue.interactionResults.waved(shownName(name))} ${plain(texts.chooseNara)}.`,
      );
  };
  const actions = createActions(page, feedback, shownName);
  const canPlay = (name: string): boolean =>
    neighbours().some((nara) => nara.name === name && nara.supports.games !== "unsupported");

  /** Returns the status text for the user's last action, if there is one. */
  const actionText = (): ShownText | undefined => {
    const name = chosenHere();
    if (name !== undefined && feedback.busy()) return texts.waitingFor(shownName(name));
    const game = played().map(shown.gameIn)[0];
    // While a game is being animated, describe that game, even if `feedback` holds the result of
    // another game.
    if (game !== undefined && player()?.isActing(game.name) && !feedback.hasFailed())
      return game.name === name ? gameResult(games, game, shownName) : sentence();
    if (feedback.text() !== "") return feedback.text();
    return showsOthers() ? undefined : texts.othersHidden(shownName(shownMe().name));
  };
  const warning = () => listConnectionWarnings(catalogue.notices, client)[0];
  /** Returns the selected nara, unless the status line has something else to say. */
  const described = () => ((warning() ?? actionText()) === undefined ? chosenNara() : undefined);
  const introduce = ({ name, lastSeenAtMs }: NeighbourView | SleepingGuest): ShownText =>
    choice()?.isAsleep
      ? texts.sleeperChosen(shownName(name), common.timeAgo(now(), lastSeenAtMs))
      : texts[shown.isGuest(name) ? "guestChosen" : "residentChosen"](shownName(name));
  createEffect(() => {
    if (feedback.text() !== "") runAfter(feedbackMs, () => feedback.show(""));
  });

  const Nara = (naraProps: {
    readonly appearance: NeighbourView | SleepingGuest | typeof me;
    readonly isAsleep?: boolean;
  }) => {
    const { isAsleep = false } = naraProps;
    const name = (): string => naraProps.appearance.name;
    const isMe = name() === me.name;
    /**
     * Whether the nara has gone offline. Such a nara remains drawn only until its last scene ends.
     */
    const hasLeft = (): boolean =>
      "online" in naraProps.appearance && naraProps.appearance.online !== "ONLINE";
    const label = (text: ShownName): ShownText => {
      if (isMe) return texts.yourNaraNamed(text);
      return isAsleep ? texts.sleeperNamed(text) : phrase`${text}`;
    };
    return (
      <li
        classList={{ me: isMe, asleep: isAsleep, acting: player()?.isActing(name()) }}
        data-nara={name()}
        aria-hidden={hasLeft()}
      >
        <button
          type="button"
          class="link"
          disabled={hasLeft()}
          aria-pressed={isMe ? undefined : name() === chosenName()}
          onClick={({ currentTarget }) => tap(name(), isAsleep, currentTarget)}
        >
          <span class="figure" aria-hidden="true">
            <Creature appearance={isMe ? shownMe() : naraProps.appearance} asleep={isAsleep} />
            <span
              class="name"
              translate={isMe ? "yes" : "no"}
              classList={{ person: shown.isGuest(name()) && !isAsleep }}
            >
              {isMe
                ? `${props.shownAs ? shownName(props.shownAs.name) : texts.you}${props.isWaving ? " 👋" : ""}`
                : shownName(name())}
            </span>
          </span>
          <span class="hidden">
            <Prose text={label(shownName(isMe ? shownMe().name : name()))} />
          </span>
        </button>
      </li>
    );
  };
  const Action = (actionProps: {
    readonly text: string;
    readonly label?: string;
    onClick(): unknown;
  }) => (
    <button
      type="button"
      aria-label={actionProps.label}
      title={actionProps.label}
      aria-disabled={feedback.busy()}
      onClick={() => actionProps.onClick()}
    >
      {actionProps.text}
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
          style={{ "--count": drawn().length + sleepers().length + 1 }}
        >
          <Nara appearance={client.view.me} />
          <Rows each={drawn()}>{(neighbour) => <Nara appearance={neighbour} />}</Rows>
          <Rows each={sleepers()}>{(sleeper) => <Nara appearance={sleeper} isAsleep />}</Rows>
        </ul>
        <div class="things" aria-hidden="true" ref={things} />
      </div>
      <p class="news" role="status">
        <Show
          keyed
          when={described()}
          fallback={
            <Prose
              text={
                warning() ??
                shown.newsIn(
                  texts,
                  scene,
                  client.view,
                  { played: played(), actionText: actionText() },
                  now(),
                  shownName,
                )
              }
            />
          }
        >
          {(nara) => (
            <>
              <Prose text={introduce(nara)} /> <NaraFacts page={page} nara={nara} />
            </>
          )}
        </Show>
      </p>
      <Show
        when={chosenHere()}
        fallback={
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
        }
      >
        {(name) => (
          <footer>
            <Show
              when={!choice()?.isAsleep}
              fallback={<Action text={texts.back} onClick={endChoice} />}
            >
              <Action text={texts.wave} onClick={() => actions.wave(name())} />
              <Action text={texts.tease} onClick={() => actions.tease(name())} />
              {canPlay(name()) &&
                hands.map((hand) => (
                  <Action
                    text={handIcons[hand]}
                    label={texts.play[hand]}
                    onClick={() => actions.play(name(), hand)}
                  />
                ))}
              <Action text="×" label={texts.back} onClick={endChoice} />
            </Show>
          </footer>
        )}
      </Show>
    </div>
  );
};

/** Returns the actions that the user's nara can perform on another nara. */
function createActions(page: ScenePage, feedback: CommandFeedback, shownName: NameResolver) {
  const { scene, interactionResults, jokes, games } = page.catalogue;
  return {
    wave: (name: string) =>
      feedback.sendCommand(
        "wave",
        [name],
        // All naras of a village share one plaza, so a wave is always delivered immediately.
        () => scene.sentences.wave(null, shownName(name)),
      ),
    tease: (name: string) =>
      feedback.sendCommand("tease", [name], (sent) =>
        teaseResult(interactionResults, jokes, sent, name, shownName),
      ),
    play: (name: string, hand: (typeof hands)[number]) =>
      feedback.sendCommand("play", [name, hand], (result) => gameResult(games, result, shownName)),
  };
}
