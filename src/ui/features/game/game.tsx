/**
 * The rock-paper-scissors dialog. Against a neighbour, the other nara chooses its hand
 * automatically and immediately. Against a friend, the other user chooses, and the moves are
 * exchanged asynchronously as mail.
 */

import { createSignal, For, type JSX, Show } from "solid-js";
import type { GameResult, Hand } from "../../../app/base/hands.ts";
import type { FriendView } from "../../../app/view/view.ts";
import { type Phrase, phrase, plain, type ShownText } from "../../../locales/phrase.ts";
import type { Mood } from "../../../shared/creature/face.ts";
import type { ShownName } from "../../../shared/display-name.ts";
import { handIcons, hands } from "../../../worker/protocol.ts";
import { describeHands, gameResult } from "../../activity/action-results.ts";
import { Creature } from "../../components/creature.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { MailErrorNotice } from "../../components/friend-mail.tsx";
import { Dialog } from "../../components/layout.tsx";
import { FriendOrNaraName, NaraName, Prose } from "../../components/nara-name.tsx";
import { isFriendAwake } from "../../connection/connection-status.ts";
import { useFriendName, useSubject } from "../../contacts/friend-names.ts";
import { markMailRead } from "../../contacts/read-marks.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import "./game.css";

export const Game = (props: { readonly subject: string }) => {
  const texts = useTexts("games");
  const { name, friend } = useSubject(() => props.subject);
  return (
    <Dialog
      id="game"
      class="game"
      title={texts.title(<FriendOrNaraName name={name()} friend={friend()} />)}
    >
      <Show when={friend()} fallback={<WithNeighbour name={name()} />}>
        {(friend) => <WithFriend friend={friend()} />}
      </Show>
    </Dialog>
  );
};

const WithNeighbour = (props: { readonly name: string }) => {
  const { client, names } = usePage();
  const texts = useTexts("games");
  const shownName = (): ShownName => names.shownName(props.name);
  const [mine, setMine] = createSignal<Hand | undefined>();
  const [played, setPlayed] = createSignal<GameResult | undefined>();
  const feedback = createFeedback();
  const errors = useTexts("errors");
  const opponent = () => client.view.neighbours.find(({ name }) => name === props.name);

  const play = async (hand: Hand): Promise<void> => {
    setMine(hand);
    setPlayed(undefined);
    const result = await feedback.request("play", [props.name, hand]);
    if (result.ok) {
      setPlayed(result.value);
      feedback.show(gameResult(texts, result.value, names.shownName));
    } else setMine(undefined);
  };

  return (
    <Show
      when={opponent()?.supports.games !== "unsupported"}
      fallback={
        <p>
          <Prose boldNames text={errors["not-a-player"]({ nara: shownName() })} />
        </p>
      }
    >
      <Table
        name={props.name}
        mine={mine()}
        hidden={feedback.busy() ? "…" : "?"}
        result={played()}
      />
      <Feedback feedback={feedback} />
      <Hands isWaiting={feedback.busy()} onChoose={play}>
        {feedback.busy() ? <Prose boldNames text={texts.waitingFor(shownName())} /> : texts.choose}
      </Hands>
      <Show when={client.view.games.won + client.view.games.lost + client.view.games.drawn > 0}>
        <p class="help game-score">{texts.score(client.view.games)}</p>
      </Show>
    </Show>
  );
};

