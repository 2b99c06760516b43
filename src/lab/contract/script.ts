/**
 * A script determines a run completely: it is a seed and a list of timed actions. All times in the
 * lab are virtual milliseconds since the start of the run.
 */
import * as v from "valibot";

/** The names of the naras, in the order in which they join. None is the name of a server's resident. */
export const cast = [
  "mochi",
  "pax",
  "noa",
  "lola",
  "finn",
  "beto",
  "zeno",
  "igor",
  "kiki",
  "nilo",
  "tova",
  "remy",
  "suki",
  "wren",
  "alba",
  "cleo",
  "dodo",
  "elio",
  "gus",
  "hana",
  "juno",
  "mika",
  "otto",
  "yuki",
] as const;

export type CastName = (typeof cast)[number];

export const castNamed = (name: string | undefined) => cast.find((known) => known === name);

export const experimentIds = [
  "rumour",
  "partition",
  "crash",
  "opinions",
  "memory",
  "forgery",
] as const;

export type ExperimentId = (typeof experimentIds)[number];

/** These limits bound the memory of a run, and the work that a link can demand. */
export const labLimits = {
  minNaras: 3,
  maxNaras: cast.length,
  maxActions: 200,
  maxDurationMs: 2 * 3_600_000,
  maxLatencyMs: 5000,
  minLedgerEvents: 20,
  maxLedgerEvents: 3000,
  maxTextLength: 80,
};

/** The mean one-way latency if no action changes it. */
export const usualLatencyMs = 60;

const integer = (min: number, max: number) =>
  v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));
const nara = v.picklist(cast);
const text = v.pipe(v.string(), v.nonEmpty(), v.maxLength(labLimits.maxTextLength));
const action = <const Type extends string, Fields extends v.ObjectEntries>(
  type: Type,
  fields: Fields,
) => v.strictObject({ type: v.literal(type), ...fields });

export const runTime = integer(0, labLimits.maxDurationMs);

export const labAction = v.variant("type", [
  action("add", {}),
  // A nara that stops says chau. One that crashes does not.
  action("stop", { nara }),
  action("crash", { nara }),
  action("restart", { nara }),
  // Cuts these naras off from all others.
  action("partition", { naras: v.pipe(v.array(nara), v.nonEmpty(), v.maxLength(cast.length)) }),
  action("heal", {}),
  // Applies random faults for a while, and then repairs them.
  action("chaos", {}),
  action("plaza", { isOn: v.boolean() }),
  action("loss", { percent: integer(0, 100) }),
  // The mean one-way latency.
  action("latency", { ms: integer(0, labLimits.maxLatencyMs) }),
  action("resize", {
    nara,
    maxEvents: integer(labLimits.minLedgerEvents, labLimits.maxLedgerEvents),
  }),
  action("tease", { nara, target: nara }),
  action("postcard", { nara }),
  action("note", { nara, text }),
  action("checkpoint", { nara }),
  // `nara` signs an event in the name of `target`.
  action("forge", { nara, target: nara }),
  // `nara` signs a false report about `target` in its own name.
  action("lie", { nara, target: nara }),
  // Presses the button of the experiment's current step.
  action("nextStep", {}),
]);

export type LabAction = Readonly<v.InferOutput<typeof labAction>>;

/** The actions that make an event, which then replaces the one that the user has been following. */
export const eventActions: readonly LabAction["type"][] = [
  "tease",
  "postcard",
  "checkpoint",
  "forge",
  "lie",
];

export const labScript = v.strictObject({
  seed: integer(0, 2 ** 32 - 1),
  /** The number of naras at the start. */
  naraCount: integer(labLimits.minNaras, labLimits.maxNaras),
  /** Without a scenario, the naras start at once, with the largest ledgers, and are left alone. */
  scenario: v.optional(v.picklist([...experimentIds, "freePlay"])),
  /** Oldest first. An action runs after everything else that is due at its time. */
  actions: v.pipe(
    v.array(v.strictObject({ atMs: runTime, action: labAction })),
    v.maxLength(labLimits.maxActions),
  ),
});

export type LabScript = Readonly<v.InferOutput<typeof labScript>>;
