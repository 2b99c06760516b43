/**
 * A schedule is plain data that determines a run: a kind of network, its naras, and timed faults.
 * All times are virtual seconds since the start of the run.
 */
import * as v from "valibot";
import { err, ok, type Result } from "../../nara/base/result.ts";

/** Equal peers; pages in a server's village; and pages and residents among modelled Go naras. */
export const networkKinds = ["peers", "village", "go"] as const;
export type NetworkKind = (typeof networkKinds)[number];

const integer = (min: number, max: number) =>
  v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));
const seconds = integer(0, 7 * 86_400);
const name = v.pipe(v.string(), v.regex(/^[a-z][a-z0-9-]*$/));
const fault = <const Type extends string, Fields extends v.ObjectEntries>(
  type: Type,
  fields: Fields,
) => v.strictObject({ type: v.literal(type), atS: seconds, ...fields });
const temporary = { forS: seconds };
/** Without `forS`, such a fault lasts until the end of the run. */
const mayLast = { forS: v.optional(seconds) };

const faultSchema = v.variant("type", [
  // A nara that stops says chau. One that crashes does not.
  fault("stop", { nara: name, ...mayLast }),
  fault("crash", { nara: name, ...mayLast }),
  fault("sleep", { nara: name, ...temporary }),
  // Loses the messages between these naras and all others, in one direction or both.
  fault("partition", {
    naras: v.array(name),
    direction: v.picklist(["both", "in", "out"]),
    ...temporary,
  }),
  // Without `nara`, these three affect everybody.
  fault("loss", { nara: v.optional(name), percent: integer(1, 100), ...temporary }),
  fault("latency", { nara: v.optional(name), ms: integer(1, 60_000), ...temporary }),
  fault("plaza-outage", { nara: v.optional(name), ...temporary }),
  fault("skew", { nara: name, ms: integer(-86_400_000, 86_400_000), ...mayLast }),
  fault("small-ledger", { nara: name, events: integer(1, 100_000), ...mayLast }),
  fault("server-stop", temporary),
  fault("server-crash", temporary),
  // No fault itself, but a checkpoint that is made during faults must do no harm.
  fault("checkpoint", { nara: name }),
]);

const scheduleSchema = v.strictObject({
  network: v.picklist(networkKinds),
  /** Determines the souls, the jitter, and which messages are lost. */
  seed: integer(0, 2 ** 32 - 1),
  /** The number of the server's residents, which start and stop with it. */
  residents: v.optional(integer(0, 8), 0),
  /** Whether the naras tease, send postcards and stash notes during the faults. */
  isSocial: v.optional(v.boolean()),
  /** Whether some naras run a custom service with stored events. The lab ignores it. */
  hasPoll: v.optional(v.boolean()),
  /** Whether a stranger signs events in names that are not its own. The lab ignores it. */
  hasImpostor: v.optional(v.boolean()),
  naras: v.array(
    v.strictObject({
      name,
      joinS: seconds,
      /** Absent for one of ours with a mesh address. */
      kind: v.optional(v.picklist(["no-mesh", "go"])),
    }),
  ),
  faults: v.array(faultSchema),
});

export type Schedule = Readonly<v.InferOutput<typeof scheduleSchema>>;
export type Fault = Schedule["faults"][number];
export type ScheduledNara = Schedule["naras"][number];

/** Parses a schedule's JSON value. The error names the first problem. */
export function parseSchedule(json: unknown): Result<Schedule> {
  const parsed = v.safeParse(scheduleSchema, json);
  if (!parsed.success) {
    const [issue] = parsed.issues;
    return err(`${v.getDotPath(issue) ?? "the schedule"}: ${issue.message}`);
  }
  const { network, residents, naras, faults } = parsed.output;
  const names = naras.map((nara) => nara.name);
  const repeated = names.find((nara, index) => names.indexOf(nara) < index);
  if (repeated !== undefined) return err(`${repeated} is listed twice`);
  const stranger = faults.flatMap(victimsOf).find((victim) => !names.includes(victim));
  if (stranger !== undefined) return err(`a fault names ${stranger}, which is not in naras`);
  if (
    network === "peers" &&
    (residents > 0 || faults.some(({ type }) => type.startsWith("server-")))
  )
    return err("equal peers have no server");
  if (network === "village" && residents === 0) return err("a village needs residents");
  const allowedKind = { peers: "no-mesh", village: undefined, go: "go" }[network];
  const misfit = naras.find(({ kind }) => kind !== undefined && kind !== allowedKind);
  if (misfit) return err(`the network "${network}" has no naras of the kind "${misfit.kind}"`);
  return ok(parsed.output);
}

/** Returns the naras that a fault names. */
export const victimsOf = (fault: Fault): readonly string[] =>
  "naras" in fault ? fault.naras : "nara" in fault && fault.nara !== undefined ? [fault.nara] : [];

/** Returns when a fault ends, or undefined if it never does. */
export const endOf = (fault: Fault): number | undefined =>
  "forS" in fault && fault.forS !== undefined ? fault.atS + fault.forS : undefined;

/** Returns the time of the last change, at which the calm begins. */
export const lastChangeS = ({ naras, faults }: Schedule): number =>
  Math.max(0, ...naras.map(({ joinS }) => joinS), ...faults.map((f) => endOf(f) ?? f.atS));

/** Describes a schedule in words, one step per line, in order of time. */
export function describeSchedule({ naras, faults }: Schedule): string[] {
  const kinds = { "no-mesh": " (without a mesh address)", go: " (Go)" };
  const joins = [...new Set(naras.map(({ joinS }) => joinS))].map((atS) => {
    const joining = naras.filter(({ joinS }) => joinS === atS);
    const names = joining.map(({ name, kind }) => name + (kind ? kinds[kind] : ""));
    return { atS, text: `${listOf(names)} ${joining.length === 1 ? "joins" : "join"}` };
  });
  const steps = faults.map((fault) => {
    const duration = "forS" in fault && fault.forS !== undefined ? ` for ${fault.forS} s` : "";
    return { atS: fault.atS, text: describeFault(fault) + duration };
  });
  return [...joins, ...steps]
    .sort((a, b) => a.atS - b.atS)
    .map(({ atS, text }) => `at ${atS} s, ${text}`);
}

const listOf = (names: readonly string[]): string => new Intl.ListFormat("en-GB").format(names);

function describeFault(fault: Fault): string {
  const who = listOf(victimsOf(fault)) || "everybody";
  switch (fault.type) {
    case "stop":
      return `${who} says chau and is away`;
    case "crash":
      return `${who} crashes and is down`;
    case "sleep":
      return `${who} sleeps`;
    case "partition":
      return {
        both: `a partition cuts off ${who}`,
        in: `nothing from the others reaches ${who}`,
        out: `nothing from ${who} reaches the others`,
      }[fault.direction];
    case "loss":
      return `${who} loses ${fault.percent} % of all messages`;
    case "latency":
      return `${who} has up to ${fault.ms} ms more latency`;
    case "plaza-outage":
      return `${who} loses the plaza`;
    case "skew":
      return `the clock of ${who} is off by ${fault.ms} ms`;
    case "small-ledger":
      return `the ledger of ${who} holds only ${fault.events} events`;
    case "server-stop":
      return "the server shuts down";
    case "server-crash":
      return "the server crashes and is down";
    case "checkpoint":
      return `${who} proposes a checkpoint`;
  }
}
