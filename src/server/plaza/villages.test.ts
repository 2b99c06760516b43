import { once } from "node:events";
import { connect, createServer, type Server, type Socket } from "node:net";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { noMesh } from "../../adapters/no-mesh.ts";
import { createStreamPlaza } from "../../adapters/plaza/mqtt-node.ts";
import { listen } from "../../adapters/plaza/test-broker.ts";
import { connectToVillage } from "../../adapters/plaza/village-connection.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import type { LogLine } from "../../nara/base/ports.ts";
import { chauTopic } from "../../nara/events/chau.ts";
import { type Identity, mintIdentity } from "../../nara/identity/identity.ts";
import { isVillageResidentName } from "../../nara/identity/names.ts";
import { createNara } from "../../nara/nara.ts";
import { createVirtualClock, type VirtualClock } from "../../nara/testing/virtual-clock.ts";
import { sourceOfAddress } from "../entry/sources.ts";
import { clientWarnings, plazaClientLimits, villageLimits } from "../limits.ts";
import { createResidentNara } from "../residents/resident-nara.ts";
import {
  openJoinedClient,
  openRawClient,
  publishPacket,
  type RawClient,
  subscribePacket,
  warningsTo,
} from "../testing.ts";
import { tcpClient } from "./client-connection.ts";
import { createSharedLimits } from "./shared-limits.ts";
import { createVillages, type Villages } from "./villages.ts";

const heardBytes = 150_000;

let clock: VirtualClock;
let villages: Villages;
let residents: Identity[];
let lines: LogLine[];
let server: Server;
let port: number;
/** Where the next reader goes, and where it comes from. */
let next: { village: string; from: string };
/** The server's end of the last connection. */
let accepted: Socket;
beforeEach(async () => {
  clock = createVirtualClock();
  residents = [];
  lines = [];
  villages = createVillages({
    clock,
    random: createSystemRandom(),
    crypto: createNobleCrypto(),
    log: () => {},
    sharedLimits: createSharedLimits(
      { ...plazaClientLimits, packetsPerAddress: { perSecond: 0.001, burst: 100 } },
      warningsTo(lines),
    ),
    limits: {
      ...villageLimits,
      maxVillages: 3,
      heardByResidents: { maxBytes: heardBytes, bytesPerMessage: 0 },
    },
    createResident: (identity, ports) => {
      residents.push(identity);
      return createResidentNara({ identity, ports });
    },
  });
  server = createServer((socket) => {
    accepted = socket;
    villages.admit(next.village, tcpClient(socket, sourceOfAddress(next.from)));
  });
  port = await listen(server);
});
afterEach(async () => {
  await villages.stop();
  server.close();
});

const visit = async (village: string, from = "192.0.2.1", name = "reader") => {
  next = { village, from };
  const reader = await openJoinedClient(port, name);
  const left = once(accepted, "close");
  const leave = async (): Promise<void> => {
    reader.socket.destroy();
    await left;
  };
  return { ...reader, leave };
};
const listenIn = async (village: string) => {
  const reader = await visit(village);
  reader.send(subscribePacket("nara/#"));
  await reader.waitFor("suback");
  return reader;
};

test("readers of one website hear each other, and those of another website do not", async () => {
  const alice = await listenIn("blog.example");
  const bob = await listenIn("news.example");
  const carol = await visit("blog.example");
  carol.send(publishPacket("nara/plaza/howdy", "from carol"));
  expect(await alice.waitFor("publish")).toMatchObject({ payload: Buffer.from("from carol") });
  const dave = await visit("news.example");
  dave.send(publishPacket("nara/plaza/howdy", "from dave"));
  expect(await bob.waitFor("publish")).toMatchObject({ payload: Buffer.from("from dave") });
});

test("residents have names that tell them from readers", async () => {
  await visit("blog.example");
  await clock.advance(1_000);
  expect(residents).toHaveLength(villageLimits.residents);
  expect(residents.every(({ name, bondValid }) => bondValid && isVillageResidentName(name))).toBe(
    true,
  );
});

test("each village has residents of its own, which stay for a reader who goes from page to page", async () => {
  const firstVisit = await visit("blog.example");
  await visit("news.example");
  await clock.advance(1_000);
  expect(new Set(residents.map(({ id }) => id)).size).toBe(2 * villageLimits.residents);
  await firstVisit.leave();
  await clock.advance(villageLimits.keptEmptyMs / 2);
  await visit("blog.example");
  await clock.advance(villageLimits.keptEmptyMs);
  expect(residents).toHaveLength(2 * villageLimits.residents);
});

/** Expects that the server refuses a reader from this address. */
const expectRefusal = async (village: string, from: string): Promise<void> => {
  next = { village, from };
  await (await openRawClient(port)).closed;
};

