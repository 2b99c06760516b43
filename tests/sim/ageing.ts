/**
 * Ages a village: three persisted residents with small ledgers, and five regulars whose phones
 * visit briefly and tease. Twice, the server runs with a wrong clock. At the end, the server and
 * the phones restart, and all must recover the teases of the last visits. Earlier ones may be
 * gone, because the newcomers' quota leaves each regular about 14 social events in a full ledger.
 *
 * The pages run only the protocol, with simulated signatures and without an attacker.
 */

import { teaseCooldownS } from "../../src/nara/base/limits.ts";
import { minMemoryEvents } from "../../src/nara/identity/host.ts";
import type { TeaseDelivery } from "../../src/nara/services/gossip/direct.ts";
import { storesSocial } from "../../src/nara/trust/personality-filter.ts";
import type { SimulatedNara } from "../../src/simulation/simulated-nara.ts";
import { createServer } from "./fuzz/server.ts";
import { teaseSomebody, universalReason } from "./fuzz/socialise.ts";
import { linkQuality } from "./fuzz/testbed.ts";
import type { Finding } from "./judge.ts";
import { describeCounts, type RuleCounts } from "./rules.ts";
import { createWorld } from "./world.ts";

export interface AgeingOptions {
  readonly seed: number | string;
  readonly days: number;
  /** Each regular visits once in this many minutes, at least 5. Default: 60. */
  readonly roundMinutes?: number;
  /** Whether the residents tease each other as often as they may, to fill their ledgers sooner. */
  readonly hasChattyResidents?: boolean;
}

export interface AgeingResult {
  /** Empty if the run has passed. */
  readonly findings: readonly Finding[];
  readonly counts: RuleCounts;
}

const regularNames = ["mochi", "pim", "oda", "lumi", "fen"];
const visitMs = { least: 40_000, most: 150_000 };
const hourMs = 3_600_000;
const dayMs = 24 * hourMs;

/** Runs the schedule, and prints each day's CPU time, the rules that applied, and the findings. */
export async function runAgeing(
  options: AgeingOptions,
  print = console.log,
): Promise<AgeingResult> {
  const { seed, days, roundMinutes = 60, hasChattyResidents = false } = options;
  const world = createWorld({ seed, linkQuality, mallory: false, maxEvents: minMemoryEvents });
  const { clock, judge } = world;
  const server = createServer(world, { residentCount: 3, plaza: "own" });
  const regulars = regularNames.map((name) => server.addPage(name));
  const random = world.random.fork("visits");
  const roundMs = roundMinutes * 60_000;
  const rounds = Math.ceil((days * dayMs) / roundMs);
  const recentTeases: TeaseDelivery[] = [];

  /** A visit ends when the page is closed, the browser is killed, or the phone falls asleep. */
  const visit = (phone: SimulatedNara, isLast: boolean): void => {
    if (phone.state() === "frozen") phone.thaw();
    else phone.start();
    const forMs = visitMs.least + random.fraction() * (visitMs.most - visitMs.least);
    clock.after(forMs / 2, async () => {
      const tease = await teaseSomebody(world, phone, random, isLast ? universalReason : undefined);
      if (tease && isLast) recentTeases.push(tease);
    });
    clock.after(forMs, () => {
      judge.checkBookkeeping(phone);
      const endings = [phone.leave, phone.crash, phone.freeze];
      void endings[Math.floor(random.fraction() * endings.length)]?.();
    });
  };

  const chat = (): void => {
    clock.after((teaseCooldownS + 5) * 1000, chat);
    for (const resident of server.residents.filter((nara) => nara.state() === "up"))
      for (const { name } of server.residents) void resident.instance().tease(name, "comeback");
  };

  const restartServer = async (clockErrorMs: number): Promise<void> => {
    await Promise.all([server.leave(), world.pass({ seconds: 5 })]);
    server.skew(clockErrorMs);
    server.start();
    await world.pass({ seconds: 25 });
  };

  /** Unlike in promise 11, capacity is no excuse here. */
  const checkRecovered = (teases: readonly TeaseDelivery[]): void => {
    if (teases.length === 0) judge.report("tease-spread", "no recent tease has reached a resident");
    for (const { id, actor, target, reason } of teases) {
      for (const { name, identity, instance } of world.naras) {
        // A nara replaces a reason that would be unfair to the target.
        if (!storesSocial(identity.personality, "tease", reason)) continue;
        judge.count("tease-spread");
        if (!instance().runtime.ledger.has(id))
          judge.report("tease-spread", `${name} lacks a recent tease from ${actor} to ${target}`);
      }
    }
  };

  let day = { number: 1, fromMs: 0, cpu: process.cpuUsage() };
  const printDay = (): void => {
    const { user, system } = process.cpuUsage(day.cpu);
    const cpuS = (user + system) / 1e6 / ((clock.monotonicMs() - day.fromMs) / hourMs);
    const sizes = server.residents.map(({ instance }) => instance().runtime.ledger.count());
    print(
      `  day ${day.number}: ${cpuS.toFixed(2)} s of CPU time per hour, and the residents hold ${sizes.join(", ")} events`,
    );
    day = { number: day.number + 1, fromMs: clock.monotonicMs(), cpu: process.cpuUsage() };
  };

  print(`Ageing with --days ${days} --seed ${seed}: ${rounds} visits by each regular`);
  const clockErrorsMs = new Map([
    [Math.floor(rounds / 3), 2 * hourMs],
    [Math.floor((2 * rounds) / 3), -2 * hourMs],
  ]);
  server.start();
  if (hasChattyResidents) chat();
  for (let round = 1; round <= rounds; round++) {
    const clockErrorMs = clockErrorsMs.get(round);
    if (clockErrorMs !== undefined) {
      await restartServer(clockErrorMs);
      await restartServer(0);
    }
    const leftMs = round * roundMs - clock.monotonicMs();
    for (const phone of regulars)
      clock.after(random.fraction() * (leftMs - visitMs.most - 5000), () =>
        visit(phone, round === rounds),
      );
    await world.pass({ ms: leftMs });
    server.residents.forEach(judge.checkBookkeeping);
    if (round === rounds || round * roundMs >= day.number * dayMs) printDay();
  }

  // A tease that has reached no resident loses all its holders now.
  const surviving = recentTeases.filter(({ id }) =>
    server.residents.some(({ instance }) => judge.hasReceived(instance(), id)),
  );
  for (const phone of regulars) phone.crash();
  await restartServer(0);
  for (const phone of regulars) phone.start();
  await world.pass({ seconds: 20 });
  checkRecovered(surviving);
  await judge.checkConvergence();

  const { findings } = judge.verdict();
  print(describeCounts([judge.counts]));
  for (const { rule, text } of findings) print(`✗ ${rule}: ${text}`);
  print(findings.length === 0 ? "Passed" : "FAILED");
  return { findings, counts: judge.counts };
}
