/**
 * Generates schedules. Each enables a random subset of the kinds of faults, which finds more bugs
 * than always enabling all of them (Groce et al., "Swarm Testing", 2012).
 *
 * A run takes seconds, so shrinking is limited to the steps that simplify most: it removes faults
 * and naras, and makes naras ordinary ones that join at once. It never adjusts a number.
 */
import * as fc from "fast-check";
import type { Fault, NetworkKind, Schedule, ScheduledNara } from "./schedule.ts";

/** Faults begin within this time. It exceeds the ten minutes in which a nara trusts everybody. */
export const stormS = 1000;
const maxFaults = 10;

/**
 * Most networks are small, because they are cheap to simulate and every nara matters in them. A
 * checkpoint needs at least seven naras.
 */
const sizes = {
  peers: { small: [2, 5], large: [7, 9], residents: [0] },
  village: { small: [2, 3], large: [3, 4], residents: [1, 2, 3, 3, 5] },
  go: { small: [1, 1], large: [2, 3], residents: [0, 0, 1, 2] },
} as const satisfies Record<NetworkKind, object>;
/** A name determines a soul, so changing one changes the run of every seed. */
const ourNames = ["mochi", "pim", "oda", "lumi", "fen", "bram", "zuzu", "ivo", "kiki"];
/** With six Go naras, they can make checkpoints without ours. */
const goNames = ["gala", "gina", "glen", "gopher", "greta", "gwen"];

const commonTypes = [
  "stop",
  "crash",
  "sleep",
  "partition",
  "loss",
  "latency",
  "plaza-outage",
  "skew",
  "small-ledger",
  "checkpoint",
] as const;
const serverTypes = ["server-stop", "server-crash"] as const;

const between = (min: number, max: number) => fc.noBias(fc.integer({ min, max }));
const oneIn = (count: number) => between(1, count).map((draw) => draw === 1);
const pick = <Item>(items: readonly Item[], index: number): Item =>
  items[index % items.length] as Item;
const anyIndex = between(0, 2519);

/** Durations cluster around the protocol's timeouts, and a few are as long as a long sleep. */
const anyDurationS = fc.oneof(
  { weight: 15, arbitrary: between(1, 60) },
  { weight: 15, arbitrary: between(60, 300) },
  { weight: 15, arbitrary: between(300, 500) },
  { weight: 20, arbitrary: between(500, 900) },
  { weight: 1, arbitrary: between(900, 5400) },
);

/** The random choices behind a fault. They are valid for any set of naras and kinds of faults. */
const anyFaultDraw = fc.noShrink(
  fc.record({
    type: anyIndex,
    victim: anyIndex,
    timing: fc.constantFrom("anytime", "anytime", "first minute", "overlapping"),
    anytimeS: between(0, stormS),
    offsetS: fc.oneof(between(0, 30), between(0, 60)),
    forS: anyDurationS,
    isLasting: oneIn(6),
    affectsAll: oneIn(2),
    sides: between(0, 2 ** 16 - 1),
    direction: fc.constantFrom("both", "both", "in", "out"),
    percent: between(5, 60),
    latencyMs: between(200, 4000),
    // Mesh requests fail if two clocks differ by more than 30 s, which a partition covers.
    skewMs: between(-14_000, 14_000),
    events: fc.oneof(between(5, 20), between(20, 60)),
  }),
);
type FaultDraw = typeof anyFaultDraw extends fc.Arbitrary<infer Draw> ? Draw : never;

/** Each flag shrinks to false, which makes the nara an ordinary one that joins at once. */
const anyNaraDraw = fc.record({
  isLate: fc.nat(3).map((draw) => draw === 3),
  lateS: fc.noShrink(between(1, stormS)),
  lacksMesh: fc.nat(7).map((draw) => draw === 7),
});

