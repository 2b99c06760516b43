import { expect, test } from "vitest";
import { nsOfMs } from "../base/nanoseconds.ts";
import { heartbeatPayload } from "../events/social.ts";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { alreadyChecked } from "../ledger/event-trust.ts";
import { changeAt, checkpointAt } from "../testing/reports-about-bob.ts";
import { createWatchedLives } from "../testing/watched-lives.ts";
import { unknownLife } from "./evidence.ts";
import { foldInput, isForgettable, type Lives } from "./lives.ts";

const startMs = 1_800_000_000_000;

const byBob = (kind: "hey-there" | "chau" | "social", atS: number): SyncEvent => {
  const payload = kind === "social" ? { actor: "bob" } : { From: "bob" };
  const event = newSyncEvent(kind, nsOfMs(startMs + atS * 1000), payload as never);
  return { ...event, emitter: "bob" } as SyncEvent;
};
const bobIn = (lives: Lives) => lives.lifeOf("bob");

test("backdated contacts add at most five minutes of uptime", () => {
  const { lives } = createWatchedLives(startMs);
  for (let agoS = 86_400; agoS >= 0; agoS -= 100) lives.recordContact("bob", startMs - agoS * 1000);
  expect(bobIn(lives).totalUptimeS).toBe(300);
});

test("with bootstrap peers, a nara's own old hey_there adds no uptime", () => {
  const { lives, ledger, passUntil } = createWatchedLives(startMs, { hasBootstrapPeers: true });
  for (const event of [byBob("hey-there", -598), byBob("hey-there", -299), byBob("social", 0)]) {
    lives.recordEvent(event);
    ledger.add(alreadyChecked(event));
  }
  passUntil(startMs + 5000);
  expect(bobIn(lives).totalUptimeS).toBe(304);
});

test.each([20, 10, 0])(
  "an event that predates a chau but arrives after it changes nothing, if %i s of the author's 20 s of skew are known",
  (knownS) => {
    const { lives, passUntil } = createWatchedLives(startMs);
    lives.recordEvent(byBob("hey-there", knownS));
    passUntil(startMs + 100_000);
    lives.recordEvent(byBob("chau", 120));
    passUntil(startMs + 116_000);
    lives.recordEvent(byBob("social", 115));
    expect(bobIn(lives).online).toBe("OFFLINE");
  },
);

test("a checkpoint can raise a Go nara's uptime, but a frozen figure does not lower it", () => {
  const { lives, passUntil } = createWatchedLives(startMs);
  const agreeOn = (uptimeS: number, atS: number): void => {
    passUntil(startMs + atS * 1000);
    const { tsNs, payload } = checkpointAt(startMs / 1000 + atS, uptimeS, 0);
    lives.recordEvent(
      newSyncEvent("checkpoint", tsNs, { ...payload, subject_id: "id", voter_ids: ["id"] }),
    );
  };
  lives.recordEvent(byBob("hey-there", 0));
  agreeOn(5000, 100);
  agreeOn(5000, 300);
  expect(bobIn(lives).totalUptimeS).toBe(5200);
});

test.each([
  { downS: 0, unknownS: 0 },
  { downS: 100, unknownS: 100 },
  { downS: 5000, unknownS: 300 },
])(
  "a restored life with $downS s of downtime may have $unknownS s more uptime",
  ({ downS, unknownS }) => {
    const { lives } = createWatchedLives(startMs, { hasBootstrapPeers: true });
    const times = {
      startMs: startMs - 9_000_000,
      uptimeMs: 9_000_000 - downS * 1000,
      lastSeenMs: startMs,
    };
    lives.restore("bob", { ...unknownLife, ...times, online: "ONLINE" });
    expect(foldInput(lives.inputOf("bob")).uncertainty.unknownMs).toBe(unknownS * 1000);
  },
);

const dayS = 86_400;

