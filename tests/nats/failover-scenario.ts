/**
 * A failover scenario: real naras use two built servers behind a round-robin proxy, on three real
 * NATS nodes. The first tests check that the cluster behaves like a single server. Then a NATS node
 * and a server are killed.
 *
 * The tests share their state, so each one depends on those before it.
 */

import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { WebSocket as Socket } from "ws";
import { createSystemClock } from "../../src/adapters/clock.ts";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { socketUrl } from "../../src/adapters/plaza/plaza-url.ts";
import { createSystemRandom } from "../../src/adapters/random.ts";
import { connectToServer } from "../../src/adapters/server-connection.ts";
import { createMemoryDevice } from "../../src/app/testing/memory-device.ts";
import { createNara, type Nara, type Result } from "../../src/library/node.ts";
import { maxWrappedSoulBytes } from "../../src/nara/base/limits.ts";
import { mintIdentity } from "../../src/nara/identity/identity.ts";
import { createNara as createAnyNara } from "../../src/nara/nara.ts";
import { residentsOf } from "../server/support/fixtures.ts";
import { type RunningRelay, startRelay } from "../server/support/relay.ts";
import { fetchPath, newsOf, statusAt } from "../server/support/web-client.ts";
import { seededBytes } from "../support/seeds/seeded-process.ts";
import { type NatsCluster, startNatsCluster } from "./nats-server.ts";
import { type RoundRobin, startRoundRobin } from "./round-robin.ts";

export interface FailoverScenario {
  /** Must be even, because the first half of the naras writes letters to the second half. */
  readonly villages: number;
  readonly villageSize: number;
  /** The signal that kills or freezes the NATS node. */
  readonly signal: "SIGKILL" | "SIGSTOP";
  /**
   * Whether to delay the crash until the naras have booted. By then, the residents have persisted
   * their state.
   */
  readonly waitsForBoot: boolean;
}

