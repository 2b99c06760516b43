/**
 * Kills the built server at generated moments while clients write all that it confirms, and checks
 * after each restart that nothing confirmed is lost or has come back (promise 9). No client outlives
 * a kill, so none can hand anything back to the server.
 */
import { setTimeout as delay } from "node:timers/promises";
import fc from "fast-check";
import { expect } from "vitest";
import WebSocket from "ws";
import { createSystemClock } from "../../../src/adapters/clock.ts";
import { createNobleCrypto } from "../../../src/adapters/crypto/noble-crypto.ts";
import { createSystemRandom } from "../../../src/adapters/random.ts";
import { connectToServer } from "../../../src/adapters/server-connection.ts";
import { struct, text } from "../../../src/nara/codec/go-types.ts";
import { social, waveOrStampPayload } from "../../../src/nara/events/social.ts";
import { type Identity, mintIdentity } from "../../../src/nara/identity/identity.ts";
import { createNara } from "../../../src/nara/nara.ts";
import { builtInService } from "../../../src/nara/runtime/service.ts";
import { storedEvent } from "../../../src/nara/runtime/stored-event.ts";
import { historyService } from "../../../src/nara/services/history/history.ts";
import { createConfidantClient } from "../../../src/nara/services/stash/messages.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { erasedReason, nameRefusalReason } from "../../../src/tunnel/handshake.ts";
import { admin } from "./admin.ts";
import { allowSenders, append, mailTo, newId, segmentIds, takeMail } from "./api.ts";
import { type RunningRelay, seedOf, startRelay, until } from "./relay.ts";

export interface KillScenario {
  readonly kills: number;
  readonly seed: number;
  /** The options that say where the data is. */
  readonly storage: readonly string[];
  /** Kills and restarts whatever else holds the data. */
  crashStorage?(): Promise<void>;
}

const kinds = ["entry", "wave", "note", "segment", "mail", "name", "erasure"] as const;
type Kind = (typeof kinds)[number];

const moment = fc.record({
  /** The kill follows this many confirmations of this kind. */
  kind: fc.constantFrom(...kinds),
  count: fc.integer({ min: 1, max: 6 }),
  /** If set, a shutdown begins instead, and is killed after this time, often amid its last write. */
  shutdownMs: fc.option(fc.nat(150), { freq: 2 }),
  blocks: fc.nat(9).map((value) => value === 0),
});
type Moment = ReturnType<typeof moment.generate>["value"];

/** Below the rate limits of entries and notes. */
const maxWritesPerKind = 20;
const pages = ["a", "b", "c"];

const entry = storedEvent("guestbook:entry", struct({ page: text, name: text, message: text }), {
  replaces: ({ page }) => page,
});
/** Stashes at once, whereas the stash service first waits until all neighbours know its nara. */
const writerService = builtInService({
  name: "writer",
  events: [entry],
  setup: createConfidantClient,
});

/** What the server has confirmed. Entries and the note have versions, which only grow. */
interface Confirmed {
  readonly entries: Map<string, number>;
  note: number;
  readonly waves: string[];
  readonly segments: string[];
  readonly mail: string[];
  readonly names: string[];
  readonly erased: string[];
  readonly blocked: string[];
}

