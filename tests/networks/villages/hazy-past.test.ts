/** Promise 13: a day later, a newcomer finds no trace of the visits on which a regular only looked. */
import { describe, expect, test, vi } from "vitest";
import { nsOfMs, secondsOf } from "../../../src/nara/base/nanoseconds.ts";
import { fromUtf8, utf8 } from "../../../src/nara/codec/utf8.ts";
import { factsOf } from "../../../src/nara/events/event-facts.ts";
import { encodeSyncEvent, type SyncEvent } from "../../../src/nara/events/sync-event.ts";
import { signRequest } from "../../../src/nara/mesh/wire/auth.ts";
import { meshRequests } from "../../../src/nara/mesh/wire/protocol.ts";
import { createNara } from "../../../src/nara/nara.ts";
import { createNaraWebApi } from "../../../src/nara/nara-web-api.ts";
import { historyService } from "../../../src/nara/services/history/history.ts";
import { feedParts } from "../../../src/nara/sync/changes.ts";
import { routesOf, type WebApi } from "../../../src/nara/web-api/web-api.ts";
import type { SimulatedNara } from "../../../src/simulation/simulated-nara.ts";
import { createServer } from "../../sim/fuzz/server.ts";
import { universalReason } from "../../sim/fuzz/socialise.ts";
import { createWorld } from "../../sim/world.ts";
import { startGoNara } from "../../support/go-nara/go-nara.ts";
import { browserHost } from "../../support/lively-village.ts";

/** Stands in for the dependencies of a table of routes, of which only the paths are read. */
const anything: never = new Proxy(() => anything, { get: () => anything }) as never;

const dayMs = 86_400_000;

/** Alice comes four times, and does something only on her first visit. Bob is always there. */
async function openVillage() {
  const linkQuality = { latencyMs: { least: 10, most: 40 }, loss: 0, duplicates: 0 };
  const world = createWorld({ seed: 1, mallory: false, linkQuality });
  const server = createServer(world, { residentCount: 5, plaza: "own", entertains: true });
  const addPerson = (name: string) =>
    server.addPage(name, (deps) => createNara({ ...deps, host: browserHost }));
  const [alice, bob] = [addPerson("alice"), addPerson("bob")];
  const host = server.residents[0]!;
  const nowS = () => secondsOf(world.clock.nowNs());
  server.start();
  await world.pass({ seconds: 30 });
  bob.start();
  alice.start();
  await world.pass({ minutes: 1 });
  const [tease] = await Promise.all([
    alice.instance().tease("bob", universalReason),
    world.pass({ seconds: 20 }),
  ]);
  await Promise.all([alice.leave(), world.pass({ minutes: 6 })]);

  const fromS = nowS();
  const witnessed = new Map<string, SyncEvent>();
  const stopWatching = server.residents.map(({ instance }) =>
    instance().runtime.ledger.onAdd(({ event }) => witnessed.set(event.id, event)),
  );
  for (const ending of [alice.leave, alice.crash]) {
    alice.start();
    await world.pass({ minutes: 6 });
    void alice.instance().wave(host.name, "wave-on-return");
    void bob.instance().sendPostcard("Hello");
    void bob.instance().writeNote(`A note of ${nowS()}`);
    void alice.instance().proposeCheckpoint();
    void host.instance().proposeCheckpoint();
    await world.pass({ minutes: 2 });
    await Promise.all([ending(), world.pass({ minutes: 7 })]);
  }
  for (const stop of stopWatching) stop();
  const untilS = nowS();

  alice.start();
  await world.pass({ minutes: 6 });
  void alice.instance().proposeCheckpoint();
  await world.pass({ minutes: 2 });
  await Promise.all([alice.leave(), world.pass({ minutes: 1 })]);

  /** Sets all clocks ahead, as if everybody had slept for so long. */
  const skip = (ms: number): void => {
    server.skew(ms);
    for (const nara of world.naras) nara.skew(ms);
  };
  const silent = { fromS, untilS, events: [...witnessed.values()] };
  return { world, server, host, alice, bob, addPerson, tease, silent, skip };
}
type Village = Awaited<ReturnType<typeof openVillage>>;