/** Expects that these readers are still connected. */
const expectAnswers = async (readers: readonly RawClient[]): Promise<void> => {
  for (const reader of readers) {
    reader.send({ cmd: "pingreq" });
    await reader.waitFor("pingresp");
  }
};

test("a new village gets the place of an empty one", async () => {
  const alice = await visit("blog.example", "192.0.2.1");
  const bob = await visit("news.example", "192.0.2.2");
  await visit("music.example", "192.0.2.3");
  await bob.leave();
  await visit("shop.example", "192.0.2.4");
  await expectAnswers([alice]);
});

test("one address can only open a few villages in a short time", async () => {
  const { openings, openingsAlwaysPerAddress } = villageLimits;
  const ofOne = openings.burst / 4 + openingsAlwaysPerAddress.burst;
  for (let count = 0; count < ofOne; count++) await (await visit(`${count}.example`)).leave();
  await expectRefusal("another.example", "192.0.2.1");
  await visit("another.example", "192.0.2.2");
});

/** Four addresses open as many villages as they can. */
const openAsManyAsPossible = async (): Promise<void> => {
  const { openings, openingsAlwaysPerAddress } = villageLimits;
  const ofOne = openings.burst / 4 + openingsAlwaysPerAddress.burst;
  for (let count = 0; count < 4 * ofOne; count++) {
    await visit(`${count}.example`, `192.0.2.${count % 4}`);
  }
};

test("all addresses together can only open some villages in a short time", async () => {
  await openAsManyAsPossible();
  await visit("blog.example", "198.51.100.1");
  await expectRefusal("another.example", "198.51.100.1");
  await clock.advance(1_000 / villageLimits.openings.perSecond);
  await visit("another.example", "198.51.100.1");
});

test("a few addresses that open many villages cannot keep another one from opening its village", async () => {
  await openAsManyAsPossible();
  await expectRefusal("another.example", "192.0.2.1");
  await visit("blog.example", "198.51.100.1");
});

test("idle readers from many addresses cannot keep others from opening villages", async () => {
  const first = await visit("first.example", "192.0.2.1");
  await visit("second.example", "192.0.2.2");
  await visit("third.example", "192.0.2.3");
  await visit("blog.example", "192.0.2.4");
  await first.closed;
});

test("the first reader of a village cannot close it later for all others", async () => {
  const founder = await visit("blog.example", "192.0.2.1");
  const readers = [
    await visit("blog.example", "192.0.2.2"),
    await visit("blog.example", "192.0.2.3"),
  ];
  await founder.leave();
  const other = await visit("first.example", "192.0.2.1");
  await visit("second.example", "192.0.2.1");
  await visit("third.example", "192.0.2.1");
  await other.closed;
  await expectAnswers(readers);
});

test("a few addresses that read in many villages cannot close those of others", async () => {
  const readers = [
    await visit("blog.example", "198.51.100.1"),
    await visit("blog.example", "198.51.100.2"),
  ];
  const inFirst = await visit("first.example", "192.0.2.1");
  await visit("first.example", "192.0.2.2");
  await visit("second.example", "192.0.2.1");
  await visit("second.example", "192.0.2.2");
  await visit("third.example", "192.0.2.1");
  await inFirst.closed;
  await expectAnswers(readers);
});

test("new residents replace those that have heard much, so that invented naras cannot fill the memory", async () => {
  const reader = await listenIn("blog.example");
  const passTimeUntil = (topic: string, count: number) =>
    vi.waitFor(
      async () => {
        await clock.advance(1_000);
        const said = reader.received.filter((one) => one.cmd === "publish" && one.topic === topic);
        expect(said.length).toBeGreaterThanOrEqual(count);
      },
      { timeout: 20_000 },
    );
  await passTimeUntil("nara/plaza/hey_there", villageLimits.residents);
  for (let count = 0; count < 3; count++) {
    reader.send(publishPacket("nara/plaza/howdy", "x".repeat(heardBytes / 3)));
  }
  await passTimeUntil("nara/plaza/chau", villageLimits.residents);
  await passTimeUntil("nara/plaza/hey_there", 2 * villageLimits.residents);
  expect(new Set(residents.map(({ id }) => id)).size).toBe(2 * villageLimits.residents);
  expect(reader.socket.destroyed).toBe(false);
});

test("a reader who speaks in another name is disconnected", async () => {
  for (const [topic, text] of [
    ["nara/plaza/hey_there", '{"hey_there":{"From":"invented"}}'],
    ["nara/newspaper/invented", "{}"],
    ["nara/plaza/social", '{"emitter":"invented"}'],
    ["nara/ledger/bob/response", '{"from":"reader","events":[{"hey_there":{"From":"invented"}}]}'],
  ] as const) {
    const reader = await visit("blog.example");
    reader.send(publishPacket(topic, text));
    await reader.closed;
  }
  expect(lines.map(({ text }) => text)).toEqual(
    Array(4).fill("cut off reader: spoke in the name of another nara"),
  );
});

