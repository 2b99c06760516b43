/** Tests how reports fill an observer's gaps, and which reports it must send as a witness. Times are seconds. */
import { describe, expect, test } from "vitest";
import { nsOfS, secondsOf } from "../base/nanoseconds.ts";
import { markedTimeNs } from "../events/presence.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import { changeAt, checkpointAt, restartAt, saidAt } from "../testing/reports-about-bob.ts";
import { type LivenessEvidence, unknownLife, witnessedPeriods } from "./evidence.ts";
import { type FoldContext, foldLife } from "./fold.ts";
import { missingCorrection } from "./report-corrections.ts";
import { toLifeReports } from "./report-parsing.ts";

const timeoutMs = 330_000;
const at = (atS: number, kind: LivenessEvidence["kind"]): LivenessEvidence => ({
  kind,
  atMs: atS * 1000,
  timeoutMs,
});

/** Returns a heartbeat for every 100 s of a period. */
const heard = (fromS: number, toS: number): LivenessEvidence[] =>
  Array.from({ length: (toS - fromS) / 100 + 1 }, (_, index) => at(fromS + 100 * index, "event"));
const born = at(100, "hey-there");
const asleep = (fromS: number, toS: number) => ({
  offlineIntervals: [{ fromMs: fromS * 1000, toMs: toS * 1000 }],
});

function observe(
  evidence: readonly LivenessEvidence[],
  events: readonly SyncEvent[],
  overrides: Partial<FoldContext> = {},
  outdatedUntilS = 0,
) {
  const rules = {
    name: "bob",
    firstSeenMs: evidence[0]?.atMs ?? Infinity,
    believesHeyThere: () => true,
  };
  const reports = toLifeReports(events, rules).sort((a, b) => a.atMs - b.atMs);
  const { summary, uptimeMs, uncertainty, changes } = foldLife(unknownLife, evidence, {
    nowMs: evidence.at(-1)?.atMs ?? 0,
    offlineIntervals: [{ fromMs: undefined, toMs: rules.firstSeenMs }],
    timeoutMs,
    presumedOnlineSinceMs: 0,
    reports,
    ...overrides,
  });
  const periods = witnessedPeriods(unknownLife, evidence);
  const correction = missingCorrection(
    {
      periods,
      changes,
      hasCertainStarts: true,
      isOutdated: ({ atNs }) => secondsOf(atNs) <= outdatedUntilS,
    },
    reports,
  );
  return {
    online: summary.online,
    restarts: summary.restarts,
    uptimeS: Math.round(uptimeMs / 1000),
    witnessedS: uncertainty.witnessedMs / 1000,
    presumedS: uncertainty.presumedMs / 1000,
    unknownS: uncertainty.unknownMs / 1000,
    correction: correction && `${correction.fields.online_state} ${secondsOf(correction.atNs)}`,
  };
}

describe("before the first meeting", () => {
  const met = heard(10_000, 10_000);

  test("reports supply the restarts and the uptime", () => {
    const events = [
      changeAt(100, "ONLINE"),
      changeAt(400, "OFFLINE"),
      changeAt(9000, "ONLINE"),
      restartAt(9000, 1),
    ];
    expect(observe(met, events)).toMatchObject({ restarts: 1, uptimeS: 1300 });
  });

  test("a checkpoint supersedes earlier reports", () => {
    const events = [changeAt(100, "ONLINE"), changeAt(160, "OFFLINE"), checkpointAt(5000, 700, 3)];
    expect(observe(met, events)).toMatchObject({ restarts: 3, uptimeS: 5699 });
  });

  test("unsigned restart counts contribute their median, because Go naras often count one twice", () => {
    const unsigned = [1, 2, 9].map((n) => ({ ...restartAt(2000, n, `gopher-${n}`), emitter: "" }));
    expect(observe(met, unsigned).restarts).toBe(2);
    expect(observe([born, ...met], unsigned).restarts).toBe(0);
  });

  test("an old arrival does not show that a nara is online now", () => {
    expect(observe([], [saidAt(100, "hey-there")], { nowMs: 1e7 }).online).toBeUndefined();
    expect(observe([], [saidAt(100, "chau")], { nowMs: 1e7 }).online).toBe("OFFLINE");
  });

  test.each([-20, 0, 20])(
    "a restart counts once if its reporter's clock is off by %i s",
    (skewS) => {
      const past = [
        changeAt(100, "ONLINE"),
        changeAt(400, "OFFLINE"),
        changeAt(1000 + skewS, "ONLINE"),
      ];
      const evidence = [at(1000, "hey-there"), ...heard(1100, 1200)];
      expect(observe(evidence, past).restarts).toBe(1);
      expect(observe(evidence, [...past, restartAt(1000 + skewS, 1)]).restarts).toBe(1);
      expect(observe(evidence, [changeAt(1000 + skewS, "ONLINE")]).restarts).toBe(0);
    },
  );
});

