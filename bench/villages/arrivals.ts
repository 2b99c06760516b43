/**
 * Measures what arrivals and idle visitors cost a real server, and the bytes that the first of them
 * receives. The naras are those of the library. Two checkouts run side by side, so that both meet the
 * same machine.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { resourcesOf, startBuiltServer } from "../support/built-server.ts";
import { checkWork } from "../support/checks.ts";
import type { BenchOptions } from "../support/options.ts";
import { printMeasurement } from "../support/report.ts";
import { loadLibrary, openByteCounter } from "./library-visitors.ts";

const rows = [
  { key: "arrivalMs", name: "server CPU for an arrival", unit: "ms", maxRatio: 0.5 },
  { key: "kilobytes", name: "bytes to a nara while the others arrive", unit: "KB", maxRatio: 0.4 },
  { key: "idleMs", name: "server CPU for a minute of an idle visitor", unit: "ms", maxRatio: 0.5 },
] as const;

export async function reportArrivals({ isSmall, baseline }: BenchOptions): Promise<void> {
  const checkouts = baseline === undefined ? ["."] : [".", baseline];
  const [ours, theirs] = await Promise.all(checkouts.map((it) => measureArrivals(it, isSmall)));
  for (const { key, name, unit, maxRatio } of rows) {
    const value = ours?.[key] ?? Number.NaN;
    if (theirs === undefined) console.log(`  ${name}: ${Math.round(value)} ${unit}`);
    else printMeasurement({ name, value, unit, baseline: theirs[key], budget: { maxRatio } });
  }
}

async function measureArrivals(checkout: string, isSmall: boolean) {
  const [count, pauseMs] = isSmall ? [3, 50] : [24, 1000];
  await using server = await startBuiltServer([], [], checkout);
  const { createNara } = await loadLibrary(checkout);
  const counter = await openByteCounter(server.port);
  const arrive = async (index: number) => {
    const url = index === 0 ? counter.url : server.url;
    const nara = await createNara({ server: url, nickname: `Visitor ${index}` });
    await nara.start();
    return nara;
  };
  const cpuMs = (): number => 1000 * resourcesOf(server).cpuS;

  const first = await arrive(0);
  await sleep(10 * pauseMs);
  const [startMs, startBytes] = [cpuMs(), counter.bytes()];
  const naras = [first];
  for (let index = 1; index < count; index++) {
    naras.push(await arrive(index));
    await sleep(pauseMs);
  }
  await sleep(20 * pauseMs);
  const [arrivedMs, arrivedBytes] = [cpuMs(), counter.bytes()];
  const named = first.view().neighbours.filter(({ nickname }) => nickname?.startsWith("Visitor"));
  if (!isSmall)
    checkWork({ what: "nicknames that arrived", done: named.length, claimed: count - 1 });
  await sleep(60 * pauseMs);
  const idleMs = (cpuMs() - arrivedMs) / count;
  await Promise.all(naras.map((nara) => nara.stop()));
  counter.close();
  return {
    arrivalMs: (arrivedMs - startMs) / (count - 1),
    kilobytes: (arrivedBytes - startBytes) / 1000,
    idleMs,
  };
}

/** Prints what an idle minute costs in a closed village, as more of its members wake up. */
export async function reportClub(isSmall: boolean): Promise<void> {
  const [sizes, pauseMs] = isSmall ? [[2], 20] : [[12, 30, 100], 1000];
  await using server = await startBuiltServer();
  const { createNara } = await loadLibrary(".");
  const counter = await openByteCounter(server.port);
  const founder = await createNara({ server: server.url });
  await founder.start();
  // Only the page founds villages, so this command and view are not part of the library's types.
  await Reflect.get(founder, "foundVillage")("Club");
  await founder.stop();
  const keeper = await createNara({ server: counter.url, soul: founder.soul, name: founder.name });
  await keeper.start();
  const readCode = (): string | undefined =>
    Reflect.get(keeper.view(), "closedVillage").current?.code;
  while (!readCode()) await sleep(100);
  const naras = [keeper];
  for (const size of sizes) {
    while (naras.length < size) {
      const { url } = await openByteCounter(server.port, naras.length);
      const nara = await createNara({ server: url, village: readCode() });
      await nara.start();
      naras.push(nara);
      await sleep(pauseMs / 2);
    }
    await sleep(15 * pauseMs);
    const [startS, startBytes] = [resourcesOf(server).cpuS, counter.bytes()];
    await sleep(30 * pauseMs);
    const awake = keeper
      .view()
      .neighbours.filter((it) => it.online === "ONLINE" && it.kind !== "resident");
    if (!isSmall) checkWork({ what: "members awake", done: awake.length + 1, claimed: size });
    const [cpuS, kilobytes] = [
      resourcesOf(server).cpuS - startS,
      (counter.bytes() - startBytes) / 1000,
    ];
    console.log(
      `  a minute with ${size} members awake: ${(2 * cpuS).toFixed(1)} s of server CPU, ${Math.round(2 * kilobytes)} KB to each`,
    );
  }
  await Promise.all(naras.map((nara) => nara.stop()));
  counter.close();
}
