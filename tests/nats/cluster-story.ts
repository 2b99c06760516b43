/**
 * Two built servers on three real NATS nodes, behind a round-robin proxy, with real naras. They pass the tests of
 * one server. Then a node and a server are killed. Each test goes on where the one before has ended.
 */
import { randomBytes } from "node:crypto";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { WebSocket as Socket } from "ws";
import { createSystemClock } from "../../src/adapters/clock.ts";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { createSystemRandom } from "../../src/adapters/random.ts";
import { connectToServer, socketUrl } from "../../src/adapters/server-connection.ts";
import { createNara, type LibraryNara, type Outcome } from "../../src/index.ts";
import { maxWrappedSoulBytes } from "../../src/nara/base/limits.ts";
import { mintIdentity } from "../../src/nara/identity/identity.ts";
import { createNara as createAnyNara, type Nara } from "../../src/nara/nara.ts";
import { createMemoryDevice } from "../../src/nara/testing/memory-device.ts";
import { residentsOf } from "../server/support/fixtures.ts";
import { type RunningRelay, startRelay } from "../server/support/relay.ts";
import { ask, newsOf, statusAt } from "../server/support/web-client.ts";
import { type NatsCluster, startNatsCluster } from "./nats-server.ts";
import { type RoundRobin, startRoundRobin } from "./round-robin.ts";

export interface ClusterStory {
  /** An even number, because the first half writes letters to the second half. */
  readonly villages: number;
  readonly villageSize: number;
  /** What ends the NATS node. */
  readonly signal: "SIGKILL" | "SIGSTOP";
  /** The crash waits until the naras have finished their boot. By then, the residents have a backup. */
  readonly waitsForBoot: boolean;
}

const residentCount = 3;
const within = <Value>(seconds: number, check: () => Value | Promise<Value>) =>
  vi.waitFor(check, { timeout: seconds * 1000, interval: 200 });