const WithFriend = (props: { readonly friend: FriendView }) => {
  const { client } = usePage();
  const texts = useTexts("games");
  const feedback = createFeedback();
  markMailRead(() =>
    client.view.friends.news
      .filter(
        ({ key, type, state }) => key === props.friend.key && type === "move" && state === "unread",
      )
      .map(({ key, id }) => ({ friendKey: key, id })),
  );
  const friendName = useFriendName();
  const name = (): ShownName => friendName(props.friend);
  const state = () => props.friend.game?.state;
  const mine = (): Hand | undefined => {
    const { game } = props.friend;
    return game === null || game.state === "my turn" ? undefined : game.mine;
  };
  const result = (): GameResult | undefined => {
    const { game } = props.friend;
    return game?.state === "over" ? { ...game, name: props.friend.name } : undefined;
  };
  const lastResultText = (): Phrase | undefined => {
    const { lastResult, score } = props.friend;
    if (lastResult === null) return undefined;
    const { mine, theirs } = lastResult;
    return phrase`${describeHands(texts, name(), mine, theirs)} ${plain(texts.standing(name(), score))}`;
  };
  const stateText = (): ShownText => {
    const is = state();
    if (is === undefined || is === "over") return lastResultText() ?? "";
    const turn = texts.turns[is](name());
    const isAsleep = is === "their turn" && !isFriendAwake(client.view, props.friend);
    return isAsleep ? phrase`${turn} ${texts.resultLater(name())}` : turn;
  };
  const legend = (): ShownText => {
    if (state() === "their turn") return texts.waitingFor(name());
    return state() === "over" ? texts.playAgain : texts.choose;
  };
  const play = (hand: Hand) => feedback.request("playWithFriend", [props.friend.key, hand]);

  return (
    <>
      <Table
        name={props.friend.name}
        mine={mine()}
        hidden={state() === "my turn" ? "✉️" : "?"}
        result={result()}
      />
      <p class="feedback" role="status">
        <Prose boldNames text={feedback.text() || stateText()} />
      </p>
      <Hands isWaiting={feedback.busy() || state() === "their turn"} onChoose={play}>
        <Prose boldNames text={legend()} />
      </Hands>
      <MailErrorNotice friend={props.friend} />
      {/*
       * Show the previous result, because the friend may have started the next game before the user
       * saw how the previous game ended.
       */}
      <Show when={state() !== "over" && lastResultText()}>
        {(text) => (
          <p class="help">
            <Prose boldNames text={texts.lastGame(text())} />
          </p>
        )}
      </Show>
    </>
  );
};

interface GameTableProps {
  /** The name of the opponent. */
  readonly name: string;
  readonly mine: Hand | undefined;
  /** The placeholder for the opponent's hand until there is a result. */
  readonly hidden: string;
  readonly result: GameResult | undefined;
}

const Table = (props: GameTableProps) => {
  const { view } = usePage().client;
  const moodOf = (winsWith: "won" | "lost"): Mood => {
    const { outcome = "drawn" } = props.result ?? {};
    if (outcome === "drawn" || outcome === "forfeited") return "awake";
    return outcome === winsWith ? "happy" : "sulking";
  };
  const theirs = (): string => (props.result ? (iconOf(props.result.theirs) ?? "–") : props.hidden);
  return (
    <div class="game-table" aria-hidden="true">
      <Player name={view.me.name} hand={iconOf(props.mine) ?? "?"} mood={moodOf("won")} />
      <Player name={props.name} hand={theirs()} mood={moodOf("lost")} />
    </div>
  );
};

interface HandsProps {
  readonly isWaiting: boolean;
  readonly onChoose: (hand: Hand) => unknown;
  /** The legend of the fieldset. */
  readonly children: JSX.Element;
}

/**
 * The buttons for choosing a hand. While waiting, they use `aria-disabled`, because a disabled
 * button would lose the focus.
 */
const Hands = (props: HandsProps) => {
  const texts = useTexts("games");
  return (
    <fieldset class="game-hands" aria-busy={props.isWaiting}>
      <legend>{props.children}</legend>
      <For each={hands}>
        {(hand) => (
          <button
            type="button"
            aria-disabled={props.isWaiting}
            onClick={() => props.isWaiting || props.onChoose(hand)}
          >
            <span aria-hidden="true">{handIcons[hand]}</span> {texts.hands[hand]}
          </button>
        )}
      </For>
    </fieldset>
  );
};

const Player = (props: { readonly name: string; readonly hand: string; readonly mood: Mood }) => {
  const { view } = usePage().client;
  return (
    <div>
      <Show when={[view.me, ...view.neighbours].find(({ name }) => name === props.name)}>
        {(appearance) => <Creature appearance={appearance()} mood={props.mood} />}
      </Show>
      <NaraName name={props.name} />
      <span class="game-hand">{props.hand}</span>
    </div>
  );
};

const iconOf = (hand: Hand | undefined): string | undefined => hand && handIcons[hand];
