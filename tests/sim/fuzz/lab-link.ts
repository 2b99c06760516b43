/** Converts a schedule to a link that shows the same faults in the lab. */

import { computeBuildId } from "../../../scripts/loading-plugins.ts";
import { cast, castNamed, type LabScript, labLimits } from "../../../src/lab/contract/script.ts";
import { actionsOf } from "../../../src/lab/faults/fault-actions.ts";
import { endOf, type Fault, lastChangeS, type Schedule } from "../../../src/lab/faults/schedule.ts";
import { encodeLink } from "../../../src/lab/link.ts";
import { createRecording } from "../../../src/lab/recording.ts";
import { createRun } from "../../../src/lab/run/run.ts";

/**
 * Returns the link, or undefined if the lab lacks one of the faults. The lab draws other random
 * numbers, so a failure that depends on chance may not recur there.
 */
export async function labLinkOf(schedule: Schedule): Promise<string | undefined> {
  const script = toLabScript(schedule);
  if (script === undefined) return undefined;
  const endMs = lastChangeS(schedule) * 1000;
  const recording = await createRecording(script, createRun);
  while (!recording.hasReached(endMs) && !recording.state().verdict) await recording.proceed(endMs);
  if (recording.state().verdict) return undefined;
  const link = { ...recording.moment(), build: computeBuildId(), focus: {} };
  return `http://127.0.0.1:8080/lab#${await encodeLink(link)}`;
}

function toLabScript(schedule: Schedule): LabScript | undefined {
  const { network, seed, faults } = schedule;
  // The lab's naras join in the order of its cast.
  const naras = schedule.naras.toSorted((a, b) => a.joinS - b.joinS);
  const roleOf = (name: string) => castNamed(cast[naras.findIndex((nara) => nara.name === name)]);
  const naraCount = naras.filter(({ joinS }) => joinS === 0).length;
  const fits =
    network === "peers" &&
    naraCount >= labLimits.minNaras &&
    naras.length <= labLimits.maxNaras &&
    naras.every(({ kind }) => kind === undefined) &&
    lastChangeS(schedule) * 1000 <= labLimits.maxDurationMs &&
    !faults.some((a) => faults.some((b) => a !== b && a.type === b.type && overlap(a, b)));
  if (!fits) return undefined;

  const actions = naras.slice(naraCount).map(({ joinS }): LabScript["actions"][number] => ({
    atMs: joinS * 1000,
    action: { type: "add" },
  }));
  for (const fault of faults) {
    const [begin, end] = actionsOf(fault, roleOf) ?? [];
    if (begin === undefined) return undefined;
    const endS = endOf(fault);
    actions.push({ atMs: fault.atS * 1000, action: begin });
    if (end && endS !== undefined) actions.push({ atMs: endS * 1000, action: end });
  }
  return { seed, naraCount, actions: actions.sort((a, b) => a.atMs - b.atMs) };
}

/** The lab has one setting for each kind of fault, so it cannot overlay two. */
const overlap = (a: Fault, b: Fault): boolean =>
  a.type !== "stop" &&
  a.type !== "crash" &&
  a.atS < (endOf(b) ?? Infinity) &&
  b.atS < (endOf(a) ?? Infinity);