test("one address can only have a few readers in a village", async () => {
  const speak = async (name: string, from: string) => {
    const reader = await visit("blog.example", from, name);
    reader.send(publishPacket(`nara/newspaper/${name}`, "{}"));
    return reader;
  };
  for (let count = 0; count < villageLimits.namesPerAddress.max; count++) {
    const reader = await speak(`reader-${count}`, "192.0.2.1");
    await expectAnswers([reader]);
    await reader.leave();
  }
  await (await speak("one-more", "192.0.2.1")).closed;
  await expectAnswers([await speak("reader-0", "192.0.2.1"), await speak("bob", "192.0.2.2")]);
});

/** A nara in the village. Its browser can die, or only its connection. */
const startGuest = (from: string) => {
  const random = createSystemRandom();
  const identity = mintIdentity(random.bytes(32));
  let socket: Socket | undefined;
  let hasDied = false;
  const open = (): Socket => {
    next = { village: "blog.example", from };
    socket = connect(port, "127.0.0.1");
    return hasDied ? socket.destroy() : socket;
  };
  const connection = connectToVillage(createStreamPlaza({ address: "", open }), noMesh);
  const ports = { clock, random, crypto: createNobleCrypto(), log: () => {}, ...connection };
  const nara = createNara({ identity, ports });
  nara.start();
  onTestFinished(() => void nara.stopWithoutChau());
  return {
    name: identity.name,
    stateOf: (name: string) => nara.view().neighbours.find((one) => one.name === name)?.online,
    plazaState: () => nara.view().plaza.state,
    loseConnection: () => socket?.destroy(),
    die: () => {
      hasDied = true;
      socket?.destroy();
    },
  };
};

/** Each second, the sockets get time to deliver what was sent. */
const passSecondsUntil = (maxSeconds: number, isDone: () => boolean): Promise<boolean> => {
  const endMs = clock.monotonicMs() + maxSeconds * 1_000;
  const passSecond = async (): Promise<boolean> => {
    await clock.advance(1_000);
    return isDone() || clock.monotonicMs() >= endMs;
  };
  return vi.waitUntil(passSecond, { interval: 10, timeout: 20_000 }).then(isDone);
};

const startGuestsThatHaveMet = async () => {
  const watcher = startGuest("192.0.2.1");
  await once(server, "connection");
  const reader = startGuest("192.0.2.2");
  expect(await passSecondsUntil(200, () => watcher.stateOf(reader.name) === "ONLINE")).toBe(true);
  return { reader, hasLeft: () => watcher.stateOf(reader.name) !== "ONLINE" };
};

test("a reader whose browser dies has left within a minute", async () => {
  const { reader, hasLeft } = await startGuestsThatHaveMet();
  expect(await passSecondsUntil(20, hasLeft)).toBe(false);
  reader.die();
  expect(await passSecondsUntil(60, hasLeft)).toBe(true);
});

test("a reader who connects again has not left", async () => {
  const { reader, hasLeft } = await startGuestsThatHaveMet();
  const listener = await listenIn("blog.example");
  expect(await passSecondsUntil(20, hasLeft)).toBe(false);
  reader.loseConnection();
  await vi.waitUntil(() => reader.plazaState() === "offline");
  await passSecondsUntil(35, () => reader.plazaState() !== "offline");
  await vi.waitUntil(() => reader.plazaState() === "open", { timeout: 20_000 });
  expect(await passSecondsUntil(60, hasLeft)).toBe(false);
  expect(listener.received).not.toContainEqual(expect.objectContaining({ topic: chauTopic }));
});

test("one address has the same limit of packets in all villages together", async () => {
  const pings = Buffer.from(Array.from({ length: 60 }, () => [0xc0, 0]).flat());
  const inFirst = await visit("first.example");
  inFirst.send(pings);
  await inFirst.waitFor("pingresp");
  const inSecond = await visit("second.example");
  inSecond.send(pings);
  await inSecond.closed;
});

test("readers of several villages cannot write more warnings into the log", async () => {
  for (const village of ["first.example", "second.example"]) {
    for (let count = 0; count < clientWarnings.burst; count++) {
      next = { village, from: "192.0.2.1" };
      const reader = await openRawClient(port);
      reader.send({ cmd: "pingreq" });
      await reader.closed;
    }
  }
  expect(lines.length).toBeGreaterThanOrEqual(clientWarnings.burst);
  expect(lines.length).toBeLessThan(2 * clientWarnings.burst);
});
