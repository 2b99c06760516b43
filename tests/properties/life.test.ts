/** A life follows from its summary, its evidence and the time alone. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { nsOfMs } from "../../src/nara/base/nanoseconds.ts";
import { newSyncEvent } from "../../src/nara/events/sync-event.ts";
import { foldLife, type SignOfLife, unknownLife } from "../../src/nara/life/fold.ts";
import type { Lives } from "../../src/nara/life/lives.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { changeAt, checkpointAt, restartAt } from "../../src/nara/testing/reports-about-bob.ts";
import { createWatchedLives } from "../../src/nara/testing/watched-lives.ts";

const startMs = 1_800_000_000_000;
const patienceMs = 330_000;

const anyKind = fc.constantFrom<SignOfLife["kind"]>("hey-there", "chau", "event", "contact");
/** Short pauses, pauses around the limits of the fold, and long ones. */
const anyPauseMs = fc.oneof(
  fc.integer({ min: 1, max: 70_000 }),
  fc.integer({ min: 290_000, max: 340_000 }),
  fc.integer({ min: 1, max: 1_500_000 }),
);

/** Signs of a nara that is born at `startMs`, the oldest first. */
const signsWith = (pauseMs: fc.Arbitrary<number>): fc.Arbitrary<SignOfLife[]> =>
  fc.array(fc.tuple(anyKind, pauseMs), { maxLength: 20, size: "max" }).map((steps) => {
    let atMs = startMs;
    return [["hey-there", 0] as const, ...steps].map(([kind, pause]) => {
      atMs += pause;
      return { kind, atMs, patienceMs, id: "" };
    });
  });
const anySigns = signsWith(anyPauseMs);

const anyGaps = fc.array(fc.tuple(anyPauseMs, anyPauseMs), { maxLength: 4 }).map((spans) => {
  let toMs = startMs;
  return spans.map(([listenedMs, sleptMs]) => {
    toMs += listenedMs + sleptMs;
    return { fromMs: toMs - sleptMs, toMs };
  });
});

const endOf = (signs: readonly SignOfLife[]): number => signs.at(-1)?.atMs ?? startMs;

function take(lives: Lives, { kind, atMs }: SignOfLife): void {
  if (kind === "contact") {
    lives.takeContact("bob", atMs);
  } else {
    const event = newSyncEvent(kind === "event" ? "social" : kind, nsOfMs(atMs), {});
    lives.takeEvent({ ...event, emitter: "bob" });
  }
}

/** An observer that has listened for some minutes when bob is born. */
const observer = () => createWatchedLives(startMs - 120_000, { patienceMs });

test("any first part of the evidence can be folded into the summary, at any time before the rest", () => {
  const cut = fc.tuple(fc.nat(), fc.double({ min: 0, max: 1, noNaN: true }));
  fc.assert(
    fc.property(anySigns, anyGaps, anyPauseMs, cut, (signs, gaps, laterMs, [count, share]) => {
      const time = { nowMs: endOf(signs) + laterMs, gaps, patienceMs };
      const at = count % (signs.length + 1);
      const [first, rest] = [signs.slice(0, at), signs.slice(at)];
      const cutMs =
        endOf(first) + Math.floor(share * ((rest[0]?.atMs ?? time.nowMs) - endOf(first)));
      const { summary } = foldLife(unknownLife, first, { ...time, nowMs: cutMs });
      const { changes: _, ...whole } = foldLife(unknownLife, signs, time);
      expect(foldLife(summary, rest, time)).toMatchObject(whole);
    }),
    { numRuns: 1000 },
  );
});

test("with each new sign the start stays, restarts never fall, and the uptime is within the age", () => {
  fc.assert(
    fc.property(anySigns, anyGaps, anyPauseMs, (signs, gaps, laterMs) => {
      let restarts = 0;
      for (const [at, { atMs }] of signs.entries()) {
        const nowMs = Math.min(atMs + laterMs, signs[at + 1]?.atMs ?? Infinity);
        const life = foldLife(unknownLife, signs.slice(0, at + 1), { nowMs, gaps, patienceMs });
        expect(life.summary.startMs).toBe(startMs);
        expect(life.summary.restarts).toBeGreaterThanOrEqual(restarts);
        expect(life.uptimeMs).toBeLessThanOrEqual(nowMs - startMs);
        restarts = life.summary.restarts;
      }
    }),
    { numRuns: 200 },
  );
});

test("an observer that forgets its evidence believes the fold of all of it, whatever the order of arrival", () => {
  // Of three signs within a minute, the observer may drop the second. So such signs must arrive in order.
  const inOrder = fc.tuple(anySigns, fc.infiniteStream(fc.constant(0)));
  const late = fc.tuple(
    signsWith(anyPauseMs.map((pauseMs) => pauseMs + 30_000)),
    fc.infiniteStream(fc.integer({ min: 0, max: 290_000 })),
  );
  fc.assert(
    fc.property(fc.oneof(inOrder, late), ([signs, delays]) => {
      const arrivals = signs
        .map((sign) => ({ sign, atMs: sign.atMs + (delays.next().value ?? 0) }))
        .sort((one, other) => one.atMs - other.atMs);
      const { lives, passUntil } = observer();
      for (const { sign, atMs } of arrivals) {
        passUntil(atMs);
        take(lives, sign);
      }
      const nowMs = endOf(signs) + 300_000;
      passUntil(nowMs);
      const { summary, uptimeMs } = foldLife(unknownLife, signs, { nowMs, gaps: [], patienceMs });
      expect(lives.lifeOf("bob")).toMatchObject({
        online: summary.online,
        startTimeS: startMs / 1000,
        restarts: summary.restarts,
        lastSeenS: Math.floor(summary.lastSeenMs / 1000),
        totalUptimeS: Math.floor(uptimeMs / 1000),
      });
    }),
    { numRuns: 300 },
  );
});

test("after ten minutes, reports can only shorten the grace period of a life", () => {
  const anyS = fc.integer({ min: startMs / 1000 - 5000, max: startMs / 1000 + 5000 });
  const anyReport = fc.oneof(
    fc.tuple(anyS, fc.constantFrom("ONLINE", "OFFLINE", "MISSING")).map((one) => changeAt(...one)),
    fc.tuple(anyS, fc.nat(99)).map((one) => restartAt(...one)),
    fc.tuple(anyS, fc.nat(9999), fc.nat(99)).map((one) => checkpointAt(...one)),
  );
  fc.assert(
    fc.property(anySigns, fc.infiniteStream(anyReport), (signs, reports) => {
      const [told, untold] = [observer(), observer()];
      for (const sign of signs) {
        for (const { lives, passUntil } of [told, untold]) {
          passUntil(sign.atMs);
          take(lives, sign);
        }
        if (sign.atMs >= startMs + 600_000) addEvent(told.ledger, reports.next().value);
      }
      for (const { passUntil } of [told, untold]) passUntil(endOf(signs) + 10_000);
      const { totalUptimeS, ...life } = untold.lives.lifeOf("bob");
      expect(told.lives.lifeOf("bob")).toMatchObject(life);
      // A report can only shorten the grace period after a timeout.
      const timeouts = signs.filter(
        ({ atMs }, at) => atMs - (signs[at - 1]?.atMs ?? atMs) > patienceMs,
      );
      const shortenedS = totalUptimeS - told.lives.lifeOf("bob").totalUptimeS;
      expect(shortenedS).toBeGreaterThanOrEqual(0);
      expect(shortenedS).toBeLessThanOrEqual(300 * timeouts.length);
    }),
  );
});
