/** One device signs another out (docs/explanation/user-data.md). */

import fc from "fast-check";
import { expect, test, vi } from "vitest";
import { wrapSoul } from "../../../src/app/base/ciphers.ts";
import { wrappedSouls } from "../../../src/app/services/user-data/device-sync.ts";
import { derivedKeyOf } from "../../../src/app/services/user-data/recovery-keys.ts";
import { ownDeviceId } from "../../../src/app/user-data/devices.ts";
import { userDataService } from "../../../src/app/user-data/user-data.ts";
import { err, ok } from "../../../src/nara/base/result.ts";
import { sha256Hex } from "../../../src/nara/codec/sha256.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { readWrappedSoul } from "../../../src/server/api/sync.ts";
import type { MemoryServerOptions } from "../../../src/server/testing/memory-server.ts";
import { createSeededRandom } from "../../../src/simulation/seeded-random.ts";
import { createDevices, type Device } from "../../support/devices.ts";
import { startPostNetwork } from "../../support/post-network.ts";

const userDataOf = (device: Device) => device.nara()!.runtime.apiOf(userDataService);
const isErased = async ({ storage }: Device) => (await storage.get("soul")) === undefined;

/** Starts Ana's phone and then her laptop, which runs the nara. Both know her friend Ben. */
async function setUp(options?: MemoryServerOptions) {
  const network = await startPostNetwork(options);
  const { clock, done } = network;
  const ben = await network.open("ben");
  const { add } = createDevices(network, "ana");
  const ids = new Map<Device, string>();
  const open = async (device: Device, seconds = 10) => {
    device.open();
    await clock.pass({ seconds });
    return device.nara()!;
  };
  const [phone, laptop] = [add("phone"), add("laptop")];
  await done(ben.acceptInvitation((await done((await open(phone)).invite())).code), 5);
  const cookie = await done(phone.nara()!.addCookieKey());
  ids.set(phone, ownDeviceId(userDataOf(phone))!);
  await open(laptop);
  ids.set(laptop, ownDeviceId(userDataOf(laptop))!);
  const [anaKey, benKey] = [ben.view().friends.all[0]!.key, ben.runtime.me.publicKey];
  const lettersIn = async (history: ReturnType<typeof ben.historyWith>) =>
    (await done(history, 0)).flatMap(({ type, text }) => (type === "letter" ? [text] : []));
  return {
    ...network,
    ...{ add, open, ids, phone, laptop, ben, anaKey, benKey, cookie },
    lettersOfBen: () => lettersIn(ben.historyWith(anaKey)),
    lettersOn: (device: Device) => lettersIn(device.nara()!.historyWith(benKey)),
    restores: async (key: string) =>
      (await readWrappedSoul(network.store, sha256Hex(key))) !== undefined,
  };
}

test.for(["with", "without"])(
  "a lost phone erases the nara before it says or learns anything, %s sync",
  async (sync) => {
    const world = await setUp();
    const { phone, laptop, ids, done, open, clock, broker, ben, anaKey, benKey } = world;
    expect(laptop.nara()!.view().devices).toMatchObject([{ isThis: true }, { id: ids.get(phone) }]);
    phone.goOffline();
    await done((await open(phone)).writeLetter(benKey, "from the finder"));
    await phone.close();

    expect(await world.restores(world.cookie)).toBe(true);
    await done(laptop.nara()!.signOutDevice(ids.get(phone)!));
    expect(await world.restores(world.cookie)).toBe(false);
    expect(laptop.nara()!.view().devices).toHaveLength(1);
    if (sync === "without") await done(laptop.nara()!.setSyncEnabled(false));
    await done(ben.writeLetter(anaKey, "secret"), 5);

    const [write, requests] = [vi.spyOn(phone.storage, "write"), new Set<string>()];
    phone.hooks.beforeRequest = (method) => requests.add(method);
    const published = broker.traffic.length;
    phone.goOnline();
    await open(phone);
    await clock.pass({ minutes: 1 });
    expect([await isErased(phone), await isErased(laptop)]).toEqual([true, false]);
    expect(JSON.stringify(write.mock.calls)).not.toContain("secret");
    expect(
      [...requests].filter((method) => !/^(sync\.(list|read)|directory\.)/.test(method)),
    ).toEqual([]);
    expect(broker.traffic.slice(published).filter(({ from }) => from === "phone")).toEqual([]);
    expect([await world.lettersOn(laptop), await world.lettersOfBen()]).toEqual([
      ["secret"],
      ["secret"],
    ]);
  },
);

