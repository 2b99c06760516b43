/**
 * Runs a schedule. Faults overlap, so a process is not told what to do by each fault. Instead, a
 * reconciliation loop brings it into the state that all active faults together demand.
 */

import {
  endOf,
  type Fault,
  lastChangeS,
  type Schedule,
  victimsOf,
} from "../../../src/lab/faults/schedule.ts";
import type { Cancel } from "../../../src/nara/base/ports.ts";
import { errorMessage } from "../../../src/nara/base/result.ts";
import type { Finding } from "../judge.ts";
import type { RuleCounts } from "../rules.ts";
import { createAmongGo } from "./among-go.ts";
import { scheduleImpostor } from "./impostor.ts";
import { castVote } from "./poll.ts";
import { socialise } from "./socialise.ts";
import { createPeers, type Member, type Process, type Testbed } from "./testbed.ts";
import { createVillage } from "./village.ts";

export interface ScheduleResult {
  /** Empty if the run has passed. */
  readonly findings: readonly Finding[];
  readonly counts: RuleCounts;
  /** The virtual duration of the run, in seconds. */
  readonly simulatedS: number;
  readonly traceHash: string;
}

/** For each nara. */
const votesPerMinute = 0.2;

const testbeds = { peers: createPeers, village: createVillage, go: createAmongGo };

/** @param inspect called at the end of the run, to look into the naras */
export async function runSchedule(
  schedule: Schedule,
  inspect?: (testbed: Testbed) => void,
): Promise<ScheduleResult> {
  const testbed = testbeds[schedule.network](schedule);
  const { world } = testbed;
  const random = world.random.fork("socialising");
  const votes = world.random.fork("voting");
  const onThrow = (error: unknown) => world.judge.report("error", `thrown: ${errorMessage(error)}`);
  process.on("unhandledRejection", onThrow);
  try {
    scheduleFaults(schedule, testbed);
    if (schedule.hasImpostor) scheduleImpostor(testbed, lastChangeS(schedule));
    for (let atS = 0; atS <= lastChangeS(schedule); atS += 60) {
      testbed.act?.();
      if (schedule.isSocial) socialise(world, random);
      for (const nara of schedule.hasPoll ? world.naras : [])
        if (nara.state() === "up" && votes.fraction() < votesPerMinute)
          castVote(nara.instance(), votes, world.judge);
      await world.pass({ seconds: Math.min(60, lastChangeS(schedule) - atS) });
    }
    await testbed.check();
    inspect?.(testbed);
  } catch (error) {
    onThrow(error);
  } finally {
    process.off("unhandledRejection", onThrow);
  }
  const { findings } = world.judge.verdict();
  return {
    findings,
    counts: world.judge.counts,
    simulatedS: world.clock.monotonicMs() / 1000,
    traceHash: world.trace.hash(),
  };
}

function scheduleFaults({ naras, faults }: Schedule, testbed: Testbed): void {
  const { world, members, server } = testbed;
  const at = (timeS: number, task: () => void) => world.clock.after(timeS * 1000, task);
  const active = new Set<Fault>();
  const joined = new Set<string>();
  const leaving = new Set<Process>();

  const find = <Type extends Fault["type"]>(type: Type, name?: string) =>
    [...active].findLast(
      (fault): fault is Extract<Fault, { type: Type }> =>
        fault.type === type && (name === undefined || victimsOf(fault).includes(name)),
    );

  const reconcileProcess = (process: Process, wanted: "up" | "stopped" | "crashed"): void => {
    if (leaving.has(process) || (process.state() === "down") === (wanted !== "up")) return;
    if (wanted === "up") process.start();
    // A suspended nara cannot say chau.
    else if (wanted === "crashed" || process.state() === "frozen") process.crash();
    else {
      leaving.add(process);
      void process.leave().then(() => {
        leaving.delete(process);
        reconcile();
      });
    }
  };

  const reconcileNara = (name: string, member: Member): void => {
    member.skew?.(find("skew", name)?.ms ?? 0);
    reconcileProcess(
      member,
      find("crash", name) ? "crashed" : find("stop", name) ? "stopped" : "up",
    );
    if (member.state() === "down" || leaving.has(member)) return;
    member.limitLedger?.(find("small-ledger", name)?.events);
    if (find("sleep", name) && member.state() === "up") member.freeze?.();
    if (!find("sleep", name) && member.state() === "frozen") member.thaw?.();
  };

  const reconcile = (): void => {
    if (server)
      reconcileProcess(
        server,
        find("server-crash") ? "crashed" : find("server-stop") ? "stopped" : "up",
      );
    for (const [name, member] of members) if (joined.has(name)) reconcileNara(name, member);
  };

  reconcile();
  for (const { name, joinS } of naras)
    at(joinS, () => {
      joined.add(name);
      reconcile();
    });
  for (const fault of faults) {
    let undo: Cancel | undefined;
    at(fault.atS, () => {
      active.add(fault);
      undo = applyOnce(fault, testbed);
      reconcile();
    });
    const endS = endOf(fault);
    if (endS === undefined) continue;
    at(endS, () => {
      active.delete(fault);
      undo?.();
      reconcile();
    });
  }
}

/** Applies the faults that need no reconciliation, and returns the function that ends them. */
function applyOnce(fault: Fault, { world, members, blockPlaza }: Testbed): Cancel | undefined {
  const victims = victimsOf(fault);
  const involvesVictim = (from: string, to: string): boolean =>
    victims.length === 0 || victims.includes(from) || victims.includes(to);
  switch (fault.type) {
    case "partition":
      return world.conditions.impair({
        loss: 1,
        affects: (from, to) =>
          victims.includes(from) !== victims.includes(to) &&
          fault.direction !== (victims.includes(from) ? "in" : "out"),
      });
    case "loss":
      world.truth.recordLoss(fault.nara, fault.forS * 1000);
      return world.conditions.impair({ loss: fault.percent / 100, affects: involvesVictim });
    case "latency":
      return world.conditions.impair({ delayMs: fault.ms, affects: involvesVictim });
    case "plaza-outage":
      return blockPlaza(fault.nara);
    case "checkpoint": {
      const member = members.get(fault.nara);
      if (member?.state() === "up") member.proposeCheckpoint();
      return undefined;
    }
    default:
      return undefined;
  }
}
