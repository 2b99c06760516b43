/**
 * Tests the game on the mock runtime. Alice is the nara under test, and bob is a simulated peer.
 */

import { expect, test } from "vitest";
import { createNobleCrypto } from "../../../adapters/crypto/noble-crypto.ts";
import { unknownHost } from "../../../nara/identity/host.ts";
import { defaultPreferences } from "../../../nara/identity/preferences.ts";
import type { Neighbour } from "../../../nara/neighbours/neighbour.ts";
import { zeroStatus } from "../../../nara/neighbours/status.ts";
import {
  createMockRuntime,
  type MockPeer,
  mockAddressOf,
} from "../../../nara/testing/mock-runtime.ts";
import { createSeededRandom } from "../../../simulation/seeded-random.ts";
import { activityFeedService } from "../../activity/feed.ts";
import { provideAppPorts } from "../../base/app-ports.ts";
import { compareHands, hands } from "../../base/hands.ts";
import {
  challenge,
  chooseHand,
  commit,
  commitmentOf,
  gamesPerMinute,
  maxOpenGames,
  openCommitment,
  responseTimeoutMs,
  result,
  reveal,
  rockPaperScissorsService,
  type ShownHand,
} from "./rock-paper-scissors.ts";

function scene({ mood = true } = {}) {
  const mock = createMockRuntime({
    services: [rockPaperScissorsService, activityFeedService, provideAppPorts({})],
    crypto: createNobleCrypto(),
    settings: {
      preferences: {
        ...defaultPreferences,
        quietHours: mood ? null : { fromMinute: 0, toMinute: 60 },
      },
      host: { ...unknownHost, minuteOfDay: () => 30 },
    },
  });
  const game = {
    ...mock.commandsOf(rockPaperScissorsService),
    view: () => mock.viewOf(rockPaperScissorsService).games,
  };
  const sentMessages = () => mock.sent.map(({ text }) => JSON.parse(text));
  const last = (kind: string) => sentMessages().findLast((message) => message.kind === kind);
  /** Delivers all messages in flight. */
  const pass = () => mock.clock.advance(1);
  const finished = () => mock.viewOf(activityFeedService).activities;
  return { mock, game, finished, sentMessages, last, pass, bob: mock.peer("bob") };
}

type Scene = ReturnType<typeof scene>;

/**
 * Makes bob commit to `sealed` in response to alice's challenge. If `shown` is given, he then
 * reveals his hand with these overrides.
 */
async function respondAsBob(
  { mock, last, pass, bob }: Scene,
  sealed: string,
  shown?: Partial<ShownHand>,
) {
  await pass();
  const { id, payload } = last("rps:challenge");
  const opened = { game: payload.game, hand: sealed, nonce: "bob's nonce" };
  const seal = commitmentOf(bob.id, opened);
  await mock.deliver(bob, commit, { game: payload.game, seal }, { inReplyTo: id });
  await pass();
  if (shown === undefined) return;
  const inReplyTo = last("rps:reveal").id;
  await mock.deliver(bob, result, { ...opened, ...shown }, { inReplyTo });
}

/** Makes the peer `by` challenge alice. */
function challenged({ mock }: Scene, by: MockPeer, hand = "rock", game = "a game") {
  const opened = { game, hand, nonce: "a nonce" };
  const seal = commitmentOf(by.id, opened);
  return { opened, heard: mock.deliver(by, challenge, { game, seal }) };
}

test("both players commit, then both reveal, and the better hand wins", async () => {
  const setup = scene();
  const playing = setup.game.play("bob", "rock");
  await respondAsBob(setup, "scissors", {});
  const played = { name: "bob", mine: "rock", theirs: "scissors", outcome: "won" };
  expect(await playing).toEqual({ ok: true, value: played });
  expect(setup.finished()).toMatchObject([
    { actor: "bob", game: { outcome: "won" }, isPlayedByUser: true },
  ]);
  expect(setup.game.view()).toMatchObject({ won: 1, lost: 0, drawn: 0 });
});