export async function killRepeatedly({ kills, seed, storage, crashStorage }: KillScenario) {
  const plugin = ["--plugin", "examples/guestbook/guestbook.js"];
  const options = [...storage, ...plugin, "--residents", "1", "--passive-residents"];
  const identity = mintIdentity(seedOf("author"));
  const totals = Object.fromEntries(kinds.map((kind) => [kind, 0])) as Record<Kind, number>;
  const moments = fc.sample(moment, { seed, numRuns: kills, unbiased: true });
  let confirmed = nothingSince({ entries: new Map(), note: 0 });

  for (let round = 0; round <= kills; round++) {
    const relay = await startRelay(options, { without: ["--plaza-tcp"] });
    await using _server = { [Symbol.asyncDispose]: relay.stop };
    await using author = await connectAuthor(relay, identity);
    if (round > 0)
      await expectKept(relay, author, confirmed, round - 1).catch((error: Error) => {
        error.message = `after the kill ${JSON.stringify(moments[round - 1])}: ${error.message}`;
        throw error;
      });
    confirmed = nothingSince(confirmed);
    const next = moments[round];
    if (next?.blocks) {
      await admin("block", `blocked-${round}`, ...storage);
      confirmed.blocked.push(`blocked-${round}`);
    }
    if (next) await writeUntilKilled({ relay, author, confirmed, round, totals }, next);
    if (next) await crashStorage?.();
  }
  expect(kinds.filter((kind) => totals[kind] === 0)).toEqual([]);
}

const nothingSince = ({ entries, note }: Pick<Confirmed, "entries" | "note">): Confirmed => ({
  entries,
  note,
  waves: [],
  segments: [],
  mail: [],
  names: [],
  erased: [],
  blocked: [],
});

type Author = Awaited<ReturnType<typeof connectAuthor>>;

/** Starts a nara without any memory, and waits until it has the resident's entries. */
async function connectAuthor({ address }: RunningRelay, identity: Identity) {
  const [clock, random, crypto] = [createSystemClock(), createSystemRandom(), createNobleCrypto()];
  const connection = connectToServer({
    identity,
    keyPair: crypto.keyPair(identity.soul.seed),
    plazaUrl: `ws://${address}/mqtt`,
    relayUrl: `ws://${address}/tunnel`,
    openSocket: (url, protocols) =>
      new WebSocket(url, protocols) as unknown as globalThis.WebSocket,
    clock,
    random,
  });
  const ports = { clock, random, crypto, log: () => {}, ...connection };
  const nara = createNara({ identity, ports, services: [writerService] });
  await nara.start();
  const { runtime } = nara;
  const history = runtime.apiOf(historyService);
  const name = await until(() => connection.mesh.bootstrapPeers()[0]?.name);
  await until(async () => (await history.waitUntilComplete())?.ok);
  const resident = { name, id: await until(() => runtime.keyring.idOf(name)) };
  return {
    runtime,
    history,
    stash: runtime.apiOf(writerService),
    resident,
    [Symbol.asyncDispose]: () => nara.stopWithoutChau().then(connection.mesh.stop),
  };
}

interface Round {
  readonly relay: RunningRelay;
  readonly author: Author;
  readonly confirmed: Confirmed;
  readonly round: number;
  readonly totals: Record<Kind, number>;
}

/** Returns, for each kind, the function that makes its nth write, and records a confirmation. */
async function createWriters({ relay, author, confirmed, round }: Round) {
  const { runtime, history, stash, resident } = author;
  const user = await relay.join(`user-${round}`);
  await unwrap(allowSenders(user.server, `user-${round}`));
  const versionOf = (count: number): number => round * maxWritesPerKind + count;
  const record = (isConfirmed: boolean, list: string[], item: string): boolean =>
    isConfirmed && list.push(item) > 0;
  const isWelcome = async (name: string) => (await relay.handshake(name)).outcome.startsWith("{");
  return {
    async entry(count) {
      const [page = "", version] = [pages[count % pages.length], versionOf(count)];
      // Each page's entry is signed and withdrawn in turn.
      const message = count % 2 === 0 ? "" : "Hello";
      const { id } = await unwrap(runtime.emit(entry, { page, name: `${version}`, message }));
      const { ok } = await history.deliveryOf(id);
      if (ok) confirmed.entries.set(page, version);
      return ok;
    },
    async wave() {
      const payload = waveOrStampPayload(runtime.me.name, resident.name, "wave");
      const event = await unwrap(runtime.emit(social, payload));
      const sent = await runtime.mesh.client.sendEvent(resident.name, event);
      return record(sent.ok && sent.value, confirmed.waves, event.id);
    },
    async note(count) {
      const ciphertext = Buffer.from(`${versionOf(count)}`);
      const { ok } = await stash.storeWith(resident, { nonce: new Uint8Array(24), ciphertext });
      if (ok) confirmed.note = versionOf(count);
      return ok;
    },
    async segment() {
      const id = newId();
      return record(
        (await append(user.server, "A".repeat(8000), [], id)).ok,
        confirmed.segments,
        id,
      );
    },
    async mail() {
      const mail = mailTo(`user-${round}`);
      const sent = await user.server.request("mail.send", { mails: [mail] });
      return record(sent.ok && sent.value[0] === "sent", confirmed.mail, mail.id);
    },
    async name(count) {
      const name = `named-${round}-${count}`;
      return record(await isWelcome(name), confirmed.names, name);
    },
    async erasure(count) {
      const name = `erased-${round}-${count}`;
      const { server, client } = await relay.join(name);
      await append(server, "AAAA");
      // The tunnel's close reason may overtake the response.
      const { ok } = await server.request("nara.erase", {});
      return record(ok || client.isErased(), confirmed.erased, name);
    },
  } satisfies Record<Kind, (count: number) => Promise<boolean>>;
}

