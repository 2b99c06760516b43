/**
 * Rock-paper-scissors between two naras that do not trust each other. Each one first sends a sealed
 * hand, and shows the hand only when both seals are known. A player that shows another
 * hand, or none, forfeits the game. The reference has none of these messages.
 *
 * | challenger | opponent |
 * |---|---|
 * | `rps:challenge`: its seal | `rps:commit`: its seal, or none if it does not want to play |
 * | `rps:reveal`: its hand and nonce | `rps:result`: its hand and nonce |
 */
import { bytesToHex } from "@noble/hashes/utils.js";
import * as v from "valibot";
import { sha256Hex } from "#sha256";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import { createRateLimit } from "../../base/token-bucket.ts";
import { struct, text, type ValueOf } from "../../codec/go-types.ts";
import { compareHands, type Hand, handIcons, hands } from "../../events/gestures.ts";
import type { Personality } from "../../identity/looks.ts";
import { meshRequest } from "../../runtime/message-patterns.ts";
import { type Addressee, builtInService, type TimelineNote } from "../../runtime/service.ts";
import { command, shortText } from "../../runtime/service-api.ts";

/** The games of rock-paper-scissors in which the user chose the hand. */
export interface Score {
  /** This includes games that the opponent has forfeited. */
  readonly won: number;
  readonly lost: number;
  readonly drawn: number;
}

/** A game that is over. */
export interface GameResult {
  readonly name: string;
  readonly mine: Hand;
  /** Undefined if the opponent did not show the hand that it had sealed: it forfeits the game. */
  readonly theirs: Hand | undefined;
  readonly outcome: "won" | "lost" | "drawn" | "forfeited";
}

/** `game` is a random text that identifies the game. `seal` comes from `sealOf`. */
const sealedHand = struct({ game: text, seal: text });
const shownHand = struct({ game: text, hand: text, nonce: text });
export type ShownHand = ValueOf<typeof shownHand>;

/** Games with one nara in a minute. A fast player needs at least six seconds for one. */
export const gamesPerMinute = 10;

/** Guests on websites have no mesh, and play too. */
const options = { perMinute: gamesPerMinute, maxAgeMs: 60_000, alsoOverPlaza: true };

// First both players send a seal. An opponent that does not want to play sends an empty one.
export const commit = meshRequest("rps:commit", sealedHand, options);
export const challenge = meshRequest("rps:challenge", sealedHand, { ...options, answer: commit });
// Then both show their hands.
export const result = meshRequest("rps:result", shownHand, options);
export const reveal = meshRequest("rps:reveal", shownHand, { ...options, answer: result });

/** How long the challenger waits for an answer. Its opponent waits twice as long. */
export const answerMs = 8000;
/** Games that others have started and that have not ended. */
export const maxOpenGames = 8;

type OpenGame = {
  readonly mine: ShownHand & { readonly hand: Hand };
  readonly theirId: string;
  readonly theirSeal: string;
};