test("no message reveals a hand before the opponent has committed", async () => {
  const setup = scene();
  void setup.game.play("bob", "rock");
  await setup.pass();
  expect(setup.sentMessages()).toHaveLength(1);
  expect(setup.mock.sent[0]?.text).not.toMatch(/rock|nonce/);
  const { game } = setup.last("rps:challenge").payload;
  const curious = { game, hand: "paper", nonce: "" };
  await setup.mock.deliver(setup.bob, reveal, curious);
  expect(setup.sentMessages()).toHaveLength(1);
  expect(setup.mock.runtime.drops.of("stale")).toBe(1);
});

test("a player whose reveal does not match its commitment forfeits, and the drop is counted", async () => {
  const setup = scene();
  const playing = setup.game.play("bob", "rock");
  await respondAsBob(setup, "scissors", { hand: "paper" });
  expect(await playing).toMatchObject({ value: { theirs: undefined, outcome: "forfeited" } });
  expect(setup.mock.runtime.drops.of("broken_seal")).toBe(1);
  expect(setup.game.view()).toMatchObject({ won: 1, lost: 0, drawn: 0 });
});

test("a player cannot make a commitment ambiguous by changing the game id", async () => {
  const { game: games, mock, bob, last, pass } = scene();
  const playing = games.play("bob", "rock");
  await pass();
  const { id, payload } = last("rps:challenge");
  const { game } = payload;
  const seal = commitmentOf(bob.id, { game, hand: "scissors", nonce: `${bob.id} paper nonce` });
  await mock.deliver(bob, commit, { game, seal }, { inReplyTo: id });
  await pass();
  const shown = { game: `${game} ${bob.id} scissors`, hand: "paper", nonce: "nonce" };
  await mock.deliver(bob, result, shown, { inReplyTo: last("rps:reveal").id });
  expect(await playing).toMatchObject({ value: { outcome: "forfeited" } });
});

test("a copied commitment is invalid", async () => {
  const setup = scene();
  const playing = setup.game.play("bob", "rock");
  await setup.pass();
  const { id, payload } = setup.last("rps:challenge");
  await setup.mock.deliver(setup.bob, commit, payload, { inReplyTo: id });
  await setup.pass();
  const mine = setup.last("rps:reveal");
  await setup.mock.deliver(setup.bob, result, mine.payload, { inReplyTo: mine.id });
  expect(await playing).toMatchObject({ value: { outcome: "forfeited" } });
});

test("a player that never reveals its hand forfeits", async () => {
  const setup = scene();
  const playing = setup.game.play("bob", "rock");
  await respondAsBob(setup, "paper");
  await setup.mock.clock.advance(responseTimeoutMs);
  expect(await playing).toMatchObject({ value: { theirs: undefined, outcome: "forfeited" } });
  expect(setup.mock.runtime.drops.of("broken_seal")).toBe(0);
});

test("a nara that stops during a game has not won", async () => {
  const setup = scene();
  const playing = setup.game.play("bob", "rock");
  await respondAsBob(setup, "paper");
  await setup.mock.runtime.stop();
  expect(await playing).toEqual({
    ok: false,
    error: { code: "stopped" },
  });
  expect(setup.finished()).toEqual([]);
});

test("a response with another game id counts as declining", async () => {
  const setup = scene();
  const playing = setup.game.play("bob", "rock");
  await setup.pass();
  const inReplyTo = setup.last("rps:challenge").id;
  await setup.mock.deliver(setup.bob, commit, { game: "another", seal: "x" }, { inReplyTo });
  expect(await playing).toEqual({
    ok: false,
    error: { code: "unwilling-player", name: "bob" },
  });
});

test("the error distinguishes a timeout from an unknown nara", async () => {
  const setup = scene();
  const playing = setup.game.play("bob", "rock");
  await setup.mock.clock.advance(responseTimeoutMs);
  expect(await playing).toEqual({
    ok: false,
    error: { code: "silent-player", name: "bob" },
  });
  expect(await setup.game.play("nobody", "rock")).toEqual({
    ok: false,
    error: { code: "not-met", name: "nobody" },
  });
  expect(setup.game.view()).toMatchObject({ won: 0, lost: 0, drawn: 0 });
});

