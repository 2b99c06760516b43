/**
 * Slow tests of behaviour that operators rely on: readiness, broker failover, restarts, and many
 * users behind one IP address.
 */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, type TestContext, test, vi } from "vitest";
import { WebSocket } from "ws";
import { createSystemClock } from "../../../src/adapters/clock.ts";
import { socketUrl } from "../../../src/adapters/plaza/plaza-url.ts";
import { createSystemRandom } from "../../../src/adapters/random.ts";
import { connectToServer } from "../../../src/adapters/server-connection.ts";
import { createAppNara } from "../../../src/app/app-nara.ts";
import { teaseTopics } from "../../../src/app/base/characters.ts";
import { hpke } from "../../../src/app/base/hpke.ts";
import { createNara } from "../../../src/library/node.ts";
import { heyThereTopic } from "../../../src/nara/events/presence.ts";
import { decodeSyncEvent } from "../../../src/nara/events/sync-event.ts";
import { mintIdentity } from "../../../src/nara/identity/identity.ts";
import { findProgram } from "../../e2e/support/mosquitto.ts";
import { startProgram } from "../../e2e/support/program.ts";
import { freeRange } from "../../support/free-ports.ts";
import { browserHost } from "../../support/lively-village.ts";
import { realCrypto } from "../../support/network.ts";
import {
  eventually,
  filesIn,
  foldersForFile,
  nowNs,
  residentsOf,
  signerNamed,
} from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import { chatTopic, joinPlaza } from "../support/plaza-client.ts";
import { type RunningRelay, startRelay } from "../support/relay.ts";
import {
  buildFolder,
  publicMesh,
  type StartedServer,
  type StartOptions,
} from "../support/server.ts";
import { fetchPath, newsOf, statusAt } from "../support/web-client.ts";

const newFolder = foldersForFile();
const soon = (check: () => unknown) => vi.waitFor(check, { timeout: 60_000, interval: 100 });

async function relayFor(
  { onTestFinished }: TestContext,
  line: string,
  overrides: StartOptions = {},
) {
  const relay = await startRelay(line.split(" ").filter(Boolean), overrides);
  onTestFinished(relay.stop);
  return relay;
}

async function naraAt({ onTestFinished }: TestContext, { url }: StartedServer) {
  const nara = await createNara({ server: url });
  onTestFinished(nara.stop);
  await nara.start();
  return nara;
}

/**
 * Starts a nara that presents itself as a browser. Residents entertain only such naras, and the
 * library cannot create them.
 */
async function browserNaraAt({ onTestFinished }: TestContext, { url }: StartedServer) {
  const [clock, random] = [createSystemClock(), createSystemRandom()];
  const identity = mintIdentity(random.bytes(32));
  const connection = connectToServer({
    identity,
    keyPair: realCrypto.keyPair(identity.soul.seed),
    plazaUrl: socketUrl("mqtt", url),
    relayUrl: socketUrl("tunnel", url),
    openSocket: (url, protocols) =>
      new WebSocket(url, protocols) as unknown as globalThis.WebSocket,
    clock,
    random,
  });
  const ports = { clock, random, crypto: realCrypto, log: () => {}, ...connection };
  const nara = createAppNara({
    hpke,
    identity,
    host: browserHost,
    ports,
    server: connection.server,
  });
  onTestFinished(nara.stop);
  await nara.start();
  return nara;
}

const brokers = {
  plaza: { program: "mosquitto", scheme: "mqtt", options: ["-p"], ready: /version .* running/ },
  bus: {
    program: "nats-server",
    scheme: "nats",
    options: ["-a", "127.0.0.1", "--jetstream", "-p"],
    ready: /Server is ready/,
  },
};
const optionOf = { plaza: "--plaza", bus: "--nats" };

/** Prepares a broker without starting it. The broker has the same address after each start. */
async function brokerFor({ onTestFinished }: TestContext, component: keyof typeof brokers) {
  const { program, scheme, options, ready } = brokers[component];
  const command = findProgram(program);
  if (command === undefined) throw new Error(`Install it first: apt-get install ${program}`);
  const { first: port } = await freeRange();
  const all = [...options, `${port}`, ...(component === "bus" ? ["--store_dir", newFolder()] : [])];
  const start = async () => {
    const { pid = Number.NaN, stop } = await startProgram(command, all, ready);
    let lastSignal: NodeJS.Signals | undefined;
    onTestFinished(() => {
      if (lastSignal === "SIGSTOP") process.kill(pid, "SIGKILL");
      return stop();
    });
    return (signal: NodeJS.Signals): void => {
      lastSignal = signal;
      process.kill(pid, signal);
    };
  };
  return { url: `${scheme}://127.0.0.1:${port}`, start };
}

/**
 * Connects a client to each server, and returns a function that asserts that the two reach each
 * other.
 */