/** Returns the text of all that a nara responds to a newcomer, by path, on the mesh and the web API. */
async function fetchEverything(
  { world, alice }: Village,
  peer: SimulatedNara,
  by: SimulatedNara,
  skewMs: number,
) {
  const { name, setWebApi } = peer.instance();
  const createApi = vi.fn(createNaraWebApi);
  setWebApi(createApi);
  const { handle }: WebApi = createApi.mock.results[0]!.value;
  const author = { name: by.name, keyPair: world.crypto.keyPair(by.identity.soul.seed) };
  const request = async (method: string, path: string, query: string, body?: object) => {
    const headers = new Map(
      signRequest(author, world.clock.nowNs() + nsOfMs(skewMs), { method, path }),
    );
    const sent = { method, target: path + query, headers, body: utf8(JSON.stringify(body ?? "")) };
    const [response] = await Promise.all([handle(sent), world.clock.advance(200)]);
    expect(response.status, `${method} ${path}`).not.toBeOneOf([429, 503]);
    return response.status === 200 ? fromUtf8(response.body) : "";
  };

  const texts = new Map<string, string>();
  const everything = {
    from: by.name,
    unfiltered: true,
    names: [alice.name],
    filter: {
      personality: { agreeableness: 50, sociability: 50, chill: 50 },
      reports: true,
      transient: true,
    },
    parts: feedParts,
    bodies: true,
    greetings: true,
    keys: [alice.name],
  };
  for (const path of Object.keys(meshRequests)) {
    let text = await request("GET", path, `?target=${alice.name}`);
    for (const mode of ["page", "sample", "recent"])
      text += await request("POST", path, "", {
        ...everything,
        mode,
        page_size: 5000,
        limit: 5000,
      });
    if (/^\/(events|acquaintances|api\/checkpoints)/.test(path))
      expect(text, `the request for ${path} must be understood`).not.toBe("");
    texts.set(path, text);
  }
  const subjects = [alice.name, name].flatMap((subject) => [
    subject,
    `${subject}.json`,
    ...["online_status", "clout", "opinion"].map((projection) => `${projection}/${subject}`),
  ]);
  for (const { path } of routesOf(anything)) {
    let text = "";
    for (const rest of path.length > 1 && path.endsWith("/") ? subjects : [""])
      text += await request("GET", path + rest, "?limit=1000");
    texts.set(path, text);
  }
  return texts;
}

/** Returns the sources in which a silent visit shows: by an event, a vote, or a time that nothing else explains. */
function findTraces({ alice, silent }: Village, texts: ReadonlyMap<string, string>): string[] {
  const isWelcome = ({ kind, payload }: SyncEvent) =>
    kind === "social" && payload.type === "observation" && payload.witness !== "";
  const isTrace = (event: SyncEvent) =>
    isWelcome(event) || encodeSyncEvent(event).includes(`"${alice.name}"`);
  const votes = silent.events.flatMap(({ kind, payload }) =>
    kind === "checkpoint"
      ? (payload.signatures?.[payload.voter_ids?.indexOf(alice.identity.id) ?? -1] ?? [])
      : [],
  );
  const marks = [
    ...votes,
    ...silent.events
      .filter(isTrace)
      .flatMap(({ id, sig }) => [`"id":"${id}"`, ...(sig ? [sig] : [])]),
  ];
  const timesIn = (text: string) => [...text.matchAll(/\b\d{10}/g)].map(([s]) => Number(s));
  const others = silent.events.filter((event) => !isTrace(event)).map((it) => encodeSyncEvent(it));
  const explained = new Set(others.flatMap(timesIn));
  const isUnexplained = (atS: number) =>
    atS >= silent.fromS && atS < silent.untilS && !explained.has(atS);
  return [...texts]
    .filter(
      ([, text]) => marks.some((mark) => text.includes(mark)) || timesIn(text).some(isUnexplained),
    )
    .map(([source]) => source);
}

/** A newcomer asks everybody who is running, and then reads its own ledger and each one's dump. */
async function investigate(village: Village, name: string, skewMs = 0) {
  const { world, addPerson } = village;
  const peers = world.naras.filter((nara) => nara.state() === "up");
  const newcomer = addPerson(name);
  newcomer.skew(skewMs);
  newcomer.start();
  await world.pass({ seconds: 20 });
  void newcomer.instance().runtime.apiOf(historyService).fetchAllClout();
  await world.pass({ seconds: 10 });
  const found = new Set<string>();
  for (const peer of peers)
    for (const path of findTraces(village, await fetchEverything(village, peer, newcomer, skewMs)))
      found.add(path);
  const dumps = [...peers, newcomer].map(({ name, instance }): [string, string] => [
    `the ledger of ${name}`,
    instance()
      .dumpEvents()
      .map((event) => encodeSyncEvent(event))
      .join(),
  ]);
  return { newcomer, found: [...found, ...findTraces(village, new Map(dumps))] };
}

