/** Rock-paper-scissors between two naras: the worked example of docs/writing-a-service.md. */
import { bytesToHex } from "@noble/hashes/utils.js";
import { compareHands, type Hand } from "../../base/hands.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import { createRateLimit } from "../../base/rate-limit.ts";
import type { Personality } from "../../identity/looks.ts";
import type { Behaviour } from "../../runtime/behaviour.ts";
import type { CallOutcome } from "../../runtime/calls.ts";
import { type Addressee, forward, type Service, service } from "../../runtime/service.ts";
import type { GamesView } from "./games-view.ts";
import { challenge, commit, gamesPerMinute, result, reveal, type ShownHand } from "./messages.ts";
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

export interface RockPaperScissors {
  readonly service: Service;
  /**
   * Challenges a neighbour. A refusal is a sentence for people.
   *
   * @param claimedId the unsigned id from its hey_there or howdy. It is used until the neighbour has signed
   * its id, because its next newspaper may be five minutes away.
   */
  play(name: string, hand: Hand, claimedId?: string): Promise<Outcome<GameResult>>;
  /** The score since the start of this nara. */
  view(): GamesView;
}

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
const maxChallengeAgeNs = 60_000_000_000n;

type OpenGame = { readonly mine: ShownHand & { readonly hand: Hand }; readonly theirSeal: string };

export function createRockPaperScissors(parts: GameParts): RockPaperScissors {
  const scores = createScores();

  const game = service("rock-paper-scissors", [challenge, commit, reveal, result], (nara) => {
    const { me, clock, random, keyring } = nara;
    /**
     * Ids of the naras that this nara has challenged. They must not be able to request its hand, so
     * they are not in `openGames`.
     */
    const challenged = new Set<string>();
    /** Games that others have started, by the id of the challenger. */
    const openGames = new Map<string, OpenGame>();
    const isPlaying = (id: string): boolean => challenged.has(id) || openGames.has(id);
    const mayChallenge = createRateLimit(clock, 100);
    const randomText = (): string => bytesToHex(random.bytes(16));

    const finish = ({ id, name }: Addressee, state: OpenGame, shown?: ShownHand): GameResult => {
      const { hand: mine } = state.mine;
      const theirs = shown && unseal(id, state.theirSeal, shown);
      if (shown !== undefined && theirs === undefined) nara.countDrop("broken_seal");
      const outcome = theirs === undefined ? "forfeited" : compareHands(mine, theirs);
      scores.count(name, outcome === "forfeited" ? "won" : outcome);
      const played: GameResult = { name, mine, theirs, outcome };
      parts.onPlayed(played, challenged.has(id));
      return played;
    };

    const playWith = async (to: Addressee, hand: Hand): Promise<Outcome<GameResult>> => {
      const mine = { game: randomText(), hand, nonce: randomText() };
      const asked = { game: mine.game, seal: sealOf(me.id, mine) };
      const answer = await nara.call(challenge, asked, { to, timeoutMs: answerMs });
      if (!answer.ok && answer.refusal.type === "timed-out") {
        return refuse(nara.texts().refusals.silentPlayer(to.name));
      }
      // A claimed id may belong to another nara.
      if (!answer.ok || answer.value.from !== to.name)
        return refuse(nara.texts().refusals.unreachablePlayer(to.name));
      const theirSeal = payloadOf(commit, answer, mine.game)?.seal ?? "";
      if (theirSeal === "") return refuse(nara.texts().refusals.unwillingPlayer(to.name));
      const shown = await nara.call(reveal, mine, { to, timeoutMs: answerMs });
      if (!shown.ok && shown.refusal.type === "stopped")
        return refuse(nara.texts().refusals.stopped);
      return accept(finish(to, { mine, theirSeal }, payloadOf(result, shown, mine.game)));
    };

    const play: RockPaperScissors["play"] = async (name, hand, claimedId = "") => {
      const to = { name, id: keyring.idOf(name) || claimedId };
      if (to.id === "" || to.id === me.id) return refuse(nara.texts().refusals.unknownPlayer(name));
      if (isPlaying(to.id)) return refuse(nara.texts().refusals.stillPlaying(name));
      if (!mayChallenge(to.id, gamesPerMinute)) return refuse(nara.texts().refusals.tooManyGames);
      challenged.add(to.id);
      return playWith(to, hand).finally(() => challenged.delete(to.id));
    };

    nara.on(challenge, (message) => {
      const { fromId, tsNs } = message;
      const { game, seal } = message.payload;
      if (clock.nowNs() - tsNs > maxChallengeAgeNs) return nara.countDrop("stale");
      const isTooMuch = isPlaying(fromId) || openGames.size >= maxOpenGames;
      if (isTooMuch) nara.countDrop("rate_limited");
      const notNow = { game, seal: "" };
      if (isTooMuch || !parts.mayPlayNow()) return void nara.reply(message, commit, notNow);
      const hand = chooseHand(parts.personality, random.fraction());
      const state = { mine: { game, hand, nonce: randomText() }, theirSeal: seal };
      openGames.set(fromId, state);
      nara.after(2 * answerMs, () => openGames.get(fromId) === state && openGames.delete(fromId));
      nara.reply(message, commit, { game, seal: sealOf(me.id, state.mine) });
    });

    nara.on(reveal, (message) => {
      const { fromId: id, payload } = message;
      const state = openGames.get(id);
      if (state?.mine.game !== payload.game) return nara.countDrop("stale");
      openGames.delete(id);
      nara.reply(message, result, state.mine);
      finish({ id, name: keyring.nameOfId(id) ?? message.from }, state, payload);
    });

    // Answers go to the call that waits for them. Those that arrive here are too late.
    nara.on(commit, () => nara.countDrop("stale"));
    nara.on(result, () => nara.countDrop("stale"));
    return { play };
  });

  return { service: game, ...forward(game, "play"), view: scores.view };
}

/** Checks the kind and the game, because no signature covers which message is answered. */
function payloadOf<Payload>({ kind }: Behaviour<Payload>, answer: CallOutcome, game: string) {
  const payload = answer.ok && answer.value.kind === kind ? answer.value.payload : undefined;
  return (payload as ShownHand | undefined)?.game === game ? (payload as Payload) : undefined;
}
