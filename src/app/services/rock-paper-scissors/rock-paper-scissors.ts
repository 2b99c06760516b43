/**
 * Rock-paper-scissors between two naras that do not trust each other, using a commit-reveal scheme.
 * Each player first sends a hash of its hand (the commitment, called `seal` on the wire), and
 * reveals the hand only when both commitments are known. A player that reveals a different hand, or
 * none, forfeits. The Go reference implementation has none of these messages.
 *
 * | challenger's request | opponent's response |
 * |---|---|
 * | `rps:challenge`: its commitment | `rps:commit`: its commitment, or "" to decline |
 * | `rps:reveal`: its hand and nonce | `rps:result`: its hand and nonce |
 */

import { bytesToHex } from "@noble/hashes/utils.js";
import * as v from "valibot";
import { sha256Hex } from "#sha256";
import type { Personality } from "../../../nara/base/appearance.ts";
import { err, ok } from "../../../nara/base/result.ts";
import { createRateLimit } from "../../../nara/base/token-bucket.ts";
import { struct, text, type ValueOf } from "../../../nara/codec/go-types.ts";
import type { Message } from "../../../nara/runtime/behaviour.ts";
import { meshRequest } from "../../../nara/runtime/message-patterns.ts";
import { type Addressee, builtInService } from "../../../nara/runtime/service.ts";
import { command, shortText } from "../../../nara/runtime/service-api.ts";
import { socialService } from "../../../nara/services/social/social.ts";
import { activityFeedService } from "../../activity/feed.ts";
import { compareHands, type GameResult, type Hand, hands } from "../../base/hands.ts";

/**
 * The results of the games in which the user chose the hand, except those against a blocked nara.
 *
 * @category View
 */
export interface Score {
  /** Includes games that the opponent forfeited. */
  readonly won: number;
  readonly lost: number;
  readonly drawn: number;
}

const noScore: Score = { won: 0, lost: 0, drawn: 0 };

/** `game` is a random game id. `seal` is the result of `commitmentOf`. */
const sealedHand = struct({ game: text, seal: text });
const shownHand = struct({ game: text, hand: text, nonce: text });
export type ShownHand = ValueOf<typeof shownHand>;

/** The rate limit per opponent. Even a fast player needs six seconds for a game. */
export const gamesPerMinute = 10;

/** The messages may also travel over the plaza, because some naras have no mesh address. */
const options = { perMinute: gamesPerMinute, maxAgeMs: 60_000, alsoOverPlaza: true };

// Commit phase. An opponent declines by sending an empty commitment.
export const commit = meshRequest("rps:commit", sealedHand, options);
export const challenge = meshRequest("rps:challenge", sealedHand, {
  ...options,
  acceptsBlocked: true,
  response: commit,
});
// Reveal phase.
export const result = meshRequest("rps:result", shownHand, options);
export const reveal = meshRequest("rps:reveal", shownHand, { ...options, response: result });

/** The challenger's timeout for each response. The opponent waits twice as long for the reveal. */
export const responseTimeoutMs = 8000;
/** The maximum number of unfinished games that other naras have started. */
export const maxOpenGames = 8;

type OpenGame = {
  readonly mine: ShownHand & { readonly hand: Hand };
  readonly theirId: string;
  readonly theirSeal: string;
};

