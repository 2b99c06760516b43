import { expect, test } from "vitest";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createMemoryNames } from "./memory-names.ts";
import { withProvisionalNames } from "./provisional-names.ts";

const quota = { chargeName: () => () => {} };

test("only a name that a client first claimed in the first ten minutes yields, and only once", async () => {
  const clock = createVirtualClock();
  const stored = createMemoryNames(clock);
  const ours = (name: string) => ({ name, publicKey: "ours" });
  await stored.claim(ours("returning"), quota);
  const names = withProvisionalNames(stored, { joinedForMs: clock.monotonicMs });
  const yielded: string[] = [];
  names.onTransfer((name) => yielded.push(name));

  await clock.pass({ minutes: 9 });
  await names.claim(ours("returning"), quota);
  await names.claim(ours("resident"), "server");
  await names.claim(ours("early"), quota);
  await clock.pass({ minutes: 1 });
  await names.claim(ours("late"), quota);

  const all = ["returning", "resident", "early", "late", "free"];
  for (const publicKey of ["first", "second"])
    for (const name of all) await names.claimForOutsider({ name, publicKey }, quota);
  expect(await Promise.all(all.map(names.ownerOf))).toEqual([
    "ours",
    "ours",
    "first",
    "ours",
    "first",
  ]);
  expect(yielded).toEqual(["early"]);
});
