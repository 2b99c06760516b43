import { expect, test } from "vitest";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { dayMs, limits } from "./limits.ts";
import { createMemoryNames, createNameQuotas } from "./memory-names.ts";

function setUp(capacity?: number) {
  const clock = createVirtualClock();
  const [names, quotaOf] = [createMemoryNames(clock, capacity), createNameQuotas(clock)];
  const newClient = (publicKey: string) => {
    const clientIp = { onQuotaExceeded() {} };
    return (name: string) => names.claim({ name, publicKey }, quotaOf(clientIp));
  };
  return { clock, names, alice: newClient("A"), mallory: newClient("M") };
}

test("a name belongs to its first key for as long as there is capacity", async () => {
  const { clock, alice, mallory } = setUp();
  expect(await alice("alice")).toBe("granted");
  await clock.advance(365 * dayMs);
  expect([await mallory("alice"), await alice("alice")]).toEqual(["taken", "granted"]);
});

test("a full registry evicts a name only a week after its last use", async () => {
  const { clock, names, alice, mallory } = setUp(1);
  await alice("alice");
  await clock.advance(dayMs - 1);
  expect(await alice("alice")).toBe("granted");
  await clock.advance(7 * dayMs);
  expect(await mallory("mallory")).toBe("full");
  await clock.advance(1);
  expect(await mallory("mallory")).toBe("granted");
  expect(await names.ownerOf("alice")).toBeUndefined();
});

test("one client IP that hoards names for months keeps nobody out, and evicts no name in use", async () => {
  const { clock, names, alice, mallory } = setUp();
  let hoarded = 0;
  for (let day = 0; day < 60; day++) {
    if (day % 7 === 0) await alice("alice");
    while ((await mallory(`hoarded-${hoarded}`)) === "granted") hoarded += 1;
    expect(await mallory("one-more")).toBe("quota");
    expect(await mallory(`hoarded-${hoarded - 1}`)).toBe("granted");
    expect(await alice(`newcomer-${day}`)).toBe("granted");
    expect(await names.ownerOf("alice")).toBe("A");
    await clock.advance(dayMs);
  }
  expect(hoarded).toBeGreaterThan(limits.names.capacity);
  expect(await names.ownerOf("hoarded-0")).toBeUndefined();
});
