/** A device that yields the nara hands over what it has written (docs/explanation/user-data.md). */

import fc from "fast-check";
import { expect, test } from "vitest";
import { outboxKey } from "../../../src/app/device/stored-postcards.ts";
import { type DataRecord, supersedes } from "../../../src/app/user-data/records.ts";
import { userDataService } from "../../../src/app/user-data/user-data.ts";
import { fromUtf8 } from "../../../src/nara/codec/utf8.ts";
import { createDevices, type Device } from "../../support/devices.ts";
import { startPostNetwork } from "../../support/post-network.ts";

/** Starts Ana's devices, which are closed and all know her friend Ben. */
async function setUp() {
  const network = await startPostNetwork();
  const { clock, done } = network;
  const ben = await network.open("ben");
  const { add } = createDevices(network, "ana");
  const devices = [add("phone"), add("laptop"), add("tablet")] as const;
  const [phone, laptop] = devices;
  const open = async (device: Device, seconds = 5) => {
    device.open();
    await clock.pass({ seconds });
    return device.nara()!;
  };
  const { code } = await done((await open(phone)).invite());
  await done(ben.acceptInvitation(code), 5);
  for (const device of devices) {
    await open(device);
    await device.close();
  }
  const friendKey = ben.runtime.me.publicKey;
  const lettersIn = async (history: ReturnType<typeof ben.historyWith>) =>
    (await done(history, 0)).flatMap(({ type, text }) => (type === "letter" ? [text] : [])).sort();
  return {
    ...network,
    devices,
    phone,
    laptop,
    open,
    friendKey,
    lettersOfBen: () => lettersIn(ben.historyWith(ben.view().friends.all[0]!.key)),
    lettersOn: (device: Device) => lettersIn(device.nara()!.historyWith(friendKey)),
    /** Counts the journeys that a postcard has begun. */
    timesSent: (text: string) =>
      new Set(
        network.mesh.traffic
          .map(({ request }) => fromUtf8(request.body))
          .filter((body) => body.includes(JSON.stringify(text)))
          .map((body) => JSON.parse(body).id),
      ).size,
    /** Writes on the phone while it is offline, and then opens the laptop. */
    async writeOfflineAndSwitch() {
      phone.goOffline();
      const nara = await open(phone);
      await done(nara.writeLetter(friendKey, "letter"));
      await done(nara.writeNote("note"));
      await done(nara.queuePostcard("postcard"));
      await open(laptop);
    },
  };
}

const yielded = { status: "on-other-device", name: "ana", isSyncOff: false };

test("changes from an offline start reach the running device and their recipients", async () => {
  const world = await setUp();
  const { phone, laptop, clock } = world;
  await world.writeOfflineAndSwitch();
  const running = laptop.nara()!;
  phone.goOnline();
  await clock.pass({ minutes: 2 });
  expect(phone.runner.state()).toEqual(yielded);
  expect(laptop.nara()).toBe(running);
  expect([await world.lettersOn(laptop), await world.lettersOfBen()]).toEqual([
    ["letter"],
    ["letter"],
  ]);
  expect((await world.done(running.readNote())).note?.text).toBe("note");
  expect([world.timesSent("postcard"), running.view().outbox]).toEqual([1, []]);
  expect((await world.open(phone)).view().outbox).toEqual([]);
  expect(world.errors).toEqual([]);
});

test.for(["sync.list", "sync.append", "mail.send"])(
  "a handover that is cut off at %s says so, and ends later, even if no device runs the nara",
  async (method) => {
    const world = await setUp();
    const { phone, laptop, clock } = world;
    await world.writeOfflineAndSwitch();
    // The tunnel fails until the plaza has made the phone yield.
    phone.hooks.beforeRequest = (requested) => {
      if (phone.nara() !== undefined) phone.dropTunnel();
      else if (requested === method) phone.goOffline();
    };
    phone.goOnline();
    await clock.pass({ minutes: 3 });
    expect(phone.runner.state()).toEqual({ ...yielded, unsent: "changes" });
    await laptop.close();
    phone.hooks.beforeRequest = () => {};
    phone.goOnline();
    await clock.pass({ minutes: 2 });
    expect(phone.runner.state()).toEqual(yielded);
    expect(await world.lettersOfBen()).toEqual(["letter"]);
    expect((await world.done((await world.open(laptop)).readNote())).note?.text).toBe("note");
  },
);

test("a device that has nothing to hand over leaves the running device's tunnel alone", async () => {
  const { phone, laptop, open } = await setUp();
  await open(phone, 20);
  const before = phone.hooks.connections;
  await open(laptop, 60);
  expect([phone.runner.state(), phone.hooks.connections]).toEqual([yielded, before]);
});

test("without sync, a device that yields still sends its letters, and the rest stays on it", async () => {
  const world = await setUp();
  const { phone, open, done } = world;
  await done((await open(phone)).setSyncEnabled(false));
  await phone.close();
  await world.writeOfflineAndSwitch();
  phone.goOnline();
  await world.clock.pass({ minutes: 2 });
  expect(phone.runner.state()).toEqual({ ...yielded, isSyncOff: true });
  expect(await world.lettersOfBen()).toEqual(["letter"]);
  await open(phone, 60);
  expect(world.timesSent("postcard")).toBe(1);
});

