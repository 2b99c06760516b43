import { expect, test } from "vitest";
import { nsOfMs } from "../base/nanoseconds.ts";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { alreadyChecked } from "../ledger/event-trust.ts";
import { createWatchedLives } from "../testing/watched-lives.ts";
import { isForgettable, type Lives } from "./lives.ts";

const startMs = 1_800_000_000_000;

const byBob = (kind: "hey-there" | "chau" | "social", atS: number): SyncEvent => {
  const payload = kind === "social" ? { actor: "bob" } : { From: "bob" };
  const event = newSyncEvent(kind, nsOfMs(startMs + atS * 1000), payload as never);
  return { ...event, emitter: "bob" } as SyncEvent;
};
const bobIn = (lives: Lives) => lives.lifeOf("bob");

test("contacts that are dated back prove no more than five minutes online", () => {
  const { lives } = createWatchedLives(startMs);
  for (let agoS = 86_400; agoS >= 0; agoS -= 100) lives.takeContact("bob", startMs - agoS * 1000);
  expect(bobIn(lives).totalUptimeS).toBe(300);
});

test("with guides, an old hey_there of the nara itself adds no uptime", () => {
  const { lives, ledger, passUntil } = createWatchedLives(startMs, { hasGuides: true });
  for (const event of [byBob("hey-there", -598), byBob("hey-there", -299), byBob("social", 0)]) {
    lives.takeEvent(event);
    ledger.add(alreadyChecked(event));
  }
  passUntil(startMs + 5000);
  expect(bobIn(lives).totalUptimeS).toBe(304);
});

test("an event from before a chau that arrives after it changes nothing, also if the nara's clock is ahead", () => {
  const { lives, passUntil } = createWatchedLives(startMs);
  lives.takeEvent(byBob("hey-there", 20));
  passUntil(startMs + 100_000);
  lives.takeEvent(byBob("chau", 120));
  passUntil(startMs + 116_000);
  lives.takeEvent(byBob("social", 115));
  expect(bobIn(lives).online).toBe("OFFLINE");
});

const dayS = 86_400;

test.each([
  { livedDays: 0, keptDays: 7 },
  { livedDays: 24, keptDays: 90 },
])(
  "a nara that was seen for $livedDays days is kept for $keptDays more",
  ({ livedDays, keptDays }) => {
    const life = { online: "OFFLINE", startTimeS: 1, lastSeenS: 1 + livedDays * dayS } as const;
    expect(isForgettable(life, life.lastSeenS + keptDays * dayS)).toBe(false);
    expect(isForgettable(life, life.lastSeenS + keptDays * dayS + 1)).toBe(true);
  },
);
