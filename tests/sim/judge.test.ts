import { expect, test } from "vitest";
import { err } from "../../src/nara/base/result.ts";
import { isHeartbeat } from "../../src/nara/events/social.ts";
import type { Life } from "../../src/nara/life/lives.ts";
import type { Neighbour } from "../../src/nara/neighbours/neighbour.ts";
import { createWorld, type World } from "./world.ts";

/** Starts two naras on a lossless network, and lets them get to know each other. */
async function twoNaras(): Promise<World> {
  const world = createWorld({ seed: 5, linkQuality: {}, mallory: false });
  await world.startNaras(world.addNaras(2), { minutes: 1 });
  await world.pass({ minutes: 5 });
  expect(world.judge.verdict()).toMatchObject({ falseMissing: 0, falseRestarts: 0 });
  return world;
}

/** Overrides what the first nara believes about all its neighbours. */
function overrideBeliefs(world: World, belief: Partial<Neighbour["life"]>): void {
  const [alice] = world.naras;
  const nara = alice!.instance();
  const neighbours = nara.neighbours();
  alice!.instance = () => ({
    ...nara,
    neighbours: () =>
      neighbours.map((neighbour) => ({
        ...neighbour,
        life: { ...neighbour.life, ...belief },
      })),
  });
}

test("a reachable nara that another one believes MISSING is counted once", async () => {
  const world = await twoNaras();
  overrideBeliefs(world, { online: "MISSING" });
  world.judge.checkBeliefs();
  world.judge.checkBeliefs();
  expect(world.judge.verdict().falseMissing).toBe(1);
});

test("an unreachable nara may be believed MISSING", async () => {
  const world = await twoNaras();
  world.conditions.split([["nara-0"], ["nara-1"]]);
  overrideBeliefs(world, { online: "MISSING" });
  world.judge.checkBeliefs();
  world.conditions.heal();
  world.naras[1]!.crash();
  world.judge.checkBeliefs();
  expect(world.judge.verdict().falseMissing).toBe(0);
});

test("a nara's own keyring does not excuse a false MISSING", async () => {
  const world = await twoNaras();
  world.naras[0]!.instance().runtime.keyring.keyOf = () => "another key";
  overrideBeliefs(world, { online: "MISSING" });
  world.judge.checkBeliefs();
  expect(world.judge.verdict().falseMissing).toBe(1);
});

test("believed restarts that never happened are counted, real ones are not", async () => {
  const world = await twoNaras();
  world.naras[1]!.crash();
  world.naras[1]!.start();
  overrideBeliefs(world, { restarts: 1 });
  world.judge.checkBeliefs();
  expect(world.judge.verdict().falseRestarts).toBe(0);
  overrideBeliefs(world, { restarts: 3 });
  world.judge.checkBeliefs();
  expect(world.judge.verdict().falseRestarts).toBe(2);
});

test("an event in a ledger that its author did not sign is an accepted forgery", async () => {
  const world = await twoNaras();
  await world.judge.findForgeries();
  expect(world.judge.verdict().acceptedForgeries).toBe(0);
  const { ledger } = world.naras[0]!.instance().runtime;
  const genuine = ledger.events().find(({ kind }) => kind === "hey-there")!;
  const forged = { ...genuine, sig: genuine.sig.replace(/^.{4}/, "AAAA") };
  world.naras[0]!.instance().runtime.ledger.events = () => [forged];
  await world.judge.findForgeries();
  expect(world.judge.verdict().acceptedForgeries).toBe(1);
});

test("a wrong key that counts as proven is an accepted forgery, and any other wrong key is counted separately", async () => {
  const world = await twoNaras();
  const { keyring } = world.naras[0]!.instance().runtime;
  keyring.keyOf = () => "another key";
  keyring.isProven = (name) => name === "nara-1";
  await world.judge.findForgeries();
  expect(world.judge.verdict()).toMatchObject({ acceptedForgeries: 1, mistakenKeys: 1 });
  expect(world.judge.verdict().findings[0]?.text).toContain("another key of nara-1");
});

test.each([
  { error: { totalUptimeS: -240 }, rule: "uptime" },
  { error: { totalUptimeS: 120 }, rule: "uptime" },
  { error: { startTimeS: 120 }, rule: "start-time" },
  { error: { restarts: 1 }, rule: "restarts" },
])(
  "after the calm, a belief that is off by $error breaks the rule $rule",
  async ({ error, rule }) => {
    const world = await twoNaras();
    const nara = world.naras[0]!;
    const instance = nara.instance();
    const { runtime } = instance;
    const lifeOf = (name: string): Life => {
      const life = runtime.lives.lifeOf(name);
      const [field, by] = Object.entries(error)[0] as ["restarts", number];
      return { ...life, [field]: life[field] + by };
    };
    nara.instance = () => ({
      ...instance,
      runtime: { ...runtime, lives: { ...runtime.lives, lifeOf } },
    });
    await world.judge.checkConvergence();
    expect(new Set(world.judge.verdict().findings.map((finding) => finding.rule))).toEqual(
      new Set([rule]),
    );
  },
);

test("a lost tease, stale clout and surplus heartbeats each break their rule", async () => {
  const world = await twoNaras();
  const [alice, bob] = [world.naras[0]!.instance(), world.naras[1]!.instance()];
  const { ledger } = bob.runtime;
  const { add, events } = ledger;
  ledger.add = (event, options) =>
    event.kind === "social" && event.payload.type === "tease"
      ? err("duplicate")
      : add(event, options);
  ledger.events = () => [
    ...events(),
    ...ledger.ofKind("social").filter(({ payload }) => isHeartbeat(payload)),
  ];
  Object.assign(alice.runtime.projections.clout, { scoreOf: () => 0 });
  await Promise.all([alice.tease(bob.name, "comeback"), world.pass({ seconds: 5 })]);
  await world.judge.checkMemory();
  expect(new Set(world.judge.verdict().findings.map(({ rule }) => rule))).toEqual(
    new Set(["tease-spread", "clout", "bookkeeping"]),
  );
});