test("a device hands over if another has turned sync on without its knowledge", async () => {
  const world = await setUp();
  const { phone, laptop, open, done } = world;
  await done((await open(phone)).setSyncEnabled(false));
  await phone.close();
  phone.goOffline();
  await done((await open(phone)).writeNote("note"));
  await done(phone.nara()!.queuePostcard("postcard"));
  await done((await open(laptop)).setSyncEnabled(true));
  phone.hooks.beforeRequest = () => void (phone.nara() && phone.dropTunnel());
  phone.goOnline();
  await world.clock.pass({ minutes: 2 });
  expect([phone.runner.state(), world.timesSent("postcard")]).toEqual([yielded, 1]);
  expect((await done(laptop.nara()!.readNote())).note?.text).toBe("note");
});

test("signing out ends the handover, which then neither connects nor stores anything", async () => {
  const world = await setUp();
  const { phone, clock } = world;
  await world.writeOfflineAndSwitch();
  phone.hooks.beforeRequest = () => (phone.nara() ? phone.dropTunnel() : phone.goOffline());
  phone.goOnline();
  await clock.pass({ minutes: 2 });
  expect(phone.runner.state()).toEqual({ ...yielded, unsent: "changes" });
  await world.during(phone.runner.enqueue(phone.runner.signOut), 5);
  const before = phone.hooks.connections;
  phone.goOnline();
  await clock.pass({ minutes: 2 });
  expect([phone.values.stored.size, phone.hooks.connections]).toEqual([0, before]);
});

const step = fc.record({
  device: fc.constantFrom(0, 0, 1, 1, 2),
  action: fc.constantFrom(
    ...(["open", "open offline", "open offline", "reconnect", "reconnect"] as const),
    ...(["disconnect", "close", "reconnect briefly"] as const),
  ),
  /** For `reconnect briefly`, the number of requests after which the connection fails. */
  requests: fc.integer({ min: 1, max: 8 }),
  seconds: fc.constantFrom(3, 10, 40),
});
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;
type World = Awaited<ReturnType<typeof setUp>>;

async function perform(world: World, { action, requests, device: index }: Step): Promise<Device> {
  const device = world.devices[index];
  let left = action === "reconnect briefly" ? requests : Infinity;
  device.hooks.beforeRequest = () => void (--left === 0 && device.goOffline());
  if (action === "open offline" || action === "disconnect") device.goOffline();
  if (action.startsWith("reconnect")) device.goOnline();
  if (action.startsWith("open")) await world.open(device, 1);
  if (action === "close") await device.close();
  return device;
}

/** Runs the steps, and writes after each one whose device runs the nara. Returns the texts. */
async function runSteps(world: World, steps: readonly Step[]): Promise<string[]> {
  const written: string[] = [];
  for (const [index, step] of steps.entries()) {
    const nara = (await perform(world, step)).nara();
    const text = `text ${index}`;
    if (nara !== undefined) {
      await world.done(nara.writeLetter(world.friendKey, text), 0);
      await world.done(nara.writeNote(text), 0);
      await world.done(nara.queuePostcard(text), 0);
      await world.done(nara.setPreferences({ nickname: text }), 0);
      written.push(text);
    }
    await world.clock.pass({ seconds: step.seconds });
  }
  return written;
}

/** Connects all devices. A closed one is first opened offline, so that it may have to yield. */
async function connectAll({ devices, open, clock }: World): Promise<void> {
  for (const device of devices) {
    device.hooks.beforeRequest = () => {};
    if (device.runner.identity().ok) continue;
    device.goOffline();
    await open(device);
  }
  for (const device of devices) device.goOnline();
  await clock.pass({ minutes: 4 });
}

const recordsOn = ({ values }: Device): DataRecord[] =>
  [...values.stored].flatMap(([key, json]) =>
    key.includes(" record ") ? JSON.parse(String(json)) : [],
  );
const failedPostcardsOn = ({ values }: Device): string[] =>
  (values.stored.get(outboxKey) as { left: string[] } | undefined)?.left ?? [];

test("in any order of offline starts, edits, takeovers and reconnects, everything arrives", async () => {
  const scripts = fc.array(step, { minLength: 4, maxLength: 9 });
  const property = fc.asyncProperty(scripts, async (steps) => {
    const world = await setUp();
    const written = await runSteps(world, steps);
    await connectAll(world);

    const others = world.devices.filter((device) => device.nara() === undefined);
    expect(others.map(({ runner }) => runner.state())).toEqual([yielded, yielded]);
    const running = world.devices.find((device) => !others.includes(device))!;
    const nara = running.nara()!;
    expect(await world.lettersOn(running)).toEqual(written);
    expect(await world.lettersOfBen()).toEqual(written);
    expect(nara.view().preferences.nickname).toBe(written.at(-1) ?? "");
    expect((await world.done(nara.readNote())).note?.text).toBe(written.at(-1));
    const { records } = nara.runtime.apiOf(userDataService);
    const all = others.flatMap(recordsOn);
    expect(all.filter((record) => supersedes(record, records.get(record.key)))).toEqual([]);
    // A postcard that was interrupted on its way out is never repeated. It is listed as failed.
    const failed = world.devices.flatMap(failedPostcardsOn);
    for (const text of written)
      expect(world.timesSent(text), text).toBeOneOf(failed.includes(text) ? [0, 1] : [1]);
  });
  await fc.assert(property, { seed: 7, numRuns: 6, endOnFailure: true });
});