describe.for(["keeps running", "was stopped"])("a day later, if the server %s", (mode) => {
  test("a newcomer finds a regular's totals, last visit and tease, but no earlier silent visit", async () => {
    const village = await openVillage();
    const { world, server, host, alice, bob, tease, silent } = village;
    const { lives } = host.instance().runtime;
    const [life, lastVisit] = [lives.lifeOf(alice.name), silent.untilS];
    const types = new Set(silent.events.map((event) => factsOf(event).type));
    for (const type of ["arrival", "goodbye", "restart", "offline", "checkpoint", "postcard-hop"])
      expect(types).toContain(type);
    const early = await investigate(village, "early");
    expect(early.found).toEqual(
      expect.arrayContaining([
        "/events/sync",
        "/events/feed",
        "/api/checkpoints/all",
        "/world/journeys",
      ]),
    );
    await Promise.all([early.newcomer.leave(), world.pass({ seconds: 5 })]);

    if (mode === "was stopped")
      await Promise.all([bob.leave(), server.leave(), world.pass({ seconds: 5 })]);
    village.skip(dayMs);
    if (mode === "was stopped") server.start();
    await world.pass({ seconds: 15 });
    const { newcomer, found } = await investigate(village, "late", dayMs);
    expect(found).toEqual([]);

    for (const { instance, name } of [host, newcomer]) {
      const { runtime } = instance();
      expect(runtime.lives.lifeOf(alice.name), name).toEqual(life);
      expect(runtime.keyring.keyOf(alice.name)).toBe(alice.publicKey);
    }
    const { ledger, lives: restored } = host.instance().runtime;
    const kept = ledger.about(alice.name).filter(({ tsNs }) => secondsOf(tsNs) >= lastVisit);
    expect(kept.map(({ kind }) => kind).sort()).toEqual(["chau", "checkpoint", "hey-there"]);
    expect(
      server.residents.some(
        ({ instance }) => tease.ok && instance().runtime.ledger.has(tease.value.id),
      ),
    ).toBe(true);
    expect(restored.mayBeGoNara(alice.name)).toBe(false);
    const isHosts = (event: SyncEvent) =>
      event.kind === "checkpoint" && event.payload.subject === host.name;
    const own = silent.events.filter(isHosts);
    expect(own).not.toEqual([]);
    for (const { id } of own) expect(ledger.trustOf(id)?.proof).toBe("proven");

    alice.start();
    await world.pass({ seconds: 30 });
    for (const { instance } of [host, newcomer, alice])
      expect(instance().runtime.lives.lifeOf(alice.name).restarts).toBe(life.restarts + 1);
  });
});

test("a Go nara on the village's plaza suspends the forgetting, also across a restart", async () => {
  const world = createWorld({ seed: 1, mallory: false });
  const server = createServer(world, { residentCount: 2, plaza: "own" });
  const [alice, newcomer] = [server.addPage("alice"), server.addPage("newcomer")];
  const hostLedger = () => server.residents[0]!.instance().runtime.ledger;
  const arrivalsOf = (name: string) => hostLedger().targeting("hey-there", name).length;
  const meshIp = "100.64.9.1";
  const mesh = { ...world.mesh, join: () => world.createPorts("gopher", meshIp).mesh };
  server.start();
  await world.pass({ seconds: 30 });
  const startGopher = () =>
    startGoNara(
      { ...world, broker: world.plaza, mesh },
      { name: "gopher", meshIp, tailnet: new Map(), seed: "1" },
    );
  const firstRun = startGopher();
  await world.pass({ seconds: 30 });
  await Promise.all([firstRun.stop(), world.pass({ seconds: 30 })]);
  expect(server.residents[0]!.instance().runtime.lives.isAmongGoNaras()).toBe(true);
  const gopher = startGopher();
  for (let visit = 0; visit < 2; visit++) {
    alice.start();
    await world.pass({ minutes: 1 });
    await Promise.all([alice.leave(), world.pass({ minutes: 1 })]);
  }
  const goArrivals = arrivalsOf("gopher");
  expect(goArrivals).toBeGreaterThan(1);

  await Promise.all([server.leave(), world.pass({ seconds: 5 })]);
  gopher.kill();
  server.skew(dayMs);
  newcomer.skew(dayMs);
  server.start();
  newcomer.start();
  await world.pass({ seconds: 30 });
  expect([arrivalsOf("alice"), arrivalsOf("gopher")]).toEqual([2, goArrivals]);
  expect(newcomer.instance().runtime.lives.isAmongGoNaras()).toBe(true);

  // The Go nara has not come back, so it times out.
  await world.pass({ minutes: 15 });
  expect([arrivalsOf("alice"), arrivalsOf("gopher")]).toEqual([1, goArrivals]);
});

test("a welcome postcard that its guest has not carried is forgotten too", async () => {
  const linkQuality = { latencyMs: { least: 10, most: 40 }, loss: 0, duplicates: 0 };
  const world = createWorld({ seed: 2, mallory: false, linkQuality });
  const server = createServer(world, { residentCount: 5, plaza: "own", entertains: true });
  const alice = server.addPage("alice", (deps) => createNara({ ...deps, host: browserHost }));
  server.start();
  await world.pass({ seconds: 30 });
  for (const seconds of [60, 12, 15]) {
    alice.start();
    await world.pass({ seconds });
    await Promise.all([
      (seconds === 60 ? alice.leave : alice.crash)(),
      world.pass({ minutes: 11 }),
    ]);
  }
  const readJourneys = async (): Promise<string> => {
    const request = {
      method: "GET",
      target: "/world/journeys",
      headers: new Map(),
      body: utf8(""),
    };
    const responses = server.residents.map(({ instance }) => {
      const createApi = vi.fn(createNaraWebApi);
      instance().setWebApi(createApi);
      return (createApi.mock.results[0]!.value as WebApi).handle(request);
    });
    await world.clock.advance(200);
    return (await Promise.all(responses)).map(({ body }) => fromUtf8(body)).join();
  };
  expect(await readJourneys()).toContain("alice!");
  server.skew(dayMs);
  expect(await readJourneys()).not.toContain("alice");
});
