/**
 * Generates the input of the fold. Each generator lists every kind and field of its type, so adding one
 * to the type does not compile until it is generated too.
 */
import fc from "fast-check";
import type {
  BootstrapSummary,
  Evidence,
  LifeSummary,
  LivenessEvidence,
} from "../../src/nara/life/evidence.ts";

export const startMs = 1_800_000_000_000;
export const timeoutMs = 330_000;

/** An optional field may be generated as undefined, and is then left out. */
type Fields<Value> = { [Key in keyof Required<Value>]: fc.Arbitrary<Value[Key] | undefined> };

const recordOf = <Value>(fields: Fields<Value>): fc.Arbitrary<Value> =>
  fc
    .record(fields as Record<string, fc.Arbitrary<unknown>>)
    .map((all) => Object.entries(all).filter(([, value]) => value !== undefined))
    .map((entries) => Object.fromEntries(entries) as Value);
const sometimes = <Value>(value: fc.Arbitrary<Value>) =>
  fc.oneof({ weight: 3, arbitrary: fc.constant(undefined) }, { weight: 1, arbitrary: value });

/** Intervals between evidence: short ones, ones around the fold's timeouts, and long ones. */
export const anyIntervalMs = fc.oneof(
  fc.integer({ min: 1, max: 20_000 }),
  fc.integer({ min: 1, max: 70_000 }),
  fc.integer({ min: 290_000, max: 340_000 }),
  fc.integer({ min: 1, max: 1_500_000 }),
);

const anyLiveness = (kind: LivenessEvidence["kind"]) => (atMs: number) =>
  recordOf<LivenessEvidence>({
    kind: fc.constant(kind),
    atMs: fc.constant(atMs),
    timeoutMs: fc.constantFrom(timeoutMs, 485_000),
    isContinuous: sometimes(fc.constant(true)),
    id: sometimes(fc.constant(`${kind} ${atMs}`)),
    aheadMs: sometimes(fc.integer({ min: 1, max: 60_000 })),
    datedMs: sometimes(fc.integer({ min: atMs, max: atMs + 60_000 })),
    agreedUptimeMs: sometimes(fc.nat(atMs - startMs + 60_000)),
  });

const anySummary = (atMs: number) =>
  recordOf<LifeSummary>({
    online: fc.constantFrom("ONLINE", "OFFLINE", "MISSING"),
    startMs: fc.constant(startMs),
    restarts: fc.nat(9),
    lastRestartMs: anyIntervalMs.map((agoMs) => Math.max(startMs, atMs - agoMs + 1)),
    uptimeMs: fc.nat(atMs - startMs),
    claimedMs: fc.constantFrom(0, 1000),
    lastSeenMs: fc.constant(atMs),
  });

const generators: Record<Evidence["kind"], (atMs: number) => fc.Arbitrary<Evidence>> = {
  "hey-there": anyLiveness("hey-there"),
  chau: anyLiveness("chau"),
  event: anyLiveness("event"),
  contact: anyLiveness("contact"),
  bootstrapPeers: (atMs) =>
    recordOf<BootstrapSummary>({
      kind: fc.constant("bootstrapPeers"),
      atMs: fc.constant(atMs),
      summary: anySummary(atMs),
    }),
};

/** Evidence of every kind, oldest first, about a nara that first starts at `startMs`. */
export const anyEvidence: fc.Arbitrary<readonly Evidence[]> = fc
  .array(anyIntervalMs, { maxLength: 20, size: "max" })
  .chain((intervalsMs) => {
    let atMs = startMs;
    const later = intervalsMs.map((intervalMs) => {
      atMs += intervalMs;
      return fc.oneof(...Object.values(generators).map((generate) => generate(atMs)));
    });
    return fc.tuple(
      fc.constant<Evidence>({ kind: "hey-there", atMs: startMs, timeoutMs }),
      ...later,
    );
  });