test.each([
  { livedDays: 0, retainedDays: 7 },
  { livedDays: 24, retainedDays: 90 },
])(
  "a nara that was seen for $livedDays days is retained for $retainedDays more",
  ({ livedDays, retainedDays }) => {
    const life = { online: "OFFLINE", startTimeS: 1, lastSeenS: 1 + livedDays * dayS } as const;
    expect(isForgettable(life, life.lastSeenS + retainedDays * dayS)).toBe(false);
    expect(isForgettable(life, life.lastSeenS + retainedDays * dayS + 1)).toBe(true);
  },
);

function bobsCheckpoint(atS: number, uptimeS: number): SyncEvent {
  const { tsNs, payload } = checkpointAt(startMs / 1000 + atS, uptimeS, 0);
  return newSyncEvent("checkpoint", tsNs, { ...payload, subject_id: "id", voter_ids: ["id"] });
}

test.for([true, false])(
  "repeated checkpoints add no minutes online, however old their subject is (bootstrap peers: %s)",
  (hasBootstrapPeers) => {
    const { lives, passUntil } = createWatchedLives(startMs, { hasBootstrapPeers });
    lives.restore("bob", { ...unknownLife, startMs: 1 });
    lives.recordEvent(byBob("social", 0));
    for (let atS = 120; atS <= 9000; atS += 10) {
      passUntil(startMs + atS * 1000);
      lives.recordEvent(bobsCheckpoint(atS, bobIn(lives).totalUptimeS + 107));
    }
    expect(bobIn(lives).totalUptimeS).toBeGreaterThan(dayS);
    expect(lives.onlineMinutesOf("bob")).toBe(150);
  },
);

test.each([
  { atS: -60, ageDays: 40, onlineDays: 30 },
  { atS: 120, ageDays: 40, onlineDays: 30 },
  { atS: -60, ageDays: 0.5, onlineDays: 0.5 },
])(
  "a checkpoint of 30 days, $atS s after meeting a nara aged $ageDays days, attests $onlineDays days online",
  ({ atS, ageDays, onlineDays }) => {
    const { lives, ledger, passUntil } = createWatchedLives(startMs);
    lives.restore("bob", { ...unknownLife, startMs: startMs - ageDays * dayS * 1000 });
    lives.recordEvent(byBob("social", 0));
    passUntil(startMs + 280_000);
    const event = bobsCheckpoint(atS, 30 * dayS);
    lives.recordEvent(event);
    ledger.add(alreadyChecked(event));
    passUntil(startMs + 290_000);
    expect(lives.onlineMinutesOf("bob") / 1440).toBeCloseTo(onlineDays, 1);
  },
);

test("the uptime that a witness has reported for a partition survives compaction", () => {
  const { lives, ledger, passUntil } = createWatchedLives(startMs);
  lives.recordEvent(byBob("hey-there", 0));
  passUntil(startMs + 3_600_000);
  lives.recordEvent(byBob("chau", 3600));
  for (const report of [
    changeAt(startMs / 1000 + 300, "MISSING"),
    changeAt(startMs / 1000 + 301, "ONLINE"),
  ])
    ledger.add(alreadyChecked(report));
  for (const hours of [2, 26]) {
    passUntil(startMs + hours * 3_600_000);
    expect(bobIn(lives).totalUptimeS).toBe(3599);
  }
  expect(lives.inputOf("bob").evidence).toEqual([]);
});

test("a ping response just before a hey_there does not join two runs", () => {
  const { lives, passUntil } = createWatchedLives(startMs);
  lives.recordEvent(byBob("hey-there", 0));
  const heartbeat = newSyncEvent("social", nsOfMs(startMs), heartbeatPayload("bob"));
  lives.recordEvent({ ...heartbeat, emitter: "bob" });
  passUntil(startMs + 299_000);
  lives.recordContact("bob", startMs + 299_000);
  passUntil(startMs + 303_000);
  lives.recordEvent(byBob("hey-there", 303));
  expect(bobIn(lives).restarts).toBe(1);
});