async function connectPages(
  component: keyof typeof brokers,
  here: RunningRelay,
  there: RunningRelay,
) {
  if (component === "bus") {
    const [alice, bob] = [await here.join("alice"), await there.join("bob")];
    return async () => {
      expect([await alice.fetchText(bob.address), await bob.fetchText(alice.address)]).toEqual([
        "200 bob",
        "200 alice",
      ]);
    };
  }
  const alice = await joinPlaza(here.server, "alice", { filter: chatTopic });
  const bob = await joinPlaza(there.server, "bob", { filter: chatTopic });
  return async () => {
    const text = `${nowNs()}`;
    alice.publish(chatTopic, `alice ${text}`);
    bob.publish(chatTopic, `bob ${text}`);
    await vi.waitFor(() => {
      expect(alice.texts()).toContain(`bob ${text}`);
      expect(bob.texts()).toContain(`alice ${text}`);
    }, 2000);
  };
}

describe.concurrent.each(["plaza", "bus"] as const)("the %s", (component) => {
  test.for(["SIGKILL", "SIGSTOP"] as const)(
    "is lost after %s: /readyz fails until it recovers, but the page is still served",
    async (signal, context) => {
      const broker = await brokerFor(context, component);
      const send = await broker.start();
      const line = `${optionOf[component]} ${broker.url}`;
      const [here, there] = [
        await relayFor(context, line, inProcess),
        await relayFor(context, line, inProcess),
      ];
      expect(await statusAt(here.server, "/readyz")).toBe(200);

      send(signal);
      await soon(async () =>
        expect(await fetchPath(here.server, "/readyz")).toMatchObject({
          status: 503,
          text: expect.stringContaining(component),
        }),
      );
      for (const path of ["/healthz", "/"]) expect(await statusAt(here.server, path)).toBe(200);

      if (signal === "SIGSTOP") send("SIGCONT");
      else await broker.start();
      for (const { server } of [here, there])
        await soon(async () => expect(await statusAt(server, "/readyz")).toBe(200));
      await soon(await connectPages(component, here, there));
    },
  );

  test.for(["dead", "hanging"])(
    "is reached even if its first address is %s",
    async (state, context) => {
      const [first, second] = [
        await brokerFor(context, component),
        await brokerFor(context, component),
      ];
      if (state === "hanging") (await first.start())("SIGSTOP");
      await second.start();
      const here = await relayFor(
        context,
        `${optionOf[component]} ${first.url},${second.url}`,
        inProcess,
      );
      const there = await relayFor(context, `${optionOf[component]} ${second.url}`, inProcess);
      await (await connectPages(component, here, there))();
    },
  );

  test.for(["SIGKILL", "SIGSTOP"] as const)(
    "fails over to its next address after %s, and pages stay connected",
    async (signal, context) => {
      const [first, second] = [
        await brokerFor(context, component),
        await brokerFor(context, component),
      ];
      const send = await first.start();
      await second.start();
      const here = await relayFor(
        context,
        `${optionOf[component]} ${first.url} ${optionOf[component]} ${second.url}`,
        inProcess,
      );
      const there = await relayFor(
        context,
        `${optionOf[component]} ${first.url},${second.url}`,
        inProcess,
      );
      // These clients never reconnect, so the check below proves that their connections survived.
      const expectContact = await connectPages(component, here, there);
      await expectContact();
      send(signal);
      await soon(() => {
        for (const { server } of [here, there]) expect(server.stderr()).toContain(second.url);
      });
      await soon(expectContact);
      expect(await statusAt(here.server, "/readyz")).toBe(200);
    },
  );
});

test.concurrent("on an external broker, residents welcome their own server's visitor and leave other naras alone", async (context) => {
  const dump = join(newFolder(), "dump");
  const openMesh = async () => `${(await publicMesh()).join(" ")} --allow-egress 127.0.0.1`;
  const elsewhere = await relayFor(context, await openMesh());
  const plaza = `--plaza mqtt://127.0.0.1:${elsewhere.server.mqttPort}`;
  const line = `${plaza} --residents 4 ${await openMesh()} --export-events ${dump}`;
  const { server } = await relayFor(context, line);
  const residents = residentsOf(server);
  for (const name of residents)
    await eventually(async () =>
      expect(await newsOf(server, name)).toMatchObject({ isOnline: true }),
    );
  // The stranger connects first, so a welcome for it would finish before the visitor's welcome.
  const stranger = await browserNaraAt(context, elsewhere.server);
  await eventually(async () => expect(await newsOf(server, stranger.name)).not.toBeNull());
  const visitor = await browserNaraAt(context, server);

  const doneTo = (name: string): string[] =>
    readFileSync(dump, "utf8")
      .split("\n")
      .map((line) => decodeSyncEvent(line))
      .flatMap((read) => {
        if (!read.ok || read.value.kind !== "social") return [];
        const { emitter, payload } = read.value;
        // Ignore random teases, which every nara sends now and then, as in the reference.
        const isMeant = payload.target === name && payload.reason !== "random";
        return isMeant && residents.includes(emitter) ? [payload.reason] : [];
      });
  await vi.waitFor(
    () => {
      process.kill(server.pid, "SIGUSR2");
      expect(doneTo(visitor.name)).toEqual(
        expect.arrayContaining([
          expect.toBeOneOf([...teaseTopics].map((topic) => `joke ${topic}`)),
          "wave",
        ]),
      );
      expect(visitor.view().activities.map(({ type }) => type)).toContain("wave");
    },
    { timeout: 60_000, interval: 1000 },
  );
  expect(doneTo(stranger.name)).toEqual([]);
  expect(stranger.view().postcards.carried).toBe(0);
});

