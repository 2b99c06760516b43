/**
 * Ages a village. Its persisted residents welcome and entertain visitors as on a server. Regulars
 * visit on their phones, tease somebody who is awake or asleep, and sometimes wave, answer what was
 * left for them, or send a postcard. Twice, the server runs with a wrong clock. At the end, the server
 * and the phones restart, and everybody must recover the teases of the last visits. Each regular must
 * also hold what was left for it in the last week, and both it and the residents the events with which
 * it has earned clout, except the traces that a village forgets.
 *
 * The pages run only the protocol, and there is no attacker. On a server, a saved village goes on
 * ageing in real time, and forgets its regulars after a week.
 */

import { mkdirSync } from "node:fs";
import { nsOfMs, secondsOf } from "../../../src/nara/base/nanoseconds.ts";
import { shuffled } from "../../../src/nara/base/random.ts";
import type { Result } from "../../../src/nara/base/result.ts";
import { factsOf } from "../../../src/nara/events/event-facts.ts";
import {
  newestFirst,
  type SyncEvent,
  type SyncEventOf,
} from "../../../src/nara/events/sync-event.ts";
import { nameFromSeed } from "../../../src/nara/identity/names.ts";
import { defaultPreferences } from "../../../src/nara/identity/preferences.ts";
import { createNara } from "../../../src/nara/nara.ts";
import type { Delivery, TeaseDelivery } from "../../../src/nara/services/gossip/direct-delivery.ts";
import { historyService } from "../../../src/nara/services/history/history.ts";
import { storesSocial } from "../../../src/nara/trust/personality-filter.ts";
import type { SimulatedNara } from "../../../src/simulation/simulated-nara.ts";
import { browserHost } from "../../support/lively-village.ts";
import { realCrypto } from "../../support/network.ts";
import { createServer } from "../fuzz/server.ts";
import { universalReason } from "../fuzz/socialise.ts";
import { linkQuality } from "../fuzz/testbed.ts";
import type { Finding } from "../judge.ts";
import type { AgeingOptions } from "../options.ts";
import { describeCounts, type RuleCounts } from "../rules.ts";
import { createWorld } from "../world.ts";
import { saveVillage } from "./village-folder.ts";

export interface AgeingResult {
  /** Empty if the run has passed. */
  readonly findings: readonly Finding[];
  readonly counts: RuleCounts;
  /** The number of events that the residents' full ledgers have evicted. */
  readonly evictions: number;
  /** The highest clout that any resident gives a resident, and a regular. */
  readonly highestClout: { readonly resident: number; readonly regular: number };
}

const visitMs = { least: 40_000, most: 300_000 };
const chances = { postcard: 1 / 2, answer: 1 / 2, wave: 1 / 4 };
/** The app fetches a nara's own events once the howdys have arrived. */
const fetchOwnAfterMs = 8000;
const hourMs = 3_600_000;
const dayMs = 24 * hourMs;
/** The final restart and the judge's checks take less than this. */
const checksMs = hourMs;