test("a signed-out device whose first pulls fail does not take the nara over", async () => {
  const { phone, laptop, ids, done, open, server } = await setUp();
  await done(laptop.nara()!.signOutDevice(ids.get(phone)!));
  const { handle } = server.api;
  let failures = 2;
  vi.spyOn(server.api, "handle").mockImplementation(async (caller, method, params) =>
    method === "sync.read" && failures-- > 0 ? err("unavailable") : handle(caller, method, params),
  );
  await open(phone, 60);
  expect([await isErased(phone), laptop.runner.state().status]).toEqual([true, "running"]);
});

test("a device's notifications end when it is signed out, and only its own", async () => {
  const subscribed = new Set<string>();
  const { phone, laptop, ids, done, open } = await setUp({
    pushHandlers: {
      async "push.update"({ subscribe, unsubscribe }) {
        for (const endpoint of unsubscribe) subscribed.delete(endpoint);
        if (subscribe) subscribed.add(subscribe.subscription.endpoint);
        return ok({ serverKey: "" });
      },
    },
  });
  for (const device of [phone, laptop]) {
    const subscription = { endpoint: device.name, keys: { p256dh: "", auth: "" } };
    await done((await open(device)).subscribePush({ subscription, timeZone: "", language: "" }));
  }
  expect([...subscribed]).toEqual(["phone", "laptop"]);
  await done(laptop.nara()!.signOutDevice(ids.get(phone)!));
  await open(phone);
  expect([...subscribed]).toEqual(["laptop"]);
});

test("presenting the soul signs a device in again, and signing out takes it off the list", async () => {
  const { phone, laptop, ids, done, during, open } = await setUp();
  await done(laptop.nara()!.signOutDevice(ids.get(phone)!));
  const identity = await unwrap(phone.runner.identity());
  await during(
    phone.runner.enqueue(() => phone.runner.changeIdentity(identity, { isSignIn: true })),
    10,
  );
  expect(phone.nara()!.view().devices).toHaveLength(2);
  expect((await open(laptop)).view().devices).toHaveLength(2);
  await during(phone.runner.enqueue(phone.runner.signOut), 20);
  expect([await isErased(phone), laptop.nara()!.view().devices.length]).toEqual([true, 1]);
});

test("the link of an earlier release is listed with its date, and can be replaced", async () => {
  const { laptop, done, clock, restores } = await setUp();
  const [nara, identity] = [laptop.nara()!, await unwrap(laptop.runner.identity())];
  const [link, cookie] = [derivedKeyOf(identity, "link"), derivedKeyOf(identity, "cookie")];
  await done(
    userDataOf(laptop).update(({ set }) => {
      for (const key of [link, cookie])
        set(wrappedSouls, sha256Hex(key), wrapSoul(identity, key, createSeededRandom(1)), 1000);
    }),
  );
  await done(nara.setPreferences({ nickname: "Ana" }));
  expect(nara.view().recoveryKeys.all).toMatchObject([{ type: "link", createdAtMs: 1001 }]);
  expect([await done(nara.addLinkKey()), await restores(link)]).toEqual([link, true]);

  laptop.goOffline();
  await expect(done(nara.removeRecoveryKey(sha256Hex(link)))).rejects.toThrow("not-connected");
  laptop.goOnline();
  await clock.pass({ minutes: 1 });
  await done(nara.removeRecoveryKey(sha256Hex(link)));
  const next = await done(nara.addLinkKey());
  expect([await restores(link), await restores(next), await restores(cookie)]).toEqual([
    false,
    true,
    true,
  ]);
});

const step = fc.record({
  action: fc.constantFrom(
    ...(["link", "open", "open", "close", "offline", "online", "write", "receive"] as const),
    ...(["sign out", "sign out", "sign out and lose the connection"] as const),
  ),
  device: fc.nat(3),
  target: fc.nat(3),
  seconds: fc.constantFrom(0.1, 1, 10),
});
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;
const mutual = (first: Step["action"], second: Step["action"]): Step[] => [
  { action: first, device: 1, target: 0, seconds: 10 },
  { action: "open", device: 0, target: 0, seconds: 10 },
  { action: second, device: 0, target: 1, seconds: 10 },
  { action: "receive", device: 0, target: 0, seconds: 10 },
];

