import { expect, test } from "vitest";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { watchOutsideMesh } from "./outside-mesh.ts";

/** Starts with an outside nara that answers pings, and calls an announced address every minute. */
function start(faults: Partial<typeof healthy> = {}, isPrivate = false) {
  const clock = createVirtualClock();
  const world = { ...healthy, ...faults };
  const logged: string[] = [];
  /** The minutes at which addresses were announced again. */
  const returns: number[] = [];
  const isAnnounced = () => world.hasVisitor && mesh.status().mesh === "public";
  const mesh = watchOutsideMesh({
    clock,
    log: ({ text }) => logged.push(text),
    endpoint: isPrivate ? undefined : { host: "100.64.0.8", port: 7433 },
    sampleGoNaras: async () => (world.hasOutsider ? ["100.64.0.1"] : []),
    isAnnounced: (): boolean => isAnnounced(),
    ping: () => void (world.outbound && mesh.recordTraffic("outbound")),
  });
  let last = mesh.status().mesh;
  mesh.onChange(() => {
    if (last === "withdrawn" && mesh.status().mesh === "public")
      returns.push(clock.monotonicMs() / 60_000);
    last = mesh.status().mesh;
  });
  const call = (): void => {
    if (world.hasOutsider && world.inbound && isAnnounced()) mesh.recordTraffic("inbound");
    clock.after(60_000, call);
  };
  clock.after(10_000, call);
  const after = (minutes: number) => clock.pass({ minutes }).then(mesh.status);
  return { world, logged, returns, after };
}

const healthy = { hasOutsider: true, hasVisitor: true, outbound: true, inbound: true };
const working = { mesh: "public", outbound: "ok", inbound: "ok" };
const unknown = { mesh: "public", outbound: "unknown", inbound: "unknown" };

test("a working mesh is logged once, and is no longer known to work when everybody has left", async () => {
  const { world, logged, after } = start();
  expect(await after(120)).toEqual(working);
  world.hasOutsider = false;
  expect(await after(120)).toEqual(unknown);
  expect(logged).toEqual([expect.stringContaining("works in both directions")]);
});

test("nobody is expected to call a relay without naras, or a private one", async () => {
  expect(await start({ hasVisitor: false }).after(120)).toEqual({ ...unknown, outbound: "ok" });
  expect(await start({}, true).after(120)).toEqual({ ...unknown, mesh: "private" });
});

test("an outage of two minutes withdraws nothing", async () => {
  const { world, returns, after } = start();
  await after(10);
  Object.assign(world, { outbound: false, inbound: false });
  await after(2);
  Object.assign(world, healthy);
  expect(await after(10)).toEqual(working);
  expect(returns).toEqual([]);
});

test("without a network, addresses are withdrawn until the first answer", async () => {
  const { world, logged, returns, after } = start();
  await after(10);
  Object.assign(world, { outbound: false, inbound: false });
  expect(await after(4)).toMatchObject({ mesh: "withdrawn", outbound: "failing" });
  await after(600);
  expect(returns).toEqual([]);
  Object.assign(world, healthy);
  expect(await after(2)).toEqual(working);
  expect(logged.slice(1)).toEqual([expect.stringMatching(/outbound.*tailscaled/), logged[0]]);
});

test("a blocked port is logged once, and retried with exponential backoff", async () => {
  const { world, logged, returns, after } = start({ inbound: false });
  expect(await after(5)).toEqual({ mesh: "withdrawn", outbound: "ok", inbound: "failing" });
  await after(600);
  expect(returns.map((minutes) => Math.round(minutes / 60))).toEqual([1, 3, 7]);
  expect(logged).toEqual([expect.stringMatching(/inbound.*100\.64\.0\.8.*port 7433/)]);
  world.inbound = true;
  expect(await after(600)).toEqual(working);
});

test("a port that has worked may be silent for longer, but not for ten minutes", async () => {
  const { world, after } = start();
  await after(10);
  world.inbound = false;
  expect(await after(7)).toMatchObject({ mesh: "public", inbound: "unknown" });
  expect(await after(2)).toMatchObject({ mesh: "withdrawn", inbound: "failing" });
});

test("brief visits behind a blocked port add up", async () => {
  const { world, after } = start({ inbound: false });
  for (let minute = 0; minute < 30; minute++) {
    world.hasVisitor = minute % 5 === 0;
    await after(1);
  }
  expect(await after(0)).toMatchObject({ mesh: "withdrawn" });
});

test("a relay retries even if the other side has withdrawn its addresses too", async () => {
  const { world, after } = start({ outbound: false, inbound: false });
  await after(5);
  world.hasOutsider = false;
  expect(await after(30)).toMatchObject({ mesh: "withdrawn" });
  expect(await after(30)).toEqual(unknown);
});