async function writeUntilKilled(round: Round, { kind, count, shutdownMs }: Moment) {
  const { server } = round.relay;
  const writers = await createWriters(round);
  // The first kill also waits for one confirmation of each kind, so that a short run covers them all.
  const first = round.round === 0 ? 2 : 1;
  const write = async (each: Kind, from: number, to: number): Promise<boolean> => {
    for (let nth = from; nth <= to; nth++) {
      if (!(await writers[each](nth))) return false;
      round.totals[each] += 1;
    }
    return true;
  };
  for (const each of kinds) expect(await write(each, 1, first - 1), each).toBe(true);
  // The kill breaks these writers off, so they may fail or never end.
  for (const other of kinds.filter((each) => each !== kind))
    write(other, first, maxWritesPerKind).catch(() => {});
  expect(await write(kind, first, first + count - 1), kind).toBe(true);
  if (shutdownMs !== null) await Promise.race([server.stop(), delay(shutdownMs)]);
  await server.stop("SIGKILL");
}

async function expectKept(relay: RunningRelay, author: Author, kept: Confirmed, round: number) {
  const { runtime, stash, resident } = author;
  const entries = runtime.events({ kind: entry }).map(({ payload }) => payload);
  for (const [page, version] of kept.entries)
    expect(
      Number(entries.find((it) => it.page === page)?.name),
      `the entry ${page}`,
    ).toBeGreaterThanOrEqual(version);

  const note = await unwrap(stash.requestFrom(resident));
  expect(Number(Buffer.from(note.ciphertext)), "the note").toBeGreaterThanOrEqual(kept.note);

  const request = { mode: "recent", kinds: ["social"], limit: 200 } as const;
  const { ids } = await unwrap(runtime.mesh.client.fetchEvents(resident.name, request));
  expect(ids, "the waves").toEqual(expect.arrayContaining(kept.waves));

  const { server } = await relay.join(`user-${round}`);
  expect(await segmentIds(server), "the segments").toEqual(expect.arrayContaining(kept.segments));
  const mailIds: unknown[] = [];
  for (let page = await takeMail(server); page.length > 0; page = await takeMail(server))
    mailIds.push(...page.map(({ slot }) => slot.split(" ")[1]));
  expect(mailIds, "the mail").toEqual(expect.arrayContaining(kept.mail));

  const outcomeOf = async (name: string, keyOwner = name) =>
    (await relay.handshake(name, { keyOwner })).outcome;
  for (const name of kept.names)
    expect(await outcomeOf(name, "impostor"), name).toContain(nameRefusalReason("taken", name));
  for (const name of kept.erased) expect(await outcomeOf(name), name).toContain(erasedReason);
  for (const name of kept.blocked) expect(await outcomeOf(name), name).toMatch(/blocked/);
}