/** Runs the schedule, and prints each day's CPU time, the village's state, and the findings. */
export async function runAgeing(
  options: AgeingOptions,
  print = console.log,
): Promise<AgeingResult> {
  const { seed, days, maxEvents, dataDir, roundMinutes = 720, rememberedHours = 7 * 24 } = options;
  const roundMs = roundMinutes * 60_000;
  const rounds = Math.ceil((days * dayMs) / roundMs);
  // An unwritable folder must not lose a whole run.
  if (dataDir) mkdirSync(dataDir, { recursive: true, mode: 0o700 });
  const world = createWorld({
    seed,
    linkQuality,
    mallory: false,
    maxEvents,
    ...(dataDir && {
      crypto: realCrypto,
      startNs: nsOfMs(Date.now() - rounds * roundMs - checksMs),
    }),
  });
  const { clock, judge } = world;
  const residentCount = options.residents ?? 7;
  const server = createServer(world, { residentCount, plaza: "own", entertains: true });
  const { residents } = server;
  const random = world.random.fork("visits");
  const addPhone = (nickname: string) =>
    server.addPage(nameFromSeed(random.bytes(32)), (deps) =>
      createNara({ ...deps, host: browserHost, preferences: { ...defaultPreferences, nickname } }),
    );
  const regulars = Array.from({ length: options.regulars }, (_, index) =>
    addPhone(nicknames[index] ?? ""),
  );
  const recentTeases: TeaseDelivery[] = [];

  /** The events with which regulars have earned clout, and which have reached a resident. */
  const earned = new Map<string, SyncEventOf<"social">>();
  let evictions = 0;
  const startServer = (): void => {
    server.start();
    for (const { ledger } of residents.map(({ instance }) => instance().runtime)) {
      ledger.onAdd(({ event }) => {
        const isEarned = regulars.some(({ name }) => name === earnerOf(event));
        if (isEarned && event.kind === "social") earned.set(event.id, event);
      });
      ledger.onRemove(({ reason }) => reason === "capacity" && evictions++);
    }
  };

  /** The waves and teases that a resident or a peer has confirmed for a sleeper. */
  const left: { readonly id: string; readonly target: string; readonly atNs: bigint }[] = [];
  const noteLeft = (target: string, sent: Result<Delivery & { readonly id: string }, unknown>) => {
    if (sent.ok && sent.value.route === "neighbour" && sent.value.isStored)
      left.push({ id: sent.value.id, target, atNs: clock.nowNs() });
  };
  /** When each regular last looked at what was left for it. */
  const lookedAtNs = new Map<string, bigint>();

  /** Answers the latest wave or tease that another regular has left, in kind. */
  const answer = async ({ name, instance }: SimulatedNara): Promise<void> => {
    const { runtime, tease, wave } = instance();
    const sinceNs = lookedAtNs.get(name) ?? 0n;
    lookedAtNs.set(name, clock.nowNs());
    const events = [...runtime.ledger.targeting("social", name), ...runtime.ignoredEvents.all()];
    const latest = newestFirst(events.filter(({ tsNs }) => tsNs > sinceNs))
      .map(factsOf)
      .filter(({ actor }) => actor !== name && regulars.some((regular) => regular.name === actor))
      .find(({ type }) => type === "tease" || type === "wave");
    if (latest === undefined || random.fraction() >= chances.answer) return;
    noteLeft(latest.actor, await (latest.type === "tease" ? tease : wave)(latest.actor));
  };

  const act = async (phone: SimulatedNara, isLast: boolean): Promise<void> => {
    const nara = phone.instance();
    const [teased, waved] = shuffled(nara.neighbours(), random);
    if (random.fraction() < chances.postcard) void nara.sendPostcard("Greetings from the hill");
    const sent = teased && (await nara.tease(teased.name, isLast ? universalReason : undefined));
    if (sent?.ok) {
      judge.checkOwnTease(nara, sent.value);
      noteLeft(sent.value.target, sent);
      if (isLast) recentTeases.push(sent.value);
    }
    if (waved && random.fraction() < chances.wave)
      noteLeft(waved.name, await nara.wave(waved.name));
    if (phone.state() === "up") await answer(phone);
  };

  /** A visit ends when the page is closed, the browser is killed, or the phone falls asleep. */
  const visit = (phone: SimulatedNara, isLast: boolean): void => {
    if (phone.state() === "frozen") phone.thaw();
    else {
      phone.start();
      clock.after(fetchOwnAfterMs, () => fetchOwnEvents(phone));
    }
    const forMs = visitMs.least + random.fraction() * (visitMs.most - visitMs.least);
    clock.after(forMs / 2, () => act(phone, isLast));
    clock.after(forMs, () => {
      judge.checkBookkeeping(phone);
      const endings = [phone.leave, phone.crash, phone.freeze];
      void endings[Math.floor(random.fraction() * endings.length)]?.();
    });
  };

  const restartServer = async (clockErrorMs: number): Promise<void> => {
    await Promise.all([server.leave(), world.pass({ seconds: 5 })]);
    server.skew(clockErrorMs);
    startServer();
    await world.pass({ seconds: 25 });
  };

  /** Unlike in promise 11, capacity is no excuse here. */
  const checkRecovered = (teases: readonly TeaseDelivery[]): void => {
    if (teases.length === 0) judge.report("tease-spread", "no recent tease has reached a resident");
    for (const { id, actor, target } of teases) {
      for (const { name, instance } of world.naras) {
        judge.count("tease-spread");
        if (!instance().runtime.ledger.has(id))
          judge.report("tease-spread", `${name} lacks a recent tease from ${actor} to ${target}`);
      }
    }
  };

  const checkOwnEvents = (): void => {
    const sinceNs = clock.nowNs() - nsOfMs(rememberedHours * hourMs);
    const due = [...earned.values()].filter(
      (event) => event.tsNs > sinceNs && !judge.mayHaveForgotten(event.emitter, event),
    );
    const lost = due.filter((event) => {
      const { type, reason } = event.payload;
      const lacking = [world.naraNamed(earnerOf(event) ?? ""), ...residents].find(
        ({ identity, instance }) =>
          storesSocial(identity.personality, type, reason) &&
          !instance().runtime.ledger.has(event.id),
      );
      const rule = type === "tease" ? "tease-spread" : "postcard-spread";
      judge.count(rule);
      if (lacking) judge.report(rule, `${lacking.name} lacks a "${reason}" of ${earnerOf(event)}`);
      return lacking !== undefined;
    });
    print(`Of the regulars' ${due.length} own events, ${lost.length} are lost`);

    const gestures = left.filter(({ atNs }) => atNs > sinceNs);
    const missing = gestures.filter(({ id, target }) => {
      const { ledger, ignoredEvents } = world.naraNamed(target).instance().runtime;
      judge.count("tease-spread");
      return !ledger.has(id) && ignoredEvents.get(id) === undefined;
    });
    for (const { target } of missing)
      judge.report("tease-spread", `${target} lacks a wave or tease that was left for it`);
    print(
      `Of the ${gestures.length} waves and teases left for sleepers, ${missing.length} are lost`,
    );
  };

  let day = { number: 1, fromMs: 0, cpu: process.cpuUsage() };
  const printDay = (): void => {
    const { user, system } = process.cpuUsage(day.cpu);
    const cpuS = (user + system) / 1e6 / ((clock.monotonicMs() - day.fromMs) / hourMs);
    const sizes = residents.map(({ instance }) => instance().runtime.ledger.count());
    print(
      `  day ${day.number}: ${cpuS.toFixed(2)} s of CPU time per hour, and the residents hold ${sizes.join(", ")} events`,
    );
    day = { number: day.number + 1, fromMs: clock.monotonicMs(), cpu: process.cpuUsage() };
  };

  print(
    `Ageing a ${options.village} village with --days ${days} --seed ${seed}: ${rounds} visits by each regular`,
  );
  const clockErrorsMs = new Map([
    [Math.floor(rounds / 3), 2 * hourMs],
    [Math.floor((2 * rounds) / 3), -2 * hourMs],
  ]);
  startServer();
  const nightOwls = options.village === "busy" ? [addPhone("Night Owl")] : [];
  for (const phone of nightOwls) phone.start();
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
    residents.forEach(judge.checkBookkeeping);
    if (round === rounds || round * roundMs >= day.number * dayMs) printDay();
  }

  const nowS = secondsOf(clock.nowNs());
  const highestClout = {
    resident: printClout("residents", residents, residents, nowS, print),
    regular: printClout("regulars", regulars, residents, nowS, print),
  };
  print(describeFullestLedger(residents));
  print(`The residents have evicted ${evictions} events`);

  // A tease that has reached no resident loses all its holders now.
  const surviving = recentTeases.filter(({ id }) => earned.has(id));
  for (const phone of regulars) phone.crash();
  await Promise.all([server.leave(), world.pass({ seconds: 5 })]);
  if (dataDir) print(await saveVillage(dataDir, server, [...regulars, ...nightOwls]));
  startServer();
  await world.pass({ seconds: 25 });
  for (const phone of regulars) phone.start();
  await world.pass({ seconds: 20 });
  regulars.forEach(fetchOwnEvents);
  await world.pass({ seconds: 10 });
  checkRecovered(surviving);
  checkOwnEvents();
  await judge.checkConvergence();

  const { findings } = judge.verdict();
  print(describeCounts([judge.counts]));
  for (const { rule, text } of findings) print(`✗ ${rule}: ${text}`);
  print(findings.length === 0 ? "Passed" : "FAILED");
  return { findings, counts: judge.counts, evictions, highestClout };
}

