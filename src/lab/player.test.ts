import { expect, test } from "vitest";
import { replay } from "../../tests/lab/replay.ts";
import { err } from "../nara/base/result.ts";
import type { LabFrame } from "./contract/player-api.ts";
import { labLimits } from "./contract/script.ts";
import { encodeLink, type LabLink } from "./link.ts";
import { createTestPlayer } from "./testing/test-player.ts";

const setup = { seed: 7, naraCount: 3 };
const crash = { type: "crash", nara: "pax" } as const;
const isPlaying = ({ playback }: LabFrame) => playback.state === "playing";
const linkWith = (change: Partial<LabLink>) =>
  encodeLink({
    build: 1,
    script: { ...setup, actions: [] },
    atMs: 1000,
    focus: {},
    checksum: "0",
    ...change,
  });

test("a link gives the same ledgers at any speed, in steps, and after going back", async () => {
  const author = createTestPlayer();
  await author.player.start(setup);
  await author.player.setSpeed(10);
  await author.after(author.player.play(), ({ nowMs }) => nowMs > 25_000);
  await author.player.act({ type: "tease", nara: "noa", target: "pax" });
  await author.after(author.player.act(crash), ({ nowMs }) => nowMs > 28_000);
  await author.after(author.player.inspect("noa"), ({ inspected }) => !!inspected?.trace.length);
  await author.player.pause();
  await author.player.act({ type: "restart", nara: "pax" });
  const link = await author.player.link();

  const { player, after } = createTestPlayer();
  const { nowMs, verdict } = await after(player.open(link));
  expect(verdict).toBe("reproduced");
  await after(player.seek(5000));
  await after(player.seek(nowMs));
  expect(await player.link()).toBe(link);

  for (const speed of [3, 100, Infinity]) {
    await Promise.all([player.open(link), player.setSpeed(speed), player.play()]);
    expect((await after(player.play(), (frame) => frame.nowMs > nowMs)).verdict).toBe("reproduced");
  }
  let frame = await after(Promise.all([player.open(link), player.pause()]));
  while (frame.verdict === undefined) frame = await after(player.step());
  expect(frame.verdict).toBe("reproduced");
});

test("a long replay can be redirected, and a new action replaces the future", async () => {
  const { player, after } = createTestPlayer();
  const script = { ...setup, actions: [{ atMs: 900, action: crash }] };
  await after(
    player.open(await linkWith({ script, atMs: labLimits.maxDurationMs })),
    ({ nowMs }) => nowMs > 900,
  );
  expect(await player.act(crash)).toEqual(err("replaying"));
  await after(player.seek(500));
  expect(await after(player.act(crash))).toMatchObject({
    endMs: 500,
    script: { actions: [{ atMs: 500 }] },
  });
});

test("another build, another checksum and an impossible action are told apart", async () => {
  const { player, after } = createTestPlayer();
  expect(await player.open(await linkWith({ build: 2 }))).toEqual(err("outdated"));
  expect((await after(player.open(await linkWith({})))).verdict).toBe("diverged");
  const script = { ...setup, actions: [800, 900].map((atMs) => ({ atMs, action: crash })) };
  expect(await after(player.open(await linkWith({ script })))).toMatchObject({
    verdict: "damaged",
    nowMs: 900,
  });
});

test("free play opens with a rumour, which can be unfollowed, and a new tease is followed", async () => {
  const { player, after } = createTestPlayer();
  await after(player.start(setup), isPlaying);
  expect((await after(player.pause())).spread?.event.type).toBe("tease");
  expect((await after(player.focus({ event: null }))).spread).toBeUndefined();
  const { spread } = await after(player.act({ type: "tease", nara: "noa", target: "pax" }));
  expect(spread?.event.type).toBe("tease");
});

test("a hidden lab stands still, and a stalled one does not catch up", async () => {
  const { player, after, real } = createTestPlayer();
  await player.setVisible(false);
  await player.start(setup);
  real.ms += 3_600_000;
  expect((await after(player.play(), () => true)).nowMs).toBe(0);
  await player.setVisible(true);
  real.ms += 3_600_000;
  const stalledMs = real.ms;
  const { nowMs } = await after(player.focus({}), () => real.ms > stalledMs + 2000);
  expect(nowMs).toBeLessThan(10_000);
});

test("commands work while the page accepts no frames", async () => {
  const unacknowledged: (() => void)[] = [];
  const { player, after } = createTestPlayer(
    () => new Promise((done) => unacknowledged.push(done)),
  );
  await player.start(setup);
  await player.step();
  await player.setSpeed(30);
  expect(unacknowledged).toHaveLength(1);
  expect((await after(unacknowledged[0]?.())).speed).toBe(30);
});

test("the command line replays a link of another build, with a warning", async () => {
  const { player } = createTestPlayer();
  await player.start(setup);
  await player.pause();
  await player.act({ type: "checkpoint", nara: "mochi" });
  const lines: string[] = [];
  const print = (line: string) => lines.push(line);
  expect(await replay(`https://example.org/lab/#${await player.link()}`, 2, print)).toBe(0);
  expect(lines.join()).toMatch(/another build.*checkpoint.*ms {2}mochi: .*events.*reproduced/s);
  expect(await replay(await linkWith({}), 1, print)).toBe(1);
  expect(await replay("https://example.org/lab/", 1, print)).toBe(2);
});

test("repeating the last action is no error, unlike another action that is not possible", async () => {
  const { player, after } = createTestPlayer();
  await after(player.start(setup), isPlaying);
  const results = await Promise.all([player.act(crash), player.act(crash)]);
  expect(results.map((result) => result.ok)).toEqual([true, true]);
  expect(await player.act({ type: "stop", nara: "pax" })).toEqual(err("notApplicable"));
  expect((await after(player.pause())).script.actions).toHaveLength(1);
});
