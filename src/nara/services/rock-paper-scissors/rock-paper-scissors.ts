/** Rock-paper-scissors between two naras: the worked example of docs/tutorials/writing-a-service.md. */
import { bytesToHex } from "@noble/hashes/utils.js";
import { compareHands, type Hand } from "../../base/hands.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import { createRateLimit } from "../../base/rate-limit.ts";
import type { Personality } from "../../identity/looks.ts";
import { type Addressee, forward, service } from "../../runtime/service.ts";
import { challenge, gamesPerMinute, reveal, type ShownHand } from "./messages.ts";
import { chooseHand, sealOf, unseal } from "./rules.ts";
import { createScores } from "./scores.ts";

/** A game that is over. */
export interface GameResult {
  readonly name: string;
  readonly mine: Hand;
  /** Undefined if the opponent did not show the hand that it had sealed: it forfeits the game. */
  readonly theirs: Hand | undefined;
  readonly outcome: "won" | "lost" | "drawn" | "forfeited";
}

export type RockPaperScissors = ReturnType<typeof createRockPaperScissors>;

export interface GameParts {
  readonly personality: Personality;
  /** Whether this nara accepts challenges at the moment. */
  mayPlayNow(): boolean;
  /** @param isChallenger this nara has begun the game */
  onPlayed(played: GameResult, isChallenger: boolean): void;
}

/** How long the challenger waits for an answer. Its opponent waits twice as long. */
export const answerMs = 8000;
/** Games that others have started and that have not ended. */
export const maxOpenGames = 8;

type OpenGame = {
  readonly mine: ShownHand & { readonly hand: Hand };
  readonly theirId: string;
  readonly theirSeal: string;
};

export function createRockPaperScissors(parts: GameParts) {
  const scores = createScores();

  const game = service("rock-paper-scissors", [challenge, reveal], (nara) => {
    const { me, clock, random, keyring } = nara;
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
      if (shown !== undefined && theirs === undefined) nara.countDrop("broken_seal");
      const outcome = theirs === undefined ? "forfeited" : compareHands(mine, theirs);
      scores.count(name, outcome === "forfeited" ? "won" : outcome);
      const played: GameResult = { name, mine, theirs, outcome };
      parts.onPlayed(played, challenged.has(name));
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

    /** @param claimedId from the neighbour's hey_there or howdy; used until it has signed its id */
    const play = async (name: string, hand: Hand, claimedId = ""): Promise<Outcome<GameResult>> => {
      const to = { name, id: keyring.idOf(name) || claimedId };
      if (to.id === "" || to.id === me.id) return refuse(nara.texts().refusals.unknownPlayer(name));
      if (isPlaying(name)) return refuse(nara.texts().refusals.stillPlaying(name));
      if (!mayChallenge(name, gamesPerMinute)) return refuse(nara.texts().refusals.tooManyGames);
      challenged.add(name);
      return playWith(to, hand).finally(() => challenged.delete(name));
    };

    nara.answer(challenge, ({ from, fromId, payload: { game, seal } }) => {
      const isBusy = isPlaying(from) || openGames.size >= maxOpenGames;
      if (isBusy) nara.countDrop("rate_limited");
      if (isBusy || !parts.mayPlayNow()) return { game, seal: "" };
      const hand = chooseHand(parts.personality, random.fraction());
      const state = { mine: { game, hand, nonce: randomText() }, theirId: fromId, theirSeal: seal };
      openGames.set(from, state);
      nara.after(2 * answerMs, () => openGames.get(from) === state && openGames.delete(from));
      return { game, seal: sealOf(me.id, state.mine) };
    });

    nara.answer(reveal, ({ from, payload }) => {
      const state = openGames.get(from);
      if (state?.mine.game !== payload.game) return void nara.countDrop("stale");
      openGames.delete(from);
      finish(from, state, payload);
      return state.mine;
    });

    return { play };
  });

  return { service: game, ...forward(game, "play"), view: scores.view };
}