const channelsOf = (colour: string) => Buffer.from(colour.slice(1), "hex");
/** An aura drifts with its nara's uptime, so two newspapers can differ slightly. */
const nearColour = (expected: string) =>
  expect.toSatisfy((colour: string) =>
    channelsOf(expected).every((value, index) => Math.abs(value - channelsOf(colour)[index]!) <= 2),
  );

test.concurrent.for(["SIGTERM", "SIGKILL"] as const)(
  "after %s, a nara keeps its appearance, and another key cannot impersonate it",
  async (signal, context) => {
    const folder = newFolder();
    const start = () => relayFor(context, `--residents 2 --data-dir ${folder}`);
    const { server: before } = await start();
    const nara = await naraAt(context, before);
    const { aura, personality, publicKey } = await eventually(async () => {
      const news = await newsOf(before, nara.name);
      expect(news?.aura.primary).toMatch(/^#/);
      return news!;
    });
    // The server persists appearances only periodically, so wait for the write before killing it.
    if (signal === "SIGKILL")
      await eventually(() => expect(Object.values(filesIn(folder)).join()).toContain(aura.primary));
    await before.stop(signal);
    await nara.stop();

    const { server: after } = await start();
    const sameAura = { primary: nearColour(aura.primary), secondary: nearColour(aura.secondary) };
    const appearance = { aura: sameAura, personality, publicKey };
    // Its online state is not checked: the residents never saw it leave, so they may presume it online.
    expect(await newsOf(after, nara.name)).toMatchObject(appearance);
    const mallory = await joinPlaza(after, "mallory", { at: "tcp", filter: heyThereTopic });
    for (const name of residentsOf(after)) await mallory.waitForMessage(`"emitter":"${name}"`);
    for (const name of [nara.name, "mallory"])
      mallory.publish(heyThereTopic, signerNamed(name, "mallory").heyThere(nowNs()));
    await eventually(async () => expect(await newsOf(after, "mallory")).not.toBeNull());
    // If the crash came before the residents persisted their state, they accept mallory's key until
    // they have checked the name with the relay.
    await eventually(async () => expect(await newsOf(after, nara.name)).toMatchObject(appearance));
  },
);

test("a school class of 100 behind one IP address uses the page, the plaza, tunnels and a village at once", async (context) => {
  const relay = await relayFor(context, "");
  const from = "127.1.0.1";
  const files = Object.keys(filesIn(join(buildFolder, "page"))).filter(
    (name) => !name.endsWith(".br"),
  );
  const joinAt = (at: string, name: string) =>
    joinPlaza(relay.server, name, { from, at, filter: "nara/plaza/#" });
  const attend = async (name: string) => {
    for (const file of files) {
      const headers = { "accept-encoding": "gzip" };
      expect(await statusAt(relay.server, `/${file}`, { from, headers }), file).toBe(200);
    }
    return {
      name,
      tunnel: await relay.join(name, { from }),
      plazas: [await joinAt("/mqtt", name)],
    };
  };
  const pupils = await Promise.all(
    Array.from({ length: 100 }, (_, index) => attend(`pupil-${index}`)),
  );
  // The test's MQTT client does not follow retry times, so the guests join one by one.
  for (const { name, plazas } of pupils) plazas.push(await joinAt("/mqtt/school.example", name));
  for (const { name, plazas } of pupils)
    for (const plaza of plazas) plaza.publish(chatTopic, `${name} is here`);
  for (const { tunnel, plazas } of pupils) {
    for (const plaza of plazas)
      await eventually(() =>
        expect(plaza.texts().filter((text) => text.startsWith("pupil"))).toHaveLength(100),
      );
    expect(tunnel.client.unreachableReason()).toBeUndefined();
  }
  expect(relay.server.stderr().replace(/.*the server is busy.*\n/, "")).toBe("");
});
