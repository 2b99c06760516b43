import { expect, test } from "vitest";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createMemoryStore } from "../store/memory-store.ts";
import { house } from "../store/name-row.ts";
import { schedulePruning } from "../store/name-rows.ts";
import { createStoredNames } from "../store/stored-names.ts";
import { openSignerNames } from "./signer-names.ts";

const [erin, madeUp] = [
  { name: "erin", publicKey: "erin's key" },
  { name: "made-up", publicKey: "another key" },
];

/** Erin owns her name, and has signed an event that the village stores. */
async function start(village: number) {
  const clock = createVirtualClock();
  const names = createStoredNames({ store: createMemoryStore(clock), clock });
  const { rows } = names;
  const startRun = () => openSignerNames({ rows, clock, village, residents: [] });
  await names.claim(erin, "server");
  await rows.update("erin", (row, nowMs) => house(row, village, nowMs));
  const run = startRun();
  await run.restore([], []);
  await run.hold([erin, madeUp]);
  const owners = () => Promise.all(["erin", "made-up"].map(names.ownerOf));
  return { clock, rows, startRun, owners };
}

test.each([
  [1, 3000],
  [2, 89],
])(
  "in village %i, a signer's name outlasts a downtime of %i days, but an event alone reserves none",
  async (village, days) => {
    const { clock, startRun, owners } = await start(village);
    for (let runs = 0; runs < 3; runs++) {
      await clock.sleep({ days });
      expect(await owners()).toEqual([erin.publicKey, undefined]);
      await startRun().restore([erin, madeUp], []);
    }
    const run = startRun();
    await run.restore([erin], []);
    await run.keepOnly([]);
    expect(await owners()).toEqual([undefined, undefined]);
  },
);

test("pruning releases a name that a crash has left reserved, once the state has been read", async () => {
  const { clock, rows, startRun, owners } = await start(1);
  await clock.sleep({ days: 8 });
  const run = startRun();
  schedulePruning({ rows, clock }, new AbortController().signal, run.review);
  await clock.pass({ minutes: 2 });
  expect(await owners()).toContain(erin.publicKey);
  await run.restore([], []);
  await clock.pass({ hours: 6 });
  expect(await owners()).not.toContain(erin.publicKey);
});

test("if the reservations are lost, the signers of the stored events get their names back", async () => {
  const { clock, startRun, owners } = await start(1);
  const run = startRun();
  await run.restore([erin], []);
  await run.keepOnly([]);
  await clock.sleep({ days: 8 });
  await startRun().restore([erin], []);
  expect(await owners()).toContain(erin.publicKey);
});
