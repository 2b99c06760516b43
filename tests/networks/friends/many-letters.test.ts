/**
 * Tests letters and sync under fault injection: crashes, failed writes, lost requests and
 * responses, clock skew and rollbacks of the server's store (docs/explanation/user-data.md).
 */
import { expect, test } from "vitest";
import type { DeviceStore } from "../../../src/app/base/app-ports.ts";
import type { ServerApi } from "../../../src/app/base/server-api.ts";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { err } from "../../../src/nara/base/result.ts";
import { createIdentity } from "../../../src/nara/identity/identity.ts";
import { bindSoul } from "../../../src/nara/identity/soul.ts";
import { createSeededRandom } from "../../../src/simulation/seeded-random.ts";
import { createAppNetwork } from "../../support/app-network.ts";
import { createInspectableStore, searchableText } from "../../support/inspectable-store.ts";
import { seedOf } from "../../support/network.ts";
import { startPostNetwork } from "../../support/post-network.ts";

const sessions = 30;
const lettersPerSession = 10;
const hourMs = 3_600_000;

test("hundreds of letters appear exactly once and in the same order on all devices", async () => {
  const random = createSeededRandom(1);
  const randomBelow = (limit: number): number => Math.floor(random.fraction() * limit);
  const network = createAppNetwork();
  const store = createInspectableStore(network.clock);
  const { open, close, done, clock, errors, connectionOf } = await startPostNetwork(
    { store },
    network,
  );
  const devices = ["ana", "ben"].flatMap((name) =>
    [0, hourMs, -50 * hourMs].map((clockSkewMs) => ({
      name,
      clockSkewMs,
      disk: createMemoryDevice(),
    })),
  );
  const logs: string[] = [];
  let faultRate = 0;
  const isFaulty = (): boolean => random.fraction() < faultRate;

  /**
   * Opens the nara on a device with injected faults.
   *
   * @param operations number of writes and requests after which the device crashes; by default it
   *   never crashes
   */
  const start = ({ name, clockSkewMs, disk }: (typeof devices)[number], operations = Infinity) => {
    const write: DeviceStore["write"] = (entries) =>
      operations-- <= 0 || isFaulty() ? Promise.reject(new Error("no disk")) : disk.write(entries);
    const wrapServer = (server: ServerApi): ServerApi => ({
      ...server,
      onMail: (listener) => server.onMail(() => isFaulty() || listener()),
      async request(method, params) {
        if (operations-- <= 0 || isFaulty()) return err("unavailable");
        const response = await server.request(method, params);
        return isFaulty() ? err("unavailable") : response;
      },
    });
    const onLog = (text: string) => logs.push(text);
    return open(name, { deviceStore: { ...disk, write }, clockSkewMs, wrapServer, onLog });
  };
  const syncAllDevices = async (): Promise<void> => {
    for (const device of devices) await close(await start(device));
  };

  const [inviter, invitee] = [await start(devices[0]!), await start(devices[3]!)];
  await done(invitee.acceptInvitation((await done(inviter.invite())).code));
  await close(inviter);
  await close(invitee);
  await syncAllDevices();

  faultRate = 0.1;
  const written: string[][] = [];
  let [rollbacks, letterCount] = [0, 0];
  let snapshot = await store.snapshot();
  const maybeRollBack = async (): Promise<void> => {
    if (++letterCount % 50 === 0) await store.restore(++rollbacks % 2 === 0 ? [] : snapshot);
    if (randomBelow(50) === 0) snapshot = await store.snapshot();
  };
  for (let session = 0; session < sessions; session++) {
    if (randomBelow(3) === 0) await close(await start(devices[randomBelow(6)]!, randomBelow(25)));
    const index = randomBelow(6);
    const friend = randomBelow(2) === 0 ? await start(devices[(index + 3) % 6]!) : undefined;
    const writer = await start(devices[index]!);
    if (randomBelow(5) === 0) connectionOf(writer).disconnect();
    const texts: string[] = [];
    for (let attempt = 0; texts.length < lettersPerSession; attempt++) {
      const text = `confidential ${session}.${attempt}`;
      // A letter whose save has failed must never appear.
      if ((await writer.writeLetter(writer.view().friends.all[0]!.key, text)).ok) texts.push(text);
      await clock.pass({ ms: randomBelow(500) });
      await maybeRollBack();
    }
    written.push(texts);
    for (const nara of friend ? [writer, friend] : [writer]) {
      connectionOf(nara).disconnect();
      await close(nara);
    }
  }
  expect(rollbacks).toBeGreaterThan(2);

  faultRate = 0;
  // A mailbox holds 50 letters per sender, so draining the backlog takes several sessions.
  for (let round = 0; round < 5; round++) await syncAllDevices();
  const orders = new Set<string>();
  const exports = new Set<string>();
  for (const device of devices) {
    const nara = await start(device);
    const letters = (await done(nara.historyWith(nara.view().friends.all[0]!.key))).filter(
      ({ type }) => type === "letter",
    );
    const texts = letters.map(({ text }) => text);
    expect(texts).toHaveLength(sessions * lettersPerSession);
    for (const batch of written)
      expect(texts.filter((text) => batch.includes(text))).toEqual(batch);
    expect(letters.filter(({ isMine, state }) => isMine && state !== "delivered")).toEqual([]);
    orders.add(texts.join());
    exports.add(await done(nara.exportUserData()));
    await close(nara);
  }
  expect(orders.size).toBe(1);
  expect(exports.size).toBe(2);

  const visible = searchableText([...store.everWritten, ...logs]);
  const secrets = ["ana", "ben"].flatMap((name) => [
    `${name} of the seed`,
    createIdentity(bindSoul(seedOf(`${name} of the seed`), name), name).soulText,
  ]);
  expect(visible.includes(inviter.runtime.me.publicKey)).toBe(true);
  expect(["confidential", ...secrets].filter((secret) => visible.includes(secret))).toEqual([]);
  expect(errors).toEqual([]);
});