/** The other regulars have none. */
const nicknames = ["Ana", "Ben", "Maya", "Wolfgang Amadeus", "Noor", "Kenji", "Zoë", "Tom"];

const fetchOwnEvents = ({ instance }: SimulatedNara): void =>
  void instance().runtime.apiOf(historyService).fetchOwnClout();

/** Returns the author of a tease or of a postcard. */
function earnerOf({ kind, payload }: SyncEvent): string | undefined {
  if (kind !== "social") return undefined;
  if (payload.type === "tease") return payload.actor;
  return payload.reason.startsWith("journey-") ? payload.target : undefined;
}

/** Prints the range of the highest clout that a giver gives each subject, and returns the maximum. */
function printClout(
  label: string,
  subjects: readonly SimulatedNara[],
  givers: readonly SimulatedNara[],
  nowS: number,
  print: (line: string) => void,
): number {
  const scores = givers.map(({ instance }) => instance().runtime.projections.clout.scores(nowS));
  const points = subjects.map(({ name }) => Math.max(...scores.map((all) => all.get(name) ?? 0)));
  const [least, most] = [Math.min(...points), Math.max(...points)];
  print(
    `The ${label} have ${least.toFixed(1)} to ${most.toFixed(1)} clout with their biggest fans`,
  );
  return most;
}

function describeFullestLedger(naras: readonly SimulatedNara[]): string {
  const [events = []] = naras
    .map(({ instance }) => instance().runtime.ledger.events())
    .sort((a, b) => b.length - a.length);
  const counts = new Map<string, number>();
  for (const facts of events.map(factsOf)) {
    const type = facts.type === "tease" && facts.isOwnIdea ? "automatic tease" : facts.type;
    counts.set(type, (counts.get(type) ?? 0) + 1);
  }
  const types = [...counts].sort(([, a], [, b]) => b - a).map(([type, n]) => `${type} ${n}`);
  return `The fullest ledger holds ${events.length} events: ${types.join(", ")}`;
}
