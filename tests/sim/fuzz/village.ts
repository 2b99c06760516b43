/**
 * A server's village: persisted residents, and pages that run the whole app. Each user has two
 * devices, opens the other one at every start, and writes letters to a friend.
 */
import { type AppNara, createAppNara } from "../../../src/app/app-nara.ts";
import type { DeviceStore } from "../../../src/app/base/app-ports.ts";
import { hpke } from "../../../src/app/base/hpke.ts";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import type { Schedule } from "../../../src/lab/faults/schedule.ts";
import {
  createMemoryServer,
  type MemoryConnection,
} from "../../../src/server/testing/memory-server.ts";
import type { SimulatedNara } from "../../../src/simulation/simulated-nara.ts";
import { realCrypto } from "../../support/network.ts";
import { createWorld } from "../world.ts";
import { pollServicesIn } from "./poll.ts";
import { createServer } from "./server.ts";
import { cancelAll, linkQuality, memberOf, type Testbed } from "./testbed.ts";

/** Each user writes a letter in one of this many minutes. */
const minutesPerLetter = 3;

interface User {
  readonly page: SimulatedNara;
  /** Returns the instance that is running, or that ran last. */
  app(): AppNara;
}

interface Letter {
  readonly from: User;
  readonly to: User;
  readonly text: string;
}

export function createVillage(schedule: Schedule): Testbed {
  const { seed, residents: residentCount, naras } = schedule;
  const servicesOf = pollServicesIn(schedule);
  // Mail is encrypted to the naras' keys, so they must be real.
  const world = createWorld({ seed, linkQuality, crypto: realCrypto, servicesOf });
  const server = createServer(world, { residentCount, plaza: "own" });
  const api = createMemoryServer(world.clock, { store: server.store, latencyMs: 40 });
  const random = world.random.fork("letters");

  const addUser = (name: string): User => {
    const devices = [createMemoryDevice(), createMemoryDevice()];
    let current: { readonly app: AppNara; readonly connection: MemoryConnection } | undefined;
    const page = server.addPage(name, (deps) => {
      const run = page.starts();
      const isAlive = (): boolean => page.starts() === run && page.state() !== "down";
      const connection = api.createConnection({ name, key: page.publicKey });
      const device = untilDeath(devices[run % devices.length]!, isAlive);
      current = { connection, app: createAppNara({ ...deps, hpke, device, server: connection }) };
      return current.app;
    });
    world.plaza.onConnection(({ clientId, isOpen }) => {
      if (clientId !== name) return;
      if (isOpen) void current?.connection.connect();
      else current?.connection.disconnect();
    });
    return { page, app: () => current!.app };
  };
  const users = naras.map(({ name }) => addUser(name));

  const isUp = ({ page }: User): boolean => page.state() === "up";
  const invited = new Set<User>();
  /** The letters that their author's page has reported as saved. */
  const letters: Letter[] = [];
  const notes = new Map<User, string>();
  let letterCount = 0;

  const befriend = async (inviter: User, invitee: User): Promise<void> => {
    invited.add(invitee);
    const invitation = await inviter.app().invite();
    const isAccepted =
      invitation.ok &&
      isUp(invitee) &&
      (await invitee.app().acceptInvitation(invitation.value.code)).ok;
    if (!isAccepted) invited.delete(invitee);
  };

  const writeLetter = async (from: User, to: User): Promise<void> => {
    const text = `Letter ${++letterCount}`;
    const saved = await from.app().writeLetter(to.page.publicKey, text);
    if (saved.ok) letters.push({ from, to, text });
  };

  const writeNote = async (user: User): Promise<void> => {
    const text = `The note of ${user.page.name}`;
    if ((await user.app().writeNote(text)).ok) notes.set(user, text);
  };

  const checkDevice = async (user: User): Promise<void> => {
    const lack = (what: string) =>
      world.judge.report("user-data", `a device of ${user.page.name} lacks ${what}`);
    for (const { from, to, text } of letters) {
      if (from !== user && to !== user) continue;
      world.judge.count("user-data");
      const history = await user.app().historyWith((from === user ? to : from).page.publicKey);
      const copies = history.ok ? history.value.filter((entry) => entry.text === text).length : 0;
      if (copies !== 1)
        lack(`exactly one copy of "${text}" from ${from.page.name} to ${to.page.name}`);
    }
    const stored = await user.app().readNote();
    if (notes.has(user) && (!stored.ok || stored.value.note?.text !== notes.get(user)))
      lack("the note");
  };

  const switchDevices = async (): Promise<void> => {
    await Promise.all([...users.map(({ page }) => page.leave()), world.pass({ seconds: 5 })]);
    for (const { page } of users) page.start();
    await world.pass({ seconds: 45 });
  };

  return {
    world,
    server,
    ...(schedule.hasImpostor && { reservedName: server.addPage("anna").name }),
    members: new Map(users.map(({ page }) => [page.name, memberOf(page, world)])),
    blockPlaza: (name) =>
      name === undefined
        ? cancelAll(world.naras.map((nara) => world.plaza.block(nara.name)))
        : server.disconnect(name),
    act() {
      for (const [index, user] of users.entries()) {
        if (!isUp(user)) continue;
        if (!notes.has(user)) void writeNote(user);
        const inviter = users[index - 1];
        if (inviter && isUp(inviter) && !invited.has(user)) void befriend(inviter, user);
        const friend = users[index + (random.fraction() < 0.5 ? 1 : -1)];
        if (friend && random.fraction() < 1 / minutesPerLetter) void writeLetter(user, friend);
      }
    },
    async check() {
      await world.judge.checkConvergence();
      await world.judge.findForgeries();
      // A letter may be only on a device that is closed, so both are opened once before the check.
      for (let round = 0; round < 4; round++) {
        await switchDevices();
        if (round >= 2) await Promise.all([...users.map(checkDevice), world.pass({ seconds: 1 })]);
      }
    },
  };
}

/** Promises outlive a crashed page in the simulator, but their writes must not reach its disk. */
const untilDeath = (device: DeviceStore, isAlive: () => boolean): DeviceStore => ({
  ...device,
  write: (entries) => (isAlive() ? device.write(entries) : new Promise(() => {})),
});
