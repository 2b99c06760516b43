/** The game on the mock runtime: alice is the nara under test, bob is a simulated peer. */
import { expect, test } from "vitest";
import { createNobleCrypto } from "../../../adapters/crypto/noble-crypto.ts";
import { english } from "../../base/texts.ts";
import { compareHands, hands } from "../../events/gestures.ts";
import { unknownHost } from "../../identity/host.ts";
import { openManners } from "../../identity/manners.ts";
import type { Neighbour } from "../../neighbours/neighbour.ts";
import { zeroStatus } from "../../neighbours/status.ts";
import { builtInService, type TimelineNote } from "../../runtime/service.ts";
import { createMockRuntime, type MockPeer, mockAddressOf } from "../../testing/mock-runtime.ts";
import { createSeededRandom } from "../../testing/seeded-random.ts";
import {
  answerMs,
  challenge,
  chooseHand,
  commit,
  gameNote,
  gamesPerMinute,
  maxOpenGames,
  result,
  reveal,
  rockPaperScissorsService,
  type ShownHand,
  sealOf,
  unseal,
} from "./rock-paper-scissors.ts";

function scene({ mood = true } = {}) {
  const told: TimelineNote[] = [];
  const noteReader = builtInService({
    name: "note-reader",
    setup(nara) {
      nara.onNote((note) => told.push(note));
      return {};
    },
  });
  const mock = createMockRuntime({
    services: [rockPaperScissorsService, noteReader],
    crypto: createNobleCrypto(),
    settings: {
      manners: { ...openManners, quietHours: mood ? null : { fromMinute: 0, toMinute: 60 } },
      host: { ...unknownHost, minuteOfDay: () => 30 },
    },
  });
  const game = {
    ...mock.commandsOf(rockPaperScissorsService),
    view: () => mock.viewOf(rockPaperScissorsService).games,
  };
  const said = () => mock.sent.map(({ text }) => JSON.parse(text));
  const last = (kind: string) => said().findLast((message) => message.kind === kind);
  /** Lets everything that is under way arrive. */
  const pass = () => mock.clock.advance(1);
  return { mock, game, told, said, last, pass, bob: mock.peer("bob") };
}

type Scene = ReturnType<typeof scene>;

/** Bob answers alice's challenge with a sealed hand, and her reveal with what he says it was. */
async function answered(
  { mock, last, pass, bob }: Scene,
  sealed: string,
  shown?: Partial<ShownHand>,
) {
  await pass();
  const { id, payload } = last("rps:challenge");
  const opened = { game: payload.game, hand: sealed, nonce: "bob's nonce" };
  const seal = sealOf(bob.id, opened);
  await mock.deliver(bob, commit, { game: payload.game, seal }, { inReplyTo: id });
  await pass();
  if (shown === undefined) return;
  const inReplyTo = last("rps:reveal").id;
  await mock.deliver(bob, result, { ...opened, ...shown }, { inReplyTo });
}

/** Bob challenges alice. */
function challenged({ mock }: Scene, by: MockPeer, hand = "rock", game = "a game") {
  const opened = { game, hand, nonce: "a nonce" };
  const seal = sealOf(by.id, opened);
  return { opened, heard: mock.deliver(by, challenge, { game, seal }) };
}

test("both players seal a hand, then both show it, and the better one wins", async () => {
  const its = scene();
  const playing = its.game.play("bob", "rock");
  await answered(its, "scissors", {});
  const played = { name: "bob", mine: "rock", theirs: "scissors", outcome: "won" };
  expect(await playing).toEqual({ ok: true, value: played });
  expect(its.told).toMatchObject([{ about: "bob", action: "won", isChallenger: true }]);
  expect(its.game.view()).toMatchObject({ won: 1, lost: 0, drawn: 0 });
});

