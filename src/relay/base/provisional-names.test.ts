import { expect, test } from "vitest";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createMemoryNames } from "./memory-names.ts";
import { withProvisionalNames } from "./provisional-names.ts";

const quota = { chargeName: () => () => {} };
const ours = (name: string) => ({ name, publicKey: "ours" });

function start() {
  const clock = createVirtualClock();
  const stored = createMemoryNames(clock);
  const warnings: string[] = [];
  const broker = { connectedForMs: clock.monotonicMs };
  const names = withProvisionalNames(stored, broker, (_, text) => warnings.push(text));
  return { clock, stored, names, warnings };
}

test("only a name that a client first claimed in the first ten minutes yields, and only once", async () => {
  const { clock, stored, names, warnings } = start();
  await stored.claim(ours("returning"), quota);
  const yielded: string[] = [];
  names.onTransfer((name) => yielded.push(name));

  await clock.pass({ minutes: 9 });
  await names.claim(ours("returning"), quota);
  await names.claim(ours("resident"), "server");
  await names.claim(ours("early"), quota);

  const all = ["returning", "resident", "early", "free"];
  for (const publicKey of ["first", "second"])
    for (const name of all) await names.claimForOutsider({ name, publicKey }, quota);
  expect(await Promise.all(all.map(names.ownerOf))).toEqual(["ours", "ours", "first", "first"]);
  expect(yielded).toEqual(["early"]);
  expect(warnings).toEqual([expect.stringContaining("early")]);
});

test("after ten minutes, no name yields", async () => {
  const { clock, names } = start();
  await names.claim(ours("early"), quota);
  await clock.pass({ minutes: 10 });
  await names.claim(ours("late"), quota);
  for (const name of ["early", "late"]) {
    await names.claimForOutsider({ name, publicKey: "theirs" }, quota);
    expect(await names.ownerOf(name)).toBe("ours");
  }
});