test("a nara cannot impersonate another player by claiming its id in a howdy", async () => {
  const setup = scene();
  const carol = {
    name: "carol",
    status: { ...zeroStatus, id: setup.bob.id, extensions: [challenge.kind] as readonly string[] },
  };
  setup.mock.runtime.neighbourStore.set("carol", carol as Neighbour);
  setup.mock.runtime.directory.pin("carol", undefined, setup.mock.stranger("carol").publicKey);
  setup.mock.runtime.mesh.peers.setProven("carol", mockAddressOf("carol"));
  const playing = setup.game.play("carol", "rock");
  await respondAsBob(setup, "paper");
  await setup.mock.clock.advance(responseTimeoutMs);
  expect(await playing).toMatchObject({ ok: false });
  expect(setup.last("rps:reveal")).toBeUndefined();
});

test("a nara without the game service drops a challenge with a reason, and does not respond", async () => {
  const { runtime, sent, deliver, peer } = createMockRuntime({
    services: [],
    crypto: createNobleCrypto(),
  });
  const verdict = await deliver(peer("bob"), challenge, { game: "a game", seal: "a seal" });
  expect(verdict).toMatchObject({ type: "dropped", reason: "unknown_kind" });
  expect(runtime.drops.of("unknown_kind")).toBe(1);
  expect(sent).toEqual([]);
});

test("a challenged nara plays automatically, and reveals the hand that it committed to", async () => {
  const setup = scene();
  const { opened, heard } = challenged(setup, setup.bob);
  await heard;
  await setup.pass();
  const { seal } = setup.last("rps:commit").payload;
  expect(setup.last("rps:result")).toBeUndefined();
  await setup.mock.deliver(setup.bob, reveal, opened);
  await setup.pass();
  const shown = setup.last("rps:result").payload;
  expect(commitmentOf(setup.mock.me.id, shown)).toBe(seal);
  expect(setup.finished()).toMatchObject([
    { actor: "bob", game: { outcome: compareHands(shown.hand, "rock") }, isPlayedByUser: false },
  ]);
});

test("a challenger whose reveal does not match its commitment forfeits", async () => {
  const setup = scene();
  const { opened, heard } = challenged(setup, setup.bob);
  await heard;
  await setup.mock.deliver(setup.bob, reveal, { ...opened, hand: "paper" });
  expect(setup.finished()).toMatchObject([{ game: { outcome: "forfeited" } }]);
  expect(setup.mock.runtime.drops.of("broken_seal")).toBe(1);
});

test("a hand is revealed only once, and not after the game has expired", async () => {
  const setup = scene();
  const { opened, heard } = challenged(setup, setup.bob);
  await heard;
  await setup.mock.clock.advance(2 * responseTimeoutMs);
  await setup.mock.deliver(setup.bob, reveal, opened);
  expect(setup.mock.runtime.drops.of("stale")).toBe(1);
  const again = challenged(setup, setup.bob, "rock", "a later game");
  await again.heard;
  await setup.mock.deliver(setup.bob, reveal, again.opened);
  await setup.mock.clock.advance(1);
  await setup.mock.deliver(setup.bob, reveal, again.opened);
  expect(setup.finished()).toHaveLength(1);
  expect(setup.mock.runtime.drops.of("stale")).toBe(2);
});

test("only one game per neighbour runs at a time", async () => {
  const setup = scene();
  void setup.game.play("bob", "rock");
  expect(await setup.game.play("bob", "paper")).toEqual({
    ok: false,
    error: { code: "still-playing", name: "bob" },
  });
  await challenged(setup, setup.bob).heard;
  await setup.pass();
  expect(setup.last("rps:commit").payload.seal).toBe("");
  expect(setup.mock.runtime.drops.of("rate_limited")).toBe(1);
});