test("no message reveals a hand before the opponent has sealed its own", async () => {
  const its = scene();
  void its.game.play("bob", "rock");
  await its.pass();
  expect(its.said()).toHaveLength(1);
  expect(its.mock.sent[0]?.text).not.toMatch(/rock|nonce/);
  const { game } = its.last("rps:challenge").payload;
  const curious = { game, hand: "paper", nonce: "" };
  await its.mock.deliver(its.bob, reveal, curious);
  expect(its.said()).toHaveLength(1);
  expect(its.mock.runtime.drops.of("stale")).toBe(1);
});

test("a player that shows another hand than the sealed one loses, and this is counted", async () => {
  const its = scene();
  const playing = its.game.play("bob", "rock");
  await answered(its, "scissors", { hand: "paper" });
  expect(await playing).toMatchObject({ value: { theirs: undefined, outcome: "forfeited" } });
  expect(its.mock.runtime.drops.of("broken_seal")).toBe(1);
  expect(its.game.view()).toMatchObject({ won: 1, lost: 0, drawn: 0 });
});

test("a player cannot seal two hands, and hide the worse one in the name of the game", async () => {
  const { game: games, mock, bob, last, pass } = scene();
  const playing = games.play("bob", "rock");
  await pass();
  const { id, payload } = last("rps:challenge");
  const { game } = payload;
  const seal = sealOf(bob.id, { game, hand: "scissors", nonce: `${bob.id} paper nonce` });
  await mock.deliver(bob, commit, { game, seal }, { inReplyTo: id });
  await pass();
  const shown = { game: `${game} ${bob.id} scissors`, hand: "paper", nonce: "nonce" };
  await mock.deliver(bob, result, shown, { inReplyTo: last("rps:reveal").id });
  expect(await playing).toMatchObject({ value: { outcome: "forfeited" } });
});

test("a copied seal is invalid", async () => {
  const its = scene();
  const playing = its.game.play("bob", "rock");
  await its.pass();
  const { id, payload } = its.last("rps:challenge");
  await its.mock.deliver(its.bob, commit, payload, { inReplyTo: id });
  await its.pass();
  const mine = its.last("rps:reveal");
  await its.mock.deliver(its.bob, result, mine.payload, { inReplyTo: mine.id });
  expect(await playing).toMatchObject({ value: { outcome: "forfeited" } });
});

test("a player that never shows its hand forfeits", async () => {
  const its = scene();
  const playing = its.game.play("bob", "rock");
  await answered(its, "paper");
  await its.mock.clock.advance(answerMs);
  expect(await playing).toMatchObject({ value: { theirs: undefined, outcome: "forfeited" } });
  expect(its.mock.runtime.drops.of("broken_seal")).toBe(0);
});

test("a nara that stops during a game has not won", async () => {
  const its = scene();
  const playing = its.game.play("bob", "rock");
  await answered(its, "paper");
  await its.mock.runtime.stop();
  expect(await playing).toEqual({
    ok: false,
    refusal: "Your nara has stopped. Reload the page.",
  });
  expect(its.told).toEqual([]);
});

test("an answer to another game is ignored", async () => {
  const its = scene();
  const playing = its.game.play("bob", "rock");
  await its.pass();
  const inReplyTo = its.last("rps:challenge").id;
  await its.mock.deliver(its.bob, commit, { game: "another", seal: "x" }, { inReplyTo });
  expect(await playing).toEqual({
    ok: false,
    refusal: "bob doesn't feel like playing. Try again later.",
  });
});

test("the refusal distinguishes a nara that does not answer from one that cannot be reached", async () => {
  const its = scene();
  const playing = its.game.play("bob", "rock");
  await its.mock.clock.advance(answerMs);
  expect(await playing).toEqual({
    ok: false,
    refusal: "bob isn't answering. Try another neighbour.",
  });
  expect(await its.game.play("nobody", "rock")).toEqual({
    ok: false,
    refusal: "You can play once you've met nobody.",
  });
  expect(its.game.view()).toMatchObject({ won: 0, lost: 0, drawn: 0 });
});