export const rockPaperScissorsService = builtInService({
  name: "rock-paper-scissors",
  messages: [challenge, reveal],
  setup(nara) {
    const { me, clock, random } = nara;
    const score = { won: 0, lost: 0, drawn: 0 };
    /** Names of challenged naras. They are not in `openGames`, so they cannot request the hand. */
    const challenged = new Set<string>();
    /** Games that others have started, by the name of the challenger. */
    const openGames = new Map<string, OpenGame>();
    const isPlaying = (name: string): boolean => challenged.has(name) || openGames.has(name);
    const mayChallenge = createRateLimit(clock, 100);
    const randomText = (): string => bytesToHex(random.bytes(16));

    const finish = (name: string, state: OpenGame, shown?: ShownHand): GameResult => {
      const { game, hand: mine } = state.mine;
      // With a `game` of its own choice, the opponent could open one seal in several ways.
      const theirs = shown && unseal(state.theirId, state.theirSeal, { ...shown, game });
      if (shown !== undefined && theirs === undefined) nara.drops.count("broken_seal");
      const outcome = theirs === undefined ? "forfeited" : compareHands(mine, theirs);
      // A challenged nara chooses its hand by itself, so only the challenger's user has played.
      const isChallenger = challenged.has(name);
      if (isChallenger) score[outcome === "forfeited" ? "won" : outcome] += 1;
      const played: GameResult = { name, mine, theirs, outcome };
      nara.viewChanged();
      nara.addNote({ ...gameNote(played), isChallenger });
      return played;
    };

    const playWith = async (to: Addressee, hand: Hand): Promise<Outcome<GameResult>> => {
      const { silentPlayer, unreachablePlayer, unwillingPlayer, stopped } = nara.texts().refusals;
      const mine = { game: randomText(), hand, nonce: randomText() };
      const sealed = { game: mine.game, seal: sealOf(me.id, mine) };
      const answer = await nara.call(challenge, sealed, { to, timeoutMs: answerMs });
      if (!answer.ok && answer.refusal.type === "timed-out") return refuse(silentPlayer(to.name));
      if (!answer.ok) return refuse(unreachablePlayer(to.name));
      const { game, seal: theirSeal } = answer.value.payload;
      if (game !== mine.game || theirSeal === "") return refuse(unwillingPlayer(to.name));
      const shown = await nara.call(reveal, mine, { to, timeoutMs: answerMs });
      if (!shown.ok && shown.refusal.type === "stopped") return refuse(stopped);
      const state = { mine, theirId: to.id, theirSeal };
      return accept(finish(to.name, state, shown.ok ? shown.value.payload : undefined));
    };

    const play = async (name: string, hand: Hand): Promise<Outcome<GameResult>> => {
      const to = nara.contact(name);
      if (to === undefined) return refuse(nara.texts().refusals.unknownPlayer(name));
      if (isPlaying(name)) return refuse(nara.texts().refusals.stillPlaying(name));
      if (!mayChallenge(name, gamesPerMinute)) return refuse(nara.texts().refusals.tooManyGames);
      challenged.add(name);
      return playWith(to, hand).finally(() => challenged.delete(name));
    };

    nara.answer(challenge, ({ from, fromId, payload: { game, seal } }) => {
      const isBusy = isPlaying(from) || openGames.size >= maxOpenGames;
      if (isBusy) nara.drops.count("rate_limited");
      if (isBusy || nara.isQuiet()) return { game, seal: "" };
      const hand = chooseHand(nara.personality, random.fraction());
      const state = { mine: { game, hand, nonce: randomText() }, theirId: fromId, theirSeal: seal };
      openGames.set(from, state);
      nara.after(2 * answerMs, () => openGames.get(from) === state && openGames.delete(from));
      return { game, seal: sealOf(me.id, state.mine) };
    });

    nara.answer(reveal, ({ from, payload }) => {
      const state = openGames.get(from);
      if (state?.mine.game !== payload.game) return void nara.drops.count("stale");
      openGames.delete(from);
      finish(from, state, payload);
      return state.mine;
    });

    return {
      views: { games: (): Score => ({ ...score }) },
      commands: {
        /** Challenges a neighbour. */
        play: command({ takes: [shortText, v.picklist(hands)], sends: true, run: play }),
      },
    };
  },
});

/**
 * SHA-256, hex. Without the nonce, an opponent could try all three hands. Without the player's id,
 * it could copy the seal and later the hand, and get a draw each time.
 */
export const sealOf = (playerId: string, { game, hand, nonce }: ShownHand): string =>
  sha256Hex(`rps ${game} ${playerId} ${hand} ${nonce}`);

/** The sealed hand; undefined if another hand was shown, or an invalid one. */
export const unseal = (playerId: string, seal: string, shown: ShownHand): Hand | undefined =>
  sealOf(playerId, shown) === seal ? hands.find((hand) => hand === shown.hand) : undefined;

/** Each hand is possible. Calm naras prefer rock, agreeable ones paper, sociable ones scissors. */
export function chooseHand(of: Personality, fraction: number): Hand {
  const [rock, paper, scissors] = [50 + of.chill, 50 + of.agreeableness, 50 + of.sociability];
  const at = fraction * (rock + paper + scissors);
  return at < rock ? "rock" : at < rock + paper ? "paper" : "scissors";
}

/** The line of a game in the timeline. */
export const gameNote = ({ name, mine, theirs, outcome }: GameResult): TimelineNote => ({
  kind: "game",
  action: outcome,
  about: name,
  icon: handIcons[mine],
  words: ({ timeline }) => timeline.game(name, mine, theirs, outcome),
});
