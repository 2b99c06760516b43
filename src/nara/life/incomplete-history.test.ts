import { expect, test } from "vitest";
import { addEvent } from "../testing/add-event.ts";
import { changeAt, saidAt } from "../testing/reports-about-bob.ts";
import { createWatchedLives } from "../testing/watched-lives.ts";
import { type LifeSummary, unknownLife } from "./evidence.ts";
import { isPlausibleSummary } from "./incomplete-history.ts";

const metS = 100_000;
const nowMs = (metS + 60) * 1000;
/** Bob's true life after 24 visits of 100 s, and one minute of the 25th. */
const truth: LifeSummary = {
  ...unknownLife,
  online: "ONLINE",
  startMs: 1_000_000,
  restarts: 24,
  lastRestartMs: metS * 1000,
  uptimeMs: 2_460_000,
  lastSeenMs: nowMs,
};

const greetingsAt = (atS: number) => [saidAt(atS, "hey-there"), saidAt(atS + 100, "chau")];

/** Returns an observer that met bob a minute ago, and has heard of his earlier visits. */
function meetAfter(visits: number, eventsAt = greetingsAt, hasBootstrapPeers = false) {
  const observer = createWatchedLives(metS * 1000, { hasBootstrapPeers });
  const { lives, ledger, passUntil } = observer;
  for (const atS of [1000, metS]) addEvent(ledger, saidAt(atS, "hey-there"));
  lives.recordEvent(saidAt(metS, "hey-there"));
  for (let visit = 1; visit <= visits; visit++)
    for (const event of eventsAt(visit * 1000)) addEvent(ledger, event);
  passUntil(nowMs);
  return observer;
}

test("absences whose greetings were replaced do not count as uptime", () => {
  expect(meetAfter(24).lives.lifeOf("bob").totalUptimeS).toBe(9 * 100 + 60);
});

test("absences whose reports were replaced do not count as uptime", () => {
  const { lives } = meetAfter(24, (atS) => [
    changeAt(atS, "ONLINE"),
    changeAt(atS + 100, "OFFLINE"),
  ]);
  expect(lives.lifeOf("bob").totalUptimeS).toBe(10 * 100 + 60);
});

test("greetings that were read before they were replaced still count", () => {
  const { lives, ledger, passUntil } = meetAfter(9);
  for (const event of [10_000, 11_000, 12_000].flatMap(greetingsAt)) addEvent(ledger, event);
  passUntil(nowMs + 10_000);
  expect(lives.lifeOf("bob").totalUptimeS).toBe(12 * 100 + 70);
});

test("a peer's summary supplies the totals once, but neither the start nor the present", () => {
  const { lives } = meetAfter(24);
  lives.adoptFromEqualPeers("bob", { ...truth, startMs: 1, online: "OFFLINE" });
  lives.adoptFromEqualPeers("bob", { ...truth, restarts: 99 });
  expect(lives.lifeOf("bob")).toMatchObject({
    online: "ONLINE",
    startTimeS: 1000,
    restarts: 24,
    totalUptimeS: 2460,
  });
});

test("a peer's summary cannot take away witnessed time", () => {
  const { lives } = meetAfter(24);
  lives.adoptFromEqualPeers("bob", { ...truth, uptimeMs: 0 });
  expect(lives.lifeOf("bob").totalUptimeS).toBe(60);
});

test("a peer's summary is ignored after ten minutes, with a complete past, or with bootstrap peers", () => {
  const settled = meetAfter(24);
  settled.passUntil(nowMs + 600_000);
  for (const { lives } of [settled, meetAfter(5), meetAfter(24, greetingsAt, true)]) {
    const before = lives.lifeOf("bob");
    lives.adoptFromEqualPeers("bob", truth);
    expect(lives.lifeOf("bob")).toEqual(before);
  }
});

test.each([
  { startMs: 0 },
  { startMs: 1, uptimeMs: nowMs - 1 },
  { uptimeMs: -1 },
  { claimedMs: -1 },
  { restarts: 500_000 },
  { lastRestartMs: nowMs + 1 },
  { lastSeenMs: nowMs + 60_000 },
])("a summary with %o is implausible", (lie) => {
  expect(isPlausibleSummary({ ...truth, ...lie }, truth.startMs, nowMs)).toBe(false);
});

test("a true summary is plausible once the start is known", () => {
  expect(isPlausibleSummary(truth, 0, nowMs)).toBe(false);
  expect(isPlausibleSummary(truth, truth.startMs, nowMs)).toBe(true);
});