test("a nara cannot play in the place of another one by putting its id into a howdy", async () => {
  const its = scene();
  const carol = { name: "carol", status: { ...zeroStatus, id: its.bob.id } };
  its.mock.runtime.neighbourStore.set("carol", carol as Neighbour);
  its.mock.runtime.keyring.pin("carol", "", its.mock.stranger("carol").publicKey);
  its.mock.runtime.mesh.peers.setProven("carol", mockAddressOf("carol"));
  const playing = its.game.play("carol", "rock");
  await answered(its, "paper");
  await its.mock.clock.advance(answerMs);
  expect(await playing).toMatchObject({ ok: false });
  expect(its.last("rps:reveal")).toBeUndefined();
});

test("a nara that does not know the game drops it with a reason and says nothing", async () => {
  const { runtime, sent, deliver, peer } = createMockRuntime({
    services: [],
    crypto: createNobleCrypto(),
  });
  const verdict = await deliver(peer("bob"), challenge, { game: "a game", seal: "a seal" });
  expect(verdict).toMatchObject({ type: "dropped", reason: "unknown_kind" });
  expect(runtime.drops.of("unknown_kind")).toBe(1);
  expect(sent).toEqual([]);
});

test("a challenged nara plays automatically, and shows the hand that it sealed", async () => {
  const its = scene();
  const { opened, heard } = challenged(its, its.bob);
  await heard;
  await its.pass();
  const { seal } = its.last("rps:commit").payload;
  expect(its.last("rps:result")).toBeUndefined();
  await its.mock.deliver(its.bob, reveal, opened);
  await its.pass();
  const shown = its.last("rps:result").payload;
  expect(sealOf(its.mock.me.id, shown)).toBe(seal);
  expect(its.told).toMatchObject([
    { about: "bob", action: compareHands(shown.hand, "rock"), isChallenger: false },
  ]);
});

test("a challenger that shows another hand than the sealed one loses", async () => {
  const its = scene();
  const { opened, heard } = challenged(its, its.bob);
  await heard;
  await its.mock.deliver(its.bob, reveal, { ...opened, hand: "paper" });
  expect(its.told).toMatchObject([{ action: "forfeited" }]);
  expect(its.mock.runtime.drops.of("broken_seal")).toBe(1);
});

test("a hand is shown once, and not after the game has expired", async () => {
  const its = scene();
  const { opened, heard } = challenged(its, its.bob);
  await heard;
  await its.mock.clock.advance(2 * answerMs);
  await its.mock.deliver(its.bob, reveal, opened);
  expect(its.mock.runtime.drops.of("stale")).toBe(1);
  const again = challenged(its, its.bob, "rock", "a later game");
  await again.heard;
  await its.mock.deliver(its.bob, reveal, again.opened);
  await its.mock.clock.advance(1);
  await its.mock.deliver(its.bob, reveal, again.opened);
  expect(its.told).toHaveLength(1);
  expect(its.mock.runtime.drops.of("stale")).toBe(2);
});

test("there is only one game with each neighbour at the same time", async () => {
  const its = scene();
  void its.game.play("bob", "rock");
  expect(await its.game.play("bob", "paper")).toEqual({
    ok: false,
    refusal: "Finish your game with bob first.",
  });
  await challenged(its, its.bob).heard;
  await its.pass();
  expect(its.last("rps:commit").payload.seal).toBe("");
  expect(its.mock.runtime.drops.of("rate_limited")).toBe(1);
});

test("the number of open games is limited", async () => {
  const its = scene();
  for (let guest = 0; guest <= maxOpenGames; guest += 1) {
    await challenged(its, its.mock.peer(`guest-${guest}`)).heard;
  }
  await its.pass();
  const seals = its.said().map(({ payload }) => payload.seal);
  expect(seals.filter((seal) => seal !== "")).toHaveLength(maxOpenGames);
  expect(seals.at(-1)).toBe("");
});

