import fc from "fast-check";
import { expect, test, vi } from "vitest";
import { someAppearance } from "../../../tests/support/name-rows.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import { dayMs } from "../../relay/base/limits.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createMemoryStore } from "./memory-store.ts";
import { house, type NameRow, register } from "./name-row.ts";
import { createStoredNames, type StoredNames } from "./stored-names.ts";
import { tables } from "./tables.ts";

const { signal } = new AbortController();

/** Starts two servers that share a store. */
function start() {
  const clock = createVirtualClock();
  const store = createMemoryStore(clock);
  const [names, other] = [createStoredNames({ store, clock }), createStoredNames({ store, clock })];
  return { clock, names, other, table: store.table(tables.naras) };
}

const stepArbitrary = fc.record({
  action: fc.constantFrom("claim", "register", "house", "met", "embedded", "transfer"),
  key: fc.constantFrom("key-a", "key-b"),
  isOnOther: fc.boolean(),
  thenDays: fc.constantFrom(0, 0, 1, 6, 7, 30, 83, 90, 274, 364, 395),
});
type Step = typeof stepArbitrary extends fc.Arbitrary<infer Value> ? Value : never;

const rivalOf = (key: string): string => (key === "key-a" ? "key-b" : "key-a");

function perform({ rows, claim, transfer }: StoredNames, { action, key }: Step): Promise<unknown> {
  const nara = { name: "ana", publicKey: key };
  if (action === "claim") return claim(nara, "server");
  if (action === "transfer") return transfer(rivalOf(key), nara);
  if (action === "house") return rows.update("ana", (row, nowMs) => house(row, 2, nowMs));
  if (action === "register")
    return rows.update("ana", (row, nowMs) => register(row, key, 1, nowMs));
  const appearance = { ...someAppearance, flair: `flair of ${key}` };
  const nickname = `nickname of ${key}`;
  return rows.storeSighting("ana", { key, appearance, reason: action, nickname });
}

/** An independent model, which counts the days that each part has left. */
function createModel() {
  const none = { owned: 0, registered: 0, looks: 0, nickname: 0 };
  const grants = {
    claim: { owned: 7 },
    transfer: { owned: 7 },
    register: { owned: 395, registered: 395 },
    met: { looks: 90, nickname: 90 },
    embedded: { looks: 364 },
  };
  const parts = Object.keys(none) as (keyof typeof none)[];
  let [key, left, housed, hasVillage] = ["", { ...none }, 0, false];
  const owner = () => (left.owned > 0 ? key : undefined);
  const pass = (days: number): void => {
    for (const part of parts) left[part] -= days;
    housed -= days;
    hasVillage &&= housed > 0 || left.registered > 0;
  };
  return {
    pass,
    apply({ action, key: actor }: Step): void {
      if (action === "house") [housed, hasVillage] = [90, true];
      if (action === "house" || (owner() === rivalOf(actor)) !== (action === "transfer")) return;
      if (actor !== key) [key, left] = [actor, { ...none }];
      pass(0);
      const granted = { ...none, ...grants[action] };
      for (const part of parts) left[part] = Math.max(left[part], granted[part]);
      if (granted.owned === 7 && hasVillage) housed = 90;
    },
    owner,
    data: () => ({
      village: hasVillage ? 2 : undefined,
      flair: left.looks > 0 ? `flair of ${key}` : undefined,
      nickname: left.nickname > 0 ? `nickname of ${key}` : undefined,
    }),
  };
}

const dataIn = ({ village, appearance, nickname }: NameRow) => ({
  village,
  flair: appearance?.flair,
  nickname,
});

async function checkInvariants(steps: readonly Step[]): Promise<void> {
  const { clock, names: first, other, table } = start();
  const model = createModel();
  const writes = [vi.spyOn(table, "create"), vi.spyOn(table, "replace")];
  for (const step of steps) {
    const names = step.isOnOther ? other : first;
    await Promise.all([perform(names, step), other.rows.prune(signal)]).then(clock.settle);
    for (const write of writes) write.mockClear();
    await perform(names, step).then(clock.settle);
    for (const write of writes) expect(write, "invariant 6").not.toHaveBeenCalled();
    model.apply(step);
    model.pass(step.thenDays);
    await clock.sleep({ days: step.thenDays });

    const row = await names.rows.read("ana");
    expect(await names.ownerOf("ana"), "invariants 1 and 4").toBe(model.owner());
    expect(dataIn(row), "invariant 3").toEqual(model.data());
    expect(JSON.stringify(row.appearance ?? {}), "invariant 5").not.toContain("nickname");
    if (step.isOnOther) continue;
    await names.rows.prune(signal);
    const stored = await table.get("ana");
    const isNeeded = [model.owner(), ...Object.values(model.data())].some(Boolean);
    expect(stored !== undefined, "invariant 2").toBe(isNeeded);
    if (stored) expect(dataIn(JSON.parse(fromUtf8(stored))), "invariant 2").toEqual(model.data());
  }
}

test("whatever happens to a name on two servers, its row keeps the invariants", () =>
  fc.assert(fc.asyncProperty(fc.array(stepArbitrary, { maxLength: 12 }), checkInvariants), {
    seed: 1,
    numRuns: 300,
  }));

test("pruning spares an expired row that another server claims at the same moment", async () => {
  const { clock, names, other, table } = start();
  await names.claim({ name: "ana", publicKey: "old" }, "server");
  await clock.sleep({ days: 8 });
  const { delete: remove } = table;
  vi.spyOn(table, "delete").mockImplementationOnce(async (...args) => {
    await other.claim({ name: "ana", publicKey: "new" }, "server");
    return remove(...args);
  });
  await names.rows.prune(signal);
  expect(await names.ownerOf("ana")).toBe("new");
});

test("appearances cannot take the capacity that names need", async () => {
  const { clock, names, table } = start();
  const show = async (name: string, flair = "") => {
    const appearance = { ...someAppearance, flair };
    await names.rows.storeSighting(name, { key: name, appearance, reason: "embedded" });
    return (await names.rows.read(name)).untilMs.embedded;
  };
  expect(await show("huge", "x".repeat(2000))).toBeUndefined();
  await show("early");
  await names.claim({ name: "passer-by", publicKey: "passer-by" }, "server");
  await names.rows.update("user", (row, nowMs) => register(row, "user", 0, nowMs));
  await clock.sleep({ days: 2 });
  vi.spyOn(table, "usage").mockResolvedValue({ entries: 3, ratio: 0.5 });
  const untilMs = msOf(clock.nowNs()) + 364 * dayMs;
  expect([await show("early"), await show("user")]).toEqual([untilMs, untilMs]);
  expect([await show("made-up"), await show("passer-by")]).toEqual([undefined, undefined]);
});