test("in any order, a signed-out device gets no later letter, others lose nothing, and one stays", async () => {
  const property = fc.asyncProperty(
    fc.array(step, { minLength: 6, maxLength: 16 }),
    async (steps) => {
      const world = await setUp();
      const { clock, during, ids, ben, anaKey, benKey } = world;
      const devices = [world.phone, world.laptop];
      const stored = new Map(devices.map((it) => [it, vi.spyOn(it.storage, "write")]));
      const received: string[] = [];
      const written = new Map<string, Device>();
      /** How many letters Ben had written when the sign-out was confirmed. */
      const signedOut = new Map<Device, number>();
      const targets = new Set<Device>();

      const signOut = async (device: Device, target: Device) => {
        const [nara, id] = [device.nara(), ids.get(target)];
        if (nara === undefined || id === undefined || target === device) return;
        targets.add(target);
        const result = await during(nara.signOutDevice(id), 5);
        if (result.ok && !signedOut.has(target)) signedOut.set(target, received.length);
      };
      const actions: Record<Step["action"], (device: Device, target: Device) => unknown> = {
        link() {
          const added = world.add(`device ${devices.length}`);
          stored.set(added, vi.spyOn(added.storage, "write"));
          devices.push(added);
          added.open();
        },
        open: async (device) => (await isErased(device)) || device.open(),
        close: (device) => device.close(),
        offline: (device) => device.goOffline(),
        online: (device) => device.goOnline(),
        async write(device) {
          const text = `from Ana ${written.size}.`;
          if ((await device.nara()?.writeLetter(benKey, text))?.ok) written.set(text, device);
        },
        async receive() {
          received.push(`from Ben ${received.length}.`);
          await unwrap(ben.writeLetter(anaKey, received.at(-1)!));
        },
        "sign out": signOut,
        async "sign out and lose the connection"(device, target) {
          device.hooks.beforeRequest = (method) => method === "sync.append" && device.goOffline();
          await signOut(device, target);
          device.hooks.beforeRequest = () => {};
        },
      };
      for (const { action, device, target, seconds } of steps) {
        await actions[action](devices[device % devices.length]!, devices[target % devices.length]!);
        await clock.pass({ seconds });
        for (const running of devices.filter((it) => it.nara() !== undefined))
          ids.set(running, ownDeviceId(userDataOf(running)) ?? "");
      }

      for (const device of devices) device.goOnline();
      for (const device of [...devices, ...devices])
        if (!(await isErased(device))) await world.open(device, 70);
      const staying: Device[] = [];
      for (const device of devices) if (!(await isErased(device))) staying.push(device);
      expect(staying).not.toEqual([]);
      expect(devices.filter((it) => !staying.includes(it) && !targets.has(it))).toEqual([]);
      for (const [device, count] of signedOut) {
        expect(staying).not.toContain(device);
        const all = JSON.stringify(stored.get(device)!.mock.calls);
        expect(received.slice(count).filter((text) => all.includes(text))).toEqual([]);
      }
      const kept = [...written].flatMap(([text, device]) =>
        staying.includes(device) ? [text] : [],
      );
      for (const device of staying) {
        await world.open(device, 70);
        expect(await world.lettersOn(device)).toEqual(
          expect.arrayContaining([...received, ...kept]),
        );
      }
    },
  );
  const cut = "sign out and lose the connection";
  const late: Step[] = [
    { action: "link", device: 0, target: 0, seconds: 10 },
    { action: "open", device: 1, target: 0, seconds: 10 },
    { action: cut, device: 1, target: 2, seconds: 1 },
    { action: "open", device: 2, target: 0, seconds: 10 },
    { action: "sign out", device: 2, target: 0, seconds: 10 },
    { action: "online", device: 1, target: 0, seconds: 10 },
    { action: "open", device: 1, target: 0, seconds: 10 },
  ];
  const examples = [
    late,
    mutual(cut, "sign out"),
    mutual(cut, cut),
    mutual("sign out", "sign out"),
  ];
  await fc.assert(property, {
    numRuns: 12,
    endOnFailure: true,
    examples: examples.map((steps): [Step[]] => [steps]),
  });
});