test("the number of challenges in a minute is limited, also for own ones", async () => {
  const its = scene({ mood: false });
  for (let game = 0; game < 50; game += 1) {
    await challenged(its, its.bob, "rock", `game ${game}`).heard;
  }
  await its.pass();
  expect(its.said()).toHaveLength(gamesPerMinute);
  expect(its.mock.runtime.drops.of("rate_limited")).toBe(50 - gamesPerMinute);

  const mine = scene();
  for (let game = 0; game < gamesPerMinute; game += 1) {
    const playing = mine.game.play("bob", "rock");
    await mine.pass();
    const { id, payload } = mine.last("rps:challenge");
    await mine.mock.deliver(mine.bob, commit, { ...payload, seal: "" }, { inReplyTo: id });
    await playing;
  }
  expect(await mine.game.play("bob", "rock")).toMatchObject({
    refusal: "Too many games. Try again in a minute.",
  });
});

test("messages of strangers, to others and from yesterday are refused with a reason", async () => {
  const its = scene();
  await challenged(its, its.mock.stranger("mallory")).heard;
  const forCarol = { toId: "carol-id-0000" };
  await its.mock.deliver(its.bob, challenge, { game: "g", seal: "s" }, forCarol);
  const tsNs = its.mock.clock.nowNs() - 86_400_000_000_000n;
  await its.mock.deliver(its.bob, challenge, { game: "g", seal: "s" }, { tsNs });
  const reasons = its.mock.runtime.drops.all().map(({ reason }) => reason);
  expect(reasons.toSorted()).toEqual(["not_for_me", "stale", "unknown_sender"]);
  expect(its.said()).toEqual([]);
});

test("a nara that wants quiet declines", async () => {
  const its = scene({ mood: false });
  await challenged(its, its.bob).heard;
  await its.pass();
  expect(its.last("rps:commit").payload.seal).toBe("");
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

test("a seal is valid only for the hand that was sealed", () => {
  const seal = sealOf("alice-id", opened);
  expect(seal).toMatch(/^[0-9a-f]{64}$/);
  expect(unseal("alice-id", seal, opened)).toBe("paper");
  for (const changed of [{ game: "h" }, { hand: "rock" }, { nonce: "m" }]) {
    expect(unseal("alice-id", seal, { ...opened, ...changed })).toBeUndefined();
  }
  expect(unseal("bob-id", seal, opened)).toBeUndefined();
});

test("a seal of an invalid hand is invalid", () => {
  const well = { ...opened, hand: "well" };
  expect(unseal("alice-id", sealOf("alice-id", well), well)).toBeUndefined();
});

test("each nara plays all hands, and its personality changes how often", () => {
  const random = createSeededRandom(7);
  const calm = { chill: 99, agreeableness: 0, sociability: 0 };
  const count = { rock: 0, paper: 0, scissors: 0 };
  for (let game = 0; game < 1000; game += 1) count[chooseHand(calm, random.fraction())] += 1;
  expect(count.rock).toBeGreaterThan(count.paper + 100);
  expect(count.rock).toBeGreaterThan(count.scissors + 100);
  expect(Math.min(count.paper, count.scissors)).toBeGreaterThan(100);
});

test("the diary says who showed which hand", () => {
  const game = { name: "fox", mine: "rock" } as const;
  const detail = (played: Pick<Parameters<typeof gameNote>[0], "theirs" | "outcome">) =>
    gameNote({ ...game, ...played }).words(english).detail;
  expect(detail({ theirs: "paper", outcome: "lost" })).toBe("rock against paper: a loss");
  expect(detail({ theirs: "scissors", outcome: "won" })).toBe("rock against scissors: a win");
  expect(detail({ theirs: "rock", outcome: "drawn" })).toBe("rock against rock: a draw");
  expect(detail({ theirs: undefined, outcome: "forfeited" })).toBe(
    "rock against nothing: it gave up",
  );
});