test("the number of open games is limited", async () => {
  const setup = scene();
  for (let guest = 0; guest <= maxOpenGames; guest += 1) {
    await challenged(setup, setup.mock.peer(`guest-${guest}`)).heard;
  }
  await setup.pass();
  const seals = setup.sentMessages().map(({ payload }) => payload.seal);
  expect(seals.filter((seal) => seal !== "")).toHaveLength(maxOpenGames);
  expect(seals.at(-1)).toBe("");
});

test("incoming and outgoing challenges are rate-limited", async () => {
  const setup = scene({ mood: false });
  for (let game = 0; game < 50; game += 1) {
    await challenged(setup, setup.bob, "rock", `game ${game}`).heard;
  }
  await setup.pass();
  expect(setup.sentMessages()).toHaveLength(gamesPerMinute);
  expect(setup.mock.runtime.drops.of("rate_limited")).toBe(50 - gamesPerMinute);

  const mine = scene();
  for (let game = 0; game < gamesPerMinute; game += 1) {
    const playing = mine.game.play("bob", "rock");
    await mine.pass();
    const { id, payload } = mine.last("rps:challenge");
    await mine.mock.deliver(mine.bob, commit, { ...payload, seal: "" }, { inReplyTo: id });
    await playing;
  }
  expect(await mine.game.play("bob", "rock")).toMatchObject({
    error: { code: "too-many-games" },
  });
});

test("messages from unknown senders, for other naras or from yesterday are dropped with a reason", async () => {
  const setup = scene();
  await challenged(setup, setup.mock.stranger("mallory")).heard;
  const forCarol = { toId: "carol-id-0000" };
  await setup.mock.deliver(setup.bob, challenge, { game: "g", seal: "s" }, forCarol);
  const tsNs = setup.mock.clock.nowNs() - 86_400_000_000_000n;
  await setup.mock.deliver(setup.bob, challenge, { game: "g", seal: "s" }, { tsNs });
  const reasons = setup.mock.runtime.drops.all().map(({ reason }) => reason);
  expect(reasons.toSorted()).toEqual(["not_for_me", "stale", "unknown_sender"]);
  expect(setup.sentMessages()).toEqual([]);
});

test("a nara declines during its quiet hours", async () => {
  const setup = scene({ mood: false });
  await challenged(setup, setup.bob).heard;
  await setup.pass();
  expect(setup.last("rps:commit").payload.seal).toBe("");
});

const opened = { game: "g", hand: "paper", nonce: "n" };

test("paper covers rock, rock blunts scissors, scissors cut paper", () => {
  const table = hands.map((mine) => hands.map((theirs) => compareHands(mine, theirs)));
  expect(table).toEqual([
    ["drawn", "lost", "won"],
    ["won", "drawn", "lost"],
    ["lost", "won", "drawn"],
  ]);
});

test("a commitment opens only to the committed hand", () => {
  const seal = commitmentOf("alice-id", opened);
  expect(seal).toMatch(/^[0-9a-f]{64}$/);
  expect(openCommitment("alice-id", seal, opened)).toBe("paper");
  for (const changed of [{ game: "h" }, { hand: "rock" }, { nonce: "m" }]) {
    expect(openCommitment("alice-id", seal, { ...opened, ...changed })).toBeUndefined();
  }
  expect(openCommitment("bob-id", seal, opened)).toBeUndefined();
});

test("a commitment to an invalid hand does not open", () => {
  const well = { ...opened, hand: "well" };
  expect(openCommitment("alice-id", commitmentOf("alice-id", well), well)).toBeUndefined();
});

test("each nara plays all hands, weighted by its personality", () => {
  const random = createSeededRandom(7);
  const calm = { chill: 99, agreeableness: 0, sociability: 0 };
  const count = { rock: 0, paper: 0, scissors: 0 };
  for (let game = 0; game < 1000; game += 1) count[chooseHand(calm, random.fraction())] += 1;
  expect(count.rock).toBeGreaterThan(count.paper + 100);
  expect(count.rock).toBeGreaterThan(count.scissors + 100);
  expect(Math.min(count.paper, count.scissors)).toBeGreaterThan(100);
});