export function clusterStory({ villages, villageSize, signal, waitsForBoot }: ClusterStory): void {
  let nats: NatsCluster;
  let proxy: RoundRobin;
  let relays: readonly RunningRelay[] = [];
  let restartsBefore: unknown;
  const naras: LibraryNara[] = [];
  const pairs = () =>
    naras.slice(0, naras.length / 2).map((writer, at) => {
      const reader = naras.at(-1 - at) ?? writer;
      return { writer, reader, written: writtenBy(writer) };
    });
  const letters = new Map<LibraryNara, string[]>();
  const writtenBy = (nara: LibraryNara): string[] =>
    letters.get(nara) ?? letters.set(nara, []).get(nara) ?? [];

  const startOne = (port = 0) =>
    startRelay(
      [
        ...["--nats", nats.urls.join(), "--port", `${port}`, "--trust-proxy", "127.0.0.1"],
        ...["--residents", `${residentCount}`, "--village-size", `${villageSize}`],
      ],
      { without: ["--souls", "--plaza-tcp", "--mesh-ports"] },
    );
  const ofEach = (metric: string) => Promise.all(relays.map((relay) => relay.metric(metric)));
  const sumOf = async (metric: string) => (await ofEach(metric)).reduce((sum, one) => sum + one);

  beforeAll(async () => {
    nats = await startNatsCluster();
    relays = await Promise.all([startOne(), startOne()]);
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
  /** Each nara is connected, and has heard a resident of its village since then. */
  async function expectAllPresent(sinceMs: number): Promise<void> {
    for (const nara of naras) {
      const online = nara.view().neighbours.filter(({ online }) => online === "ONLINE");
      const guides = online.filter((one) => one.isGuide);
      expect(Math.max(...guides.map((one) => one.lastSeenAtMs))).toBeGreaterThan(sinceMs);
      expect({ guides: guides.length, others: online.length - guides.length }).toEqual({
        guides: residentCount,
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
    await within(60, async () => expect(await ofEach("servers")).toEqual([2, 2]));
  });

  test("newcomers fill one village after the other, and its residents greet them", async () => {
    while (naras.length < villages * villageSize) {
      // The proxy alone would send all tunnels to one server, because each nara opens two connections.
      if (naras.length % 2 === 1) await fetch(`${proxy.url}/healthz`);
      const nara = await createNara({ server: proxy.url, device: createMemoryDevice() });
      naras.push(nara);
      nara.start();
      await within(60, () => expect(nara.view().me.guideCount).toBe(residentCount));
      // The other server hears a moment later that the village is full.
      await within(60, async () =>
        expect(await ofEach("visitors")).toEqual([naras.length, naras.length]),
      );
    }
    await within(60, () => expectAllPresent(0));
    expect(await ofEach("tunnels")).not.toContain(0);
    expect(new Set(naras.map(guidesOf)).size).toBe(villages);
    const isGreeted = (nara: LibraryNara) => nara.view().neighbours.some((one) => one.greetedMe);
    await within(60, () => expect(naras.filter((nara) => !isGreeted(nara))).toEqual([]));
  });

  test("a name has one key at both servers and in all villages", async () => {
    const last = naras.at(-1);
    for (const name of [last?.name ?? "", guidesOf(last).split(",")[0] ?? ""])
      for (const relay of relays) {
        const { outcome } = await relay.shakeHands(name, { keyOwner: "mallory" });
        expect(outcome).toBe(`1008 the name ${name} belongs to another key here`);
      }
  });

  test("both servers show the card and the news of each nara", async () => {
    for (const { server } of relays)
      for (const nara of [naras[0], naras.at(-1)]) {
        const news = { publicKey: keyOf(nara), isOnline: true };
        expect(await newsOf(server, nara?.name ?? "")).toMatchObject(news);
        expect(await statusAt(server, `/card/${nara?.name}.png`)).toBe(200);
      }
  });

  test("a nara that moves is left at one server, and is fetched once at any", async () => {
    const [path, body] = [`/rendezvous/${"a".repeat(64)}`, randomBytes(maxWrappedSoulBytes)];
    expect((await fetch(proxy.url + path, { method: "PUT", body })).status).toBe(201);
    const answers = await Promise.all(relays.map(({ server }) => ask(server, path)));
    expect(answers.map(({ status }) => status).toSorted()).toEqual([200, 204]);
    expect(answers.some(({ bytes }) => bytes.equals(body))).toBe(true);
  });

  test("naras of different villages become friends by an invitation, and get letters", async () => {
    const befriend = async ({ writer, reader }: ReturnType<typeof pairs>[number]) => {
      expect(guidesOf(writer)).not.toBe(guidesOf(reader));
      resultOf(await writer.acceptInvitation(resultOf(await reader.invite()).code));
      await within(60, () => expect(reader.view().friends.all).toHaveLength(1));
    };
    await Promise.all(pairs().map(befriend));
    await writeLetters();
    await within(60, expectEachLetterOnce);
  });

  test("after a node and a server were killed, all are back and have each letter once", async () => {
    if (waitsForBoot)
      await within(150, () => expect(naras.some((nara) => nara.view().me.booting)).toBe(false));
    restartsBefore = naras.map(restartsSeenBy);
    const hosted = await ofEach("villages_hosted");
    const killed = relays[hosted.indexOf(Math.max(...hosted))];
    const writing = setInterval(writeLetters, 1500);
    // The last letters are written during the failover, so no later letter makes up for a lost notification.
    const lastLetter = setTimeout(clearInterval, 15_000, writing);
    onTestFinished(() => {
      for (const timer of [writing, lastLetter]) clearTimeout(timer);
    });
    await writeLetters();
    // Both servers are connected to the first node.
    nats.nodes[0]?.signal(signal);
    await killed?.server.stop("SIGKILL");
    const killedAtMs = Date.now();
    // Now two servers could take the residents over.
    const restarted = await startOne(killed?.server.port);
    relays = relays.map((relay) => (relay === killed ? restarted : relay));

    await within(120, () => expectAllPresent(killedAtMs));
    await within(120, expectEachLetterOnce);
    expect(await sumOf("villages_hosted")).toBe(villages);
  });

  test("readers of a website at different servers meet each other and the same residents", async () => {
    const readers = relays.map(({ server }) => startReader(server.url));
    await within(60, () => {
      const [here, there] = readers.map((reader) =>
        [reader.name, ...reader.view().neighbours.map(({ name }) => name)].toSorted(),
      );
      expect(here).toHaveLength(4);
      expect(there).toEqual(here);
    });
  });

  test("a new village opens while the node is still away", async () => {
    const nara = await createNara({ server: proxy.url });
    onTestFinished(nara.stop);
    nara.start();
    await within(60, () => expect(guidesOf(nara).split(",")).toHaveLength(residentCount));
    expect(naras.map(guidesOf)).not.toContain(guidesOf(nara));
  });

  test("nobody has counted a restart since the crash", () => {
    expect(naras.map(restartsSeenBy)).toEqual(restartsBefore);
  });

  test("a new device gets all letters from the soul alone, although a node has failed", async () => {
    const [writer, reader] = [naras[0], naras.pop()];
    if (writer === undefined || reader === undefined) throw new Error("the story has no naras");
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
    restored.start();
    await within(60, expectEachLetterOnce);
  });
}

const keyOf = (nara: LibraryNara | undefined): string => nara?.view().me.publicKey ?? "";

/** Their names, with commas. */
const guidesOf = (nara: LibraryNara | undefined): string =>
  (nara?.view().neighbours ?? [])
    .flatMap(({ name, isGuide }) => (isGuide ? name : []))
    .toSorted()
    .join();

function restartsSeenBy(nara: LibraryNara): Readonly<Record<string, number>> {
  const { me, neighbours } = nara.view();
  return Object.fromEntries([me, ...neighbours].map(({ name, restarts }) => [name, restarts]));
}

function resultOf<Value>(outcome: Outcome<Value>): Value {
  if (!outcome.ok) throw new Error(outcome.refusal);
  return outcome.value;
}

function startReader(server: string): Nara {
  const [clock, random, crypto] = [createSystemClock(), createSystemRandom(), createNobleCrypto()];
  const identity = mintIdentity(random.bytes(32));
  const connection = connectToServer({
    ...{ identity, clock, random, keyPair: crypto.keyPair(identity.soul.seed) },
    ...{ plazaUrl: socketUrl("mqtt/blog.example", server), relayUrl: "", isOnWebsite: true },
    WebSocket: Socket as unknown as typeof WebSocket,
  });
  const ports = { clock, random, crypto, log: () => {}, ...connection };
  const reader = createAnyNara({ identity, ports });
  onTestFinished(reader.stop);
  reader.start();
  return reader;
}