describe("in a partition", () => {
  const cutOff = [born, ...heard(200, 700), ...heard(1700, 1800)];
  const witness = [born, ...heard(200, 1800)];
  const lost = [changeAt(100, "ONLINE"), changeAt(1000, "MISSING"), changeAt(1700, "ONLINE")];

  test("five minutes of the silence are presumed, and the rest is unknown", () => {
    expect(observe(cutOff, [])).toMatchObject({ uptimeS: 1000, presumedS: 300, unknownS: 700 });
  });

  test("a witness refutes the other side's report, which fills the gap there", () => {
    expect(observe(witness, lost)).toMatchObject({ uptimeS: 1700, correction: "ONLINE 1001" });
    const refuted = [...lost, changeAt(1001, "ONLINE")];
    expect(observe(witness, refuted).correction).toBeUndefined();
    expect(observe(cutOff, refuted)).toMatchObject({ uptimeS: 1699, correction: undefined });
  });

  test("a witness also ends the run that its refutation has reopened", () => {
    const events = [changeAt(100, "ONLINE"), changeAt(1000, "MISSING"), changeAt(1001, "ONLINE")];
    expect(observe(witness, events, { nowMs: 1e7 }).correction).toBe("MISSING 2100");
    expect(observe(cutOff.slice(0, -2), events, { nowMs: 1e7 }).correction).toBeUndefined();
  });

  test("a quick restart between two heartbeats is not refuted", () => {
    const events = [changeAt(100, "ONLINE"), changeAt(1010, "OFFLINE"), changeAt(1090, "ONLINE")];
    expect(observe(witness, events).correction).toBeUndefined();
  });
});

describe("while the observer sleeps", () => {
  const before = [born, ...heard(200, 700)];

  test("a nara that is still running afterwards is presumed online throughout", () => {
    const life = observe([...before, at(5000, "event")], [], asleep(700, 4990));
    expect(life).toMatchObject({ uptimeS: 4900, presumedS: 4300 });
  });

  test("a nara that starts afterwards gets five minutes, unless a witness confirms more", () => {
    const evidence = [...before, at(5000, "hey-there")];
    const events = [changeAt(100, "ONLINE")];
    expect(observe(evidence, events, asleep(700, 4990))).toMatchObject({
      uptimeS: 900,
      restarts: 1,
    });
    const witness = [born, ...heard(200, 4900), at(5000, "hey-there")];
    expect(observe(witness, events).correction).toBe("ONLINE 4870");
    events.push(changeAt(4870, "ONLINE"));
    expect(observe(evidence, events, asleep(700, 4990)).uptimeS).toBe(4900);
  });

  test("a confirmation by a witness that has forgotten the chau's reports does not reopen the run", () => {
    const witness = [born, ...heard(200, 2000), at(2000, "chau"), at(5000, "hey-there")];
    const events = [changeAt(100, "ONLINE")];
    const confirmedS = Number(observe(witness, events).correction?.replace("ONLINE", ""));
    events.push(changeAt(2000, "OFFLINE"), changeAt(confirmedS, "ONLINE"));
    const evidence = [...before, at(5000, "hey-there")];
    expect(observe(evidence, events, asleep(700, 4990)).uptimeS).toBe(1900);
  });

  test("a report of the start itself does not turn the outage before it into uptime", () => {
    const evidence = [...before, at(5000, "hey-there")];
    const events = [changeAt(100, "ONLINE"), changeAt(5000, "ONLINE")];
    expect(observe(evidence, events, asleep(700, 4990))).toMatchObject({
      uptimeS: 900,
      presumedS: 300,
      restarts: 1,
    });
  });

  test("a hey_there after a chau is a restart, unless it is a reconnect after a last will", () => {
    const restartsAfter = (heyThere: SyncEvent) =>
      observe([...before, at(5000, "event")], [saidAt(2000, "chau"), heyThere], asleep(700, 4990))
        .restarts;
    const start = saidAt(3000, "hey-there");
    expect(restartsAfter(start)).toBe(1);
    expect(restartsAfter({ ...start, tsNs: markedTimeNs(nsOfS(3000n)) })).toBe(0);
  });
});

test("a checkpoint replaces what was presumed, but not what was witnessed", () => {
  const agreeOn = (uptimeS: number) =>
    observe(
      [
        born,
        ...heard(200, 700),
        ...heard(1700, 1800),
        { ...at(1850, "contact"), agreedUptimeMs: uptimeS * 1000 },
      ],
      [],
    );
  expect(agreeOn(1750)).toMatchObject({ uptimeS: 1750, witnessedS: 0, presumedS: 0, unknownS: 0 });
  expect(agreeOn(750).uptimeS).toBe(750);
  expect(agreeOn(500).uptimeS).toBe(1050);
});

test("the time between a chau and a start is not unknown, whoever else has reported them", () => {
  const events = [changeAt(200, "OFFLINE"), changeAt(990, "ONLINE"), restartAt(990, 1)];
  expect(observe([born, at(200, "chau"), at(1000, "hey-there")], events)).toMatchObject({
    uptimeS: 100,
    unknownS: 0,
    restarts: 1,
  });
});

test("a contact just before a hey_there does not hide the restart", () => {
  expect(observe([born, at(1000, "contact"), at(1003, "hey-there")], []).restarts).toBe(1);
});

test("a witness skips a correction for which the ledger has no room, and makes the next one", () => {
  const events = [changeAt(500, "MISSING"), changeAt(900, "ONLINE"), changeAt(1500, "MISSING")];
  const evidence = [born, ...heard(200, 2000)];
  expect(observe(evidence, events).correction).toBe("ONLINE 501");
  expect(observe(evidence, events, {}, 900).correction).toBe("ONLINE 1501");
});