export const rockPaperScissorsService = builtInService({
  name: "rock-paper-scissors",
  needs: { feed: activityFeedService, social: socialService },
  messages: [challenge, reveal],
  setup(nara, { feed, social }) {
    const { me, clock, random } = nara;
    /** By the opponent's name. */
    const scores = new Map<string, Score>();
    /**
     * The names of the opponents that this nara is challenging. These games are not in `openGames`,
     * so an opponent cannot learn this nara's hand early by sending an `rps:reveal` request.
     */
    const challenged = new Set<string>();
    /** The games that other naras have started, by the challenger's name. */
    const openGames = new Map<string, OpenGame>();
    const isPlaying = (name: string): boolean => challenged.has(name) || openGames.has(name);
    const mayChallenge = createRateLimit(clock, 100);
    const randomText = (): string => bytesToHex(random.bytes(16));

    const finish = (name: string, state: OpenGame, shown?: Message<ShownHand>): GameResult => {
      const { game, hand: mine } = state.mine;
      // Verify with the stored game id, and not the id in the reveal. If the opponent could choose
      // the id now, one commitment could be opened to several hands.
      const theirs =
        shown && openCommitment(state.theirId, state.theirSeal, { ...shown.payload, game });
      if (shown !== undefined && theirs === undefined) nara.drop(shown, "broken_seal");
      const outcome = theirs === undefined ? "forfeited" : compareHands(mine, theirs);
      // Only games that this nara started count for the score, because a challenged nara chooses
      // its hand automatically.
      const isChallenger = challenged.has(name);
      const played: GameResult = { name, mine, theirs, outcome };
      const [score, column] = [
        scores.get(name) ?? noScore,
        outcome === "forfeited" ? "won" : outcome,
      ] as const;
      if (isChallenger) scores.set(name, { ...score, [column]: score[column] + 1 });
      nara.viewChanged();
      feed.record({ type: "game", actor: name, game: played, isPlayedByUser: isChallenger });
      return played;
    };

    const playWith = async (to: Addressee, hand: Hand) => {
      const mine = { game: randomText(), hand, nonce: randomText() };
      const sealed = { game: mine.game, seal: commitmentOf(me.id, mine) };
      const response = await nara.request(challenge, sealed, { to, timeoutMs: responseTimeoutMs });
      if (!response.ok && response.error.code === "timed-out")
        return err({ code: "silent-player", name: to.name });
      if (!response.ok) return err({ code: "unreachable", name: to.name });
      const { game, seal: theirSeal } = response.value.payload;
      if (game !== mine.game || theirSeal === "")
        return err({ code: "unwilling-player", name: to.name });
      const shown = await nara.request(reveal, mine, { to, timeoutMs: responseTimeoutMs });
      if (!shown.ok && shown.error.code === "stopped") return err({ code: "stopped" });
      const state = { mine, theirId: to.id, theirSeal };
      return ok(finish(to.name, state, shown.ok ? shown.value : undefined));
    };

    const play = async (name: string, hand: Hand) => {
      const refusal = social.validateTarget(name);
      if (refusal !== undefined) return refusal;
      if (nara.supportOf(name, challenge) === "unsupported")
        return err({ code: "not-a-player", name });
      const to = nara.contact(name);
      if (to === undefined) return err({ code: "not-met", name });
      if (isPlaying(name)) return err({ code: "still-playing", name });
      if (!mayChallenge(name, gamesPerMinute)) return err({ code: "too-many-games" });
      challenged.add(name);
      return playWith(to, hand).finally(() => challenged.delete(name));
    };

    nara.onRequest(challenge, (message) => {
      const { from, fromId } = message;
      const { game, seal } = message.payload;
      const isBusy = isPlaying(from) || openGames.size >= maxOpenGames;
      if (isBusy) nara.drop(message, "rate_limited");
      if (isBusy || nara.isQuiet() || isBlocked(from)) return { game, seal: "" };
      const hand = chooseHand(nara.personality, random.fraction());
      const state = { mine: { game, hand, nonce: randomText() }, theirId: fromId, theirSeal: seal };
      openGames.set(from, state);
      nara.after(
        2 * responseTimeoutMs,
        () => openGames.get(from) === state && openGames.delete(from),
      );
      return { game, seal: commitmentOf(me.id, state.mine) };
    });

    nara.onRequest(reveal, (message) => {
      const { from, payload } = message;
      const state = openGames.get(from);
      if (state?.mine.game !== payload.game) return void nara.drop(message, "stale");
      openGames.delete(from);
      finish(from, state, message);
      return state.mine;
    });

    const isBlocked = (name: string): boolean => {
      const refusal = social.validateTarget(name);
      return refusal?.ok === false && refusal.error.code !== "erased-recipient";
    };
    const games = (): Score => {
      const counted = [...scores].flatMap(([name, score]) => (isBlocked(name) ? [] : score));
      const total = (column: keyof Score) => counted.reduce((sum, it) => sum + it[column], 0);
      return { won: total("won"), lost: total("lost"), drawn: total("drawn") };
    };
    nara.eventGate.changes.add(() => nara.viewChanged());

    return {
      views: { games },
      commands: {
        /** Challenges a neighbour. */
        play: command({ takes: [shortText, v.picklist(hands)], sends: true, run: play }),
      },
    };
  },
});

/**
 * Computes a commitment, as SHA-256 in hex. The nonce prevents the opponent from trying all three
 * hands. The player's id prevents the opponent from copying the commitment and then the reveal,
 * which would force a draw.
 */
export const commitmentOf = (playerId: string, { game, hand, nonce }: ShownHand): string =>
  sha256Hex(`rps ${game} ${playerId} ${hand} ${nonce}`);

/** Returns the revealed hand if it is valid and matches the commitment, and otherwise undefined. */
export const openCommitment = (
  playerId: string,
  seal: string,
  shown: ShownHand,
): Hand | undefined =>
  commitmentOf(playerId, shown) === seal ? hands.find((hand) => hand === shown.hand) : undefined;

/**
 * Chooses a hand, given a random `fraction` in [0, 1). Chill favours rock, agreeableness favours
 * paper, and sociability favours scissors.
 */
export function chooseHand(personality: Personality, fraction: number): Hand {
  const [rock, paper, scissors] = [
    50 + personality.chill,
    50 + personality.agreeableness,
    50 + personality.sociability,
  ];
  const roll = fraction * (rock + paper + scissors);
  return roll < rock ? "rock" : roll < rock + paper ? "paper" : "scissors";
}