export function anySchedule(network: NetworkKind): fc.Arbitrary<Schedule> {
  const { small, large, residents } = sizes[network];
  const anyNaras = ([minLength, maxLength]: readonly [number, number]) =>
    fc.array(anyNaraDraw, { minLength, maxLength, size: "max" });
  const allTypes = network === "peers" ? commonTypes : [...commonTypes, ...serverTypes];
  return fc
    .record({
      faults: fc.array(anyFaultDraw, { maxLength: maxFaults, size: "max" }),
      naras: fc.oneof(
        { arbitrary: anyNaras(small), weight: 3 },
        { arbitrary: anyNaras(large), weight: 1 },
      ),
      residents: fc.constantFrom<number>(...residents),
      types: fc.noShrink(fc.shuffledSubarray([...allTypes], { minLength: 1 })),
      sparesGoNaras: fc.noShrink(oneIn(2)),
      seed: fc.noShrink(between(0, 2 ** 31 - 1)),
    })
    .map(({ seed, residents, types, sparesGoNaras, ...draws }) => {
      const goNaras = (network === "go" ? goNames : []).map(
        // The first Go nara finishes booting before the others come, or nobody would report them.
        (name, index): ScheduledNara => ({ name, joinS: index && 160 + 7 * index, kind: "go" }),
      );
      const ours = draws.naras.map(
        ({ isLate, lateS, lacksMesh }, index): ScheduledNara => ({
          name: pick(ourNames, index),
          joinS: isLate ? lateS : 0,
          ...(lacksMesh && network === "peers" && { kind: "no-mesh" }),
        }),
      );
      const faults: Fault[] = [];
      for (const draw of draws.faults) {
        const type = pick(types, draw.type);
        const mayHitGo = !sparesGoNaras && !needsOurNara.includes(type);
        const victims = mayHitGo ? [...ours, ...goNaras] : ours;
        const affectsAll = draw.affectsAll && (mayHitGo || goNaras.length === 0);
        faults.push(toFault(type, { ...draw, affectsAll }, victims, faults.at(-1)));
      }
      return {
        network,
        seed,
        residents,
        isSocial: true,
        hasPoll: true,
        hasImpostor: network !== "go" && seed % 3 === 0,
        naras: [...goNaras, ...ours],
        faults,
      };
    });
}

/** Returns one fault of each given type, for naras that are running. Links fail for all alike. */
export function sampleFaults(
  seed: number,
  types: readonly Fault["type"][],
  names: readonly string[],
): readonly Fault[] {
  const victims = names.map((name) => ({ name, joinS: 0 }));
  return fc
    .sample(anyFaultDraw, { seed, numRuns: types.length, unbiased: true })
    .map((draw, index) =>
      toFault(
        pick(types, index),
        { ...draw, affectsAll: true, direction: "both" },
        victims,
        undefined,
      ),
    );
}

/** The model of a Go nara has no machine of its own, and no limit on its ledger. */
const needsOurNara: readonly Fault["type"][] = ["sleep", "skew", "small-ledger"];

function toFault(
  type: Fault["type"],
  draw: FaultDraw,
  victims: readonly ScheduledNara[],
  previous: Fault | undefined,
): Fault {
  // A latecomer has the most to learn in its first minute.
  const latecomers = victims.filter(({ joinS }) => joinS > 0 && draw.timing === "first minute");
  const { name: nara, joinS } = pick(latecomers.length > 0 ? latecomers : victims, draw.victim);
  const atS = {
    anytime: draw.anytimeS,
    "first minute": joinS + draw.offsetS,
    overlapping: (previous?.atS ?? draw.anytimeS) + draw.offsetS,
  }[draw.timing];
  const time = { atS, forS: draw.forS };
  const mayLast = draw.isLasting ? { atS } : time;
  const scope = draw.affectsAll ? {} : { nara };
  switch (type) {
    case "stop":
    case "crash":
      return { type, nara, ...mayLast };
    case "sleep":
      return { type, nara, ...time };
    case "partition": {
      const naras = victims
        .filter(({ name }, index) => name === nara || (draw.sides >> index) & 1)
        .map(({ name }) => name);
      return { type, naras, direction: draw.direction, ...time };
    }
    case "loss":
      return { type, ...scope, percent: draw.percent, ...time };
    case "latency":
      return { type, ...scope, ms: draw.latencyMs, ...time };
    case "plaza-outage":
      return { type, ...scope, ...time };
    case "skew":
      return { type, nara, ms: draw.skewMs, ...mayLast };
    case "small-ledger":
      return { type, nara, events: draw.events, ...mayLast };
    case "server-stop":
    case "server-crash":
      return { type, ...time };
    case "checkpoint":
      return { type, nara, atS };
  }
}
