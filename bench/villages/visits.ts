/** Measures a real server's heap while the same naras, those of the library, visit again and again. */

import { startBuiltServer } from "../support/built-server.ts";
import type { BenchOptions } from "../support/options.ts";
import { formatValue, printMeasurement } from "../support/report.ts";
import { waitUntil } from "../support/wait-until.ts";
import { loadLibrary, openByteCounter } from "./library-visitors.ts";

/** Makes the server print its heap after a garbage collection, on a signal. */
const heapProbe = `process.on("SIGUSR2", () => {
  gc();
  console.log("heap", process.memoryUsage().heapUsed);
});`;

export async function reportVisits({ isSmall, baseline }: BenchOptions): Promise<void> {
  for (const checkout of baseline === undefined ? ["."] : [".", baseline])
    await measureVisits(checkout, isSmall);
}

async function measureVisits(checkout: string, isSmall: boolean): Promise<void> {
  const [naraCount, visitsPerStep, steps] = isSmall ? [2, 2, 2] : [20, 1000, 10];
  const probe = [
    "--expose-gc",
    "--import",
    `data:text/javascript,${encodeURIComponent(heapProbe)}`,
  ];
  await using server = await startBuiltServer([], probe, checkout);
  const { createNara } = await loadLibrary(checkout);
  const regulars = await Promise.all(
    Array.from({ length: naraCount }, async (_, household) => {
      const { url } = await openByteCounter(server.port, household);
      const { soul, name } = await createNara({ server: url });
      return { server: url, soul, name };
    }),
  );
  const readHeaps = (): number[] =>
    [...server.output().matchAll(/^heap (\d+)$/gm)].map(([, bytes]) => Number(bytes) / 1000);

  for (let step = 1; step <= steps; step++) {
    await Promise.all(
      regulars.map(async (regular) => {
        for (let visit = 0; visit < visitsPerStep / naraCount; visit++) {
          const nara = await createNara(regular);
          await nara.start();
          await waitUntil("a neighbour is online", () =>
            nara.view().neighbours.some(({ online }) => online === "ONLINE"),
          );
          await nara.stop();
        }
      }),
    );
    process.kill(server.pid ?? Number.NaN, "SIGUSR2");
    await waitUntil("the server has printed its heap", () => readHeaps().length === step);
    console.log(
      `  after ${step * visitsPerStep} visits: ${formatValue(readHeaps().at(-1) ?? Number.NaN)} KB`,
    );
  }
  const heaps = readHeaps();
  printMeasurement({
    name: `the heap of ${checkout} after all visits, compared with half of them`,
    value: heaps.at(-1) ?? Number.NaN,
    unit: "KB",
    baseline: heaps[steps / 2 - 1] ?? Number.NaN,
    budget: { maxRatio: 1.1 },
  });
}