const residentCount = 3;
const anyColour = expect.stringMatching(/^#/);
const within = <Value>(seconds: number, check: () => Value | Promise<Value>) =>
  vi.waitFor(check, { timeout: seconds * 1000, interval: 200 });

export function describeFailover({
  villages,
  villageSize,
  signal,
  waitsForBoot,
}: FailoverScenario): void {
  let nats: NatsCluster;
  let proxy: RoundRobin;
  let relays: readonly RunningRelay[] = [];
  let restartsBefore: unknown;
  const naras: Nara[] = [];
  const pairs = () =>
    naras.slice(0, naras.length / 2).map((writer, index) => {
      const reader = naras.at(-1 - index) ?? writer;
      return { writer, reader, written: writtenBy(writer) };
    });
  const letters = new Map<Nara, string[]>();
  const writtenBy = (nara: Nara): string[] =>
    letters.get(nara) ?? letters.set(nara, []).get(nara) ?? [];

  const startServer = (port = 0) =>
    startRelay(
      [
        "--nats",
        nats.urls.join(),
        "--port",
        `${port}`,
        "--trust-proxy",
        "127.0.0.1",
        "--residents",
        `${residentCount}`,
        "--village-size",
        `${villageSize}`,
      ],
      { without: ["--plaza-tcp"] },
    );
  const metricPerServer = (metric: string) =>
    Promise.all(relays.map((relay) => relay.metric(metric)));
  const sumOf = async (metric: string) =>
    (await metricPerServer(metric)).reduce((sum, value) => sum + value);

  beforeAll(async () => {
    nats = await startNatsCluster();
    relays = await Promise.all([startServer(), startServer()]);
    proxy = await startRoundRobin(relays.map(({ server }) => server.port));
  });
  afterAll(async () => {
    await Promise.all(naras.map((nara) => nara.stop()));
    await Promise.all([proxy.stop(), ...relays.map(({ server }) => server.stop("SIGKILL"))]);
    await nats.stop();
  });

  async function writeLetters(): Promise<void> {
    for (const { writer, reader, written } of pairs()) {
      const text = `letter ${written.length}`;
      written.push(text);
      resultOf(await writer.writeLetter(keyOf(reader), text));
    }
  }
  async function expectEachLetterOnce(): Promise<void> {
    for (const { writer, reader, written } of pairs()) {
      const history = resultOf(await reader.historyWith(keyOf(writer)));
      const read = history.filter(({ type }) => type === "letter").map(({ text }) => text);
      expect(read.toSorted()).toEqual(written.toSorted());
    }
  }
  /**
   * Expects each nara to be connected, and to have seen a resident of its village after `sinceMs`.
   */
  async function expectAllPresent(sinceMs: number): Promise<void> {
    for (const nara of naras) {
      const online = nara.view().neighbours.filter(({ online }) => online === "ONLINE");
      const residents = online.filter((neighbour) => neighbour.isBootstrapPeer);
      expect(Math.max(...residents.map(({ lastSeenAtMs }) => lastSeenAtMs))).toBeGreaterThan(
        sinceMs,
      );
      expect({ residents: residents.length, others: online.length - residents.length }).toEqual({
        residents: residentCount,
        others: villageSize - 1,
      });
    }
    expect(await sumOf("tunnels")).toBe(naras.length);
    expect(await sumOf("plaza_clients")).toBe(naras.length);
    expect(await sumOf("residents")).toBe(villages * residentCount);
  }

  test("servers that start at the same time have the same residents, and find each other", async () => {
    const [here, there] = relays.map(({ server }) => residentsOf(server));
    expect(here).toHaveLength(residentCount);
    expect(there).toEqual(here);
    await within(60, async () => expect(await metricPerServer("servers")).toEqual([2, 2]));
  });

  test("newcomers fill one village after the other, and its residents greet them", async () => {
    while (naras.length < villages * villageSize) {
      // Each nara opens two connections, so round robin would send all tunnels to the same server.
      // An extra request shifts the rotation.
      if (naras.length % 2 === 1) await fetch(`${proxy.url}/healthz`);
      const nara = await createNara({ server: proxy.url, device: createMemoryDevice() });
      naras.push(nara);
      await nara.start();
      await within(60, () => expect(nara.view().me.bootstrapPeerCount).toBe(residentCount));
      // Wait until the other server has the new occupancy too, so that it does not overfill the
      // village.
      await within(60, async () =>
        expect(await metricPerServer("visitors")).toEqual([naras.length, naras.length]),
      );
    }
    await within(60, () => expectAllPresent(0));
    expect(await metricPerServer("tunnels")).not.toContain(0);
    expect(new Set(naras.map(bootstrapPeersOf)).size).toBe(villages);
    const isGreeted = (nara: Nara) =>
      nara.view().neighbours.some((neighbour) => neighbour.greetedMe);
    await within(60, () => expect(naras.filter((nara) => !isGreeted(nara))).toEqual([]));
  });

  test("a name belongs to one key on both servers and in all villages", async () => {
    const last = naras.at(-1);
    for (const name of [last?.name ?? "", bootstrapPeersOf(last).split(",")[0] ?? ""])
      for (const relay of relays) {
        const { outcome } = await relay.handshake(name, { keyOwner: "mallory" });
        expect(outcome).toBe(`1008 the name ${name} belongs to another key here`);
      }
  });

  test("both servers serve the card and the news stream of each nara", async () => {
    for (const { server } of relays)
      for (const nara of [naras[0], naras.at(-1)]) {
        // A card needs the aura, which arrives with the first newspaper, after the hey_there.
        const news = { publicKey: keyOf(nara), isOnline: true, aura: { primary: anyColour } };
        await within(60, async () =>
          expect(await newsOf(server, nara?.name ?? "")).toMatchObject(news),
        );
        expect(await statusAt(server, `/card/${nara?.name}.png`)).toBe(200);
      }
  });

  test("a wrapped soul that is uploaded to one server can be downloaded exactly once, from either server", async () => {
    const [path, body] = [`/rendezvous/${"a".repeat(64)}`, seededBytes(maxWrappedSoulBytes)];
    expect((await fetch(proxy.url + path, { method: "PUT", body })).status).toBe(201);
    const responses = await Promise.all(relays.map(({ server }) => fetchPath(server, path)));
    expect(responses.map(({ status }) => status).toSorted()).toEqual([200, 204]);
    expect(responses.some(({ bytes }) => bytes.equals(body))).toBe(true);
  });

  test("naras in different villages become friends through an invitation, and receive letters", async () => {
    const befriend = async ({ writer, reader }: ReturnType<typeof pairs>[number]) => {
      expect(bootstrapPeersOf(writer)).not.toBe(bootstrapPeersOf(reader));
      resultOf(await writer.acceptInvitation(resultOf(await reader.invite()).code));
      await within(60, () => expect(reader.view().friends.all).toHaveLength(1));
    };
    await Promise.all(pairs().map(befriend));
    await writeLetters();
    await within(60, expectEachLetterOnce);
  });

  test("after a node and a server are killed, all naras reconnect and have each letter exactly once", async () => {
    if (waitsForBoot)
      await within(150, () => expect(naras.some((nara) => nara.view().me.booting)).toBe(false));
    restartsBefore = naras.map(restartsSeenBy);
    const hosted = await metricPerServer("villages_hosted");
    const killed = relays[hosted.indexOf(Math.max(...hosted))];
    const writing = setInterval(writeLetters, 1500);
    // The last letters are written during the failover, so that no later letter can mask a lost
    // notification.
    const lastLetter = setTimeout(clearInterval, 15_000, writing);
    onTestFinished(() => {
      for (const timer of [writing, lastLetter]) clearTimeout(timer);
    });
    await writeLetters();
    // Both servers are connected to the first node.
    nats.nodes[0]?.signal(signal);
    await killed?.server.stop("SIGKILL");
    const killedAtMs = Date.now();
    // Restart the killed server, so that two servers compete for the leases of its villages.
    const restarted = await startServer(killed?.server.port);
    relays = relays.map((relay) => (relay === killed ? restarted : relay));

    await within(120, () => expectAllPresent(killedAtMs));
    await within(120, expectEachLetterOnce);
    expect(await sumOf("villages_hosted")).toBe(villages);
  });

  test("guests of a website on different servers see each other and the same residents", async () => {
    const guests = relays.map(({ server }) => startGuest(server.url));
    await within(60, () => {
      const [here, there] = guests.map((guest) =>
        [guest.name, ...guest.neighbours().map(({ name }) => name)].toSorted(),
      );
      expect(here).toHaveLength(4);
      expect(there).toEqual(here);
    });
  });

  test("a new village opens while the NATS node is still down", async () => {
    const nara = await createNara({ server: proxy.url });
    onTestFinished(nara.stop);
    await nara.start();
    await within(60, () => expect(bootstrapPeersOf(nara).split(",")).toHaveLength(residentCount));
    expect(naras.map(bootstrapPeersOf)).not.toContain(bootstrapPeersOf(nara));
  });

  test("no nara has counted a restart since the crash", () => {
    expect(naras.map(restartsSeenBy)).toEqual(restartsBefore);
  });

  test("a new device restores all letters from the soul alone, although a node has failed", async () => {
    const [writer, reader] = [naras[0], naras.pop()];
    if (writer === undefined || reader === undefined) throw new Error("the scenario has no naras");
    resultOf(await reader.syncNow());
    await Promise.all([writer.stop(), reader.stop()]);
    const { soul, name } = reader;
    const restored = await createNara({
      server: proxy.url,
      soul,
      name,
      device: createMemoryDevice(),
    });
    naras.push(restored);
    await restored.start();
    await within(60, expectEachLetterOnce);
  });
}

const keyOf = (nara: Nara | undefined): string => nara?.view().me.publicKey ?? "";

/**
 * Returns the names of a nara's bootstrap peers (its village's residents), sorted and
 * comma-separated.
 */
const bootstrapPeersOf = (nara: Nara | undefined): string =>
  (nara?.view().neighbours ?? [])
    .flatMap(({ name, isBootstrapPeer }) => (isBootstrapPeer ? name : []))
    .toSorted()
    .join();

function restartsSeenBy(nara: Nara): Readonly<Record<string, number>> {
  const { me, neighbours } = nara.view();
  return Object.fromEntries([me, ...neighbours].map(({ name, restarts }) => [name, restarts]));
}

function resultOf<Value>(result: Result<Value, unknown>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

function startGuest(server: string) {
  const [clock, random, crypto] = [createSystemClock(), createSystemRandom(), createNobleCrypto()];
  const identity = mintIdentity(random.bytes(32));
  const connection = connectToServer({
    identity,
    clock,
    random,
    keyPair: crypto.keyPair(identity.soul.seed),
    plazaUrl: socketUrl("mqtt/blog.example", server),
    villageKind: "website",
    openSocket: (url, protocols) => new Socket(url, protocols) as unknown as WebSocket,
  });
  const ports = { clock, random, crypto, log: () => {}, ...connection };
  const guest = createAnyNara({ identity, ports });
  onTestFinished(guest.stop);
  guest.start();
  return guest;
}
