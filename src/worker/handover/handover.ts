/**
 * Implements the handover: after a server has changed its domain, it transfers the user's nara from
 * the browser storage of the retired origin to that of the current origin
 * (docs/explanation/devices.md).
 *
 * The tab navigates back and forth between the two origins. Each navigation carries one message in
 * the URL fragment, which browsers reveal neither to servers nor to other websites.
 *
 * | message | received by | action |
 * |---|---|---|
 * | none | retired origin | sends `offer`. If there is no nara, continues to `path` at the current origin |
 * | `offer` | current origin | creates an ephemeral key pair for this tab, and requests the first chunk |
 * | `request` | retired origin | sends the next chunk in a sealed box. Once the last one is acknowledged, deletes its data and continues to `path` |
 * | `chunk` | current origin | stores the chunk, and requests the next one |
 *
 * Any website can forge a message, but the tab only navigates to origins that the server lists.
 * Therefore only the retired origin learns the public key that is needed to seal a chunk, and only
 * the current origin learns the digest that is needed to acknowledge one. The browser history
 * contains only ciphertext.
 *
 * Every step is idempotent, and nothing is deleted before the final acknowledgement.
 */
import { ed25519 } from "@noble/curves/ed25519.js";
import * as v from "valibot";
import type { Random } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { parseJsonAs, wholeNumber } from "../../nara/base/schemas.ts";
import { decodeBase64, encodeBase64 } from "../../nara/codec/base64.ts";
import { sha256Hex } from "../../nara/codec/sha256.ts";
import { fromUtf8, utf8, utf8Length } from "../../nara/codec/utf8.ts";
import { identityOf } from "../../nara/identity/identity.ts";
import { openWith, sealFor } from "../../nara/identity/seal.ts";
import { recordSchema, supersedes } from "../../nara/user-data/records.ts";
import { isLocalKey } from "../../nara/user-data/user-data.ts";
import {
  type DomainChange,
  handoverUrl,
  parseHandoverFragment,
} from "../../shared/server-contract.ts";
import type { Database, DatabaseEntry } from "../storage/database.ts";
import type { RecoveryCookie } from "../storage/recovery-cookie.ts";
import {
  isSameSoul,
  type NamedSoul,
  namedSoulOf,
  replacedSoulsKey,
  settingsKey,
} from "../storage/soul-store.ts";
import {
  createHostStorage,
  namedSoul,
  outboxKey,
  soulKey,
  storedOutbox,
} from "../storage/storage.ts";

/**
 * The state that the page passes to the worker, which cannot access the page's URL or Web Storage.
 */
export interface HandoverInput {
  readonly change: DomainChange;
  readonly origin: string;
  readonly fragment: string;
  /** The tab's ephemeral private key, if an earlier `store-secret` step has created it. */
  readonly secret: string | undefined;
  /** The drafts and flags in localStorage, which are transferred too. */
  readonly pageValues: Readonly<Record<string, string>>;
}

/** The result of a step. The page applies the effect, and then navigates to `url`. */
export type HandoverStep = { readonly url: string } & (
  | { readonly effect: "none" }
  | { readonly effect: "store-secret"; readonly secret: string }
  | {
      readonly effect: "received";
      readonly pageValues: HandoverInput["pageValues"];
      /**
       * The id of the transferred nara, if this origin already has a different nara and the user
       * must choose.
       */
      readonly conflictId: string | undefined;
    }
  | { readonly effect: "cleared" }
);

export interface HandoverDeps {
  readonly data: OriginData;
  readonly random: Pick<Random, "bytes">;
}

const messageSchema = v.variant("type", [
  v.object({ type: v.literal("offer") }),
  v.object({
    type: v.literal("request"),
    publicKey: v.string(),
    /** Acknowledges that the first `count` entries of the snapshot with this digest are stored. */
    ack: v.optional(v.object({ digest: v.string(), count: wholeNumber(0) })),
  }),
  v.object({ type: v.literal("chunk"), sealed: v.string() }),
]);
type HandoverMessage = v.InferOutput<typeof messageSchema>;

const chunkSchema = v.object({
  digest: v.string(),
  entries: v.array(v.tuple([v.string(), v.unknown()])),
  /** The total number of entries sent so far, including this chunk. */
  count: v.number(),
  /**
   * The soul is sent only with the last chunk, so that a nara never starts with incomplete data.
   */
  last: v.optional(v.object({ soul: namedSoul, pageValues: v.record(v.string(), v.string()) })),
});

/**
 * The target size of a chunk. After encoding, it is still well below Firefox's URL limit of 1 MB.
 */
const chunkBytes = 256 * 1024;

/**
 * Handles the message in the URL fragment, and returns the next step. Errors are for the console,
 * not for the user.
 */
export async function stepHandover(
  deps: HandoverDeps,
  input: HandoverInput,
): Promise<Result<HandoverStep>> {
  const { change, origin } = input;
  const { path, from, message: json } = parseHandoverFragment(input.fragment);
  const message = parseJsonAs(messageSchema, json);
  const routeTo = (peer: string): Route => ({
    destination: change.current + path,
    urlOf: (next) => handoverUrl(peer, { path, from: origin, message: JSON.stringify(next) }),
  });
  if (change.retired.includes(origin)) return send(deps, input, routeTo(change.current), message);
  const isFromRetired = origin === change.current && from && change.retired.includes(from);
  if (isFromRetired && message !== undefined && message.type !== "request")
    return receive(deps, input, routeTo(from), message);
  return ok({ effect: "none", url: origin + path });
}

interface Route {
  /** The user's original destination, as a URL at the current origin. */
  readonly destination: string;
  /** Returns the URL that delivers a message to the other origin. */
  urlOf(message: HandoverMessage): string;
}

async function send(
  { data }: HandoverDeps,
  { pageValues }: HandoverInput,
  { destination, urlOf }: Route,
  message: HandoverMessage | undefined,
): Promise<Result<HandoverStep>> {
  const snapshot = await data.read();
  if (!snapshot.ok) return snapshot;
  if (snapshot.value === undefined) return ok({ effect: "none", url: destination });
  const { soul, entries, digest } = snapshot.value;
  // A different digest means that another tab has changed the data since the last chunk, so restart
  // the handover.
  if (message?.type !== "request" || (message.ack && message.ack.digest !== digest))
    return ok({ effect: "none", url: urlOf({ type: "offer" }) });
  if (message.ack?.count === entries.length) {
    const cleared = await data.clear();
    return cleared.ok ? ok({ effect: "cleared", url: destination }) : cleared;
  }

  const offset = message.ack?.count ?? 0;
  const chunk = takeChunk(entries.slice(offset));
  const count = offset + chunk.length;
  const last = count === entries.length ? { soul, pageValues } : undefined;
  const sealed = await sealFor(
    decodeBase64(message.publicKey) ?? new Uint8Array(),
    utf8(JSON.stringify({ digest, entries: chunk, count, last })),
  );
  if (sealed === undefined) return err("the public key is invalid");
  return ok({ effect: "none", url: urlOf({ type: "chunk", sealed: encodeBase64(sealed) }) });
}

async function receive(
  { data, random }: HandoverDeps,
  { secret }: HandoverInput,
  { urlOf }: Route,
  message: Extract<HandoverMessage, { type: "offer" | "chunk" }>,
): Promise<Result<HandoverStep>> {
  const request = (seed: Uint8Array, ack?: { digest: string; count: number }): string => {
    const publicKey = encodeBase64(ed25519.getPublicKey(seed));
    return urlOf({ type: "request", publicKey, ack });
  };
  if (message.type === "offer") {
    const seed = random.bytes(32);
    return ok({ effect: "store-secret", secret: encodeBase64(seed), url: request(seed) });
  }

  const seed = secret === undefined ? undefined : decodeBase64(secret);
  const opened = seed && (await openWith(seed, decodeBase64(message.sealed) ?? new Uint8Array()));
  const chunk = opened && parseJsonAs(chunkSchema, fromUtf8(opened));
  if (seed === undefined || chunk === undefined) return err("the chunk is not for this tab");
  const { digest, entries, count, last } = chunk;
  await data.merge(entries);
  const url = request(seed, { digest, count });
  if (last === undefined) return ok({ effect: "none", url });
  const adopted = await data.adopt(last.soul);
  if (!adopted.ok) return adopted;
  return ok({
    effect: "received",
    pageValues: last.pageValues,
    conflictId: adopted.value,
    url,
  });
}

/**
 * Returns the leading entries that fill one chunk. Entries are not split, so the last one may
 * exceed `chunkBytes`.
 */
function takeChunk(entries: readonly DatabaseEntry[]): readonly DatabaseEntry[] {
  let bytes = 0;
  const lastIndex = entries.findIndex((entry) => {
    bytes += utf8Length(JSON.stringify(entry));
    return bytes >= chunkBytes;
  });
  return lastIndex === -1 ? entries : entries.slice(0, lastIndex + 1);
}

export interface Snapshot {
  readonly soul: NamedSoul;
  /** Sorted by key. */
  readonly entries: readonly DatabaseEntry[];
  /**
   * A hash of the soul, the entries' keys, and the values that are strings (the user data). Other
   * values are ignored, because they include caches that a running nara rewrites constantly.
   */
  readonly digest: string;
}

export interface OriginDataDeps {
  readonly database: Database;
  readonly cookie: Pick<RecoveryCookie, "restore" | "remove">;
  nowMs(): number;
}

export type OriginData = ReturnType<typeof createOriginData>;

/**
 * Provides the operations of a handover on one origin's database. Methods reject if the database
 * fails.
 * The operations do not start the stored nara, because that would disconnect the same nara on
 * another device. Entries are copied verbatim, without migration.
 */
export function createOriginData({ database, cookie, nowMs }: OriginDataDeps) {
  // `HostStorage` treats denied storage as empty, but rejects if the database is damaged.
  const storage = createHostStorage(database);

  const findSoul = async (): Promise<Result<NamedSoul | undefined>> => {
    const stored = await storage.get(soulKey);
    if (v.is(namedSoul, stored) && identityOf(stored).ok) return ok(stored);
    if (stored !== undefined) return err("the stored soul is unreadable");
    const restored = await cookie.restore();
    if (restored.ok) return ok(restored.value && namedSoulOf(restored.value));
    return restored.error === "unavailable" ? err("the server is unreachable") : ok(undefined);
  };

  return {
    /** Returns a snapshot of this origin's nara, or undefined if there is none. */
    async read(): Promise<Result<Snapshot | undefined>> {
      const found = await findSoul();
      if (!found.ok) return found;
      const soul = found.value;
      if (soul === undefined) return ok(undefined);
      // Skip device-local values: the push subscription and the sync progress are valid only for
      // this origin.
      const entries = (await database.list(""))
        .filter(([key]) => key !== soulKey && !isLocalKey(key))
        .sort(([a], [b]) => (a < b ? -1 : 1));
      const content = entries.map(([key, value]) => [key, typeof value === "string" && value]);
      return ok({ soul, entries, digest: sha256Hex(JSON.stringify([soul, content])) });
    },

    /** Merges entries from another origin. Idempotent, and never overwrites a newer value. */
    async merge(entries: readonly DatabaseEntry[]): Promise<void> {
      const existing = new Map(await database.list(""));
      await database.write(
        entries.map(([key, value]) => [key, mergeValues(key, existing.get(key), value)]),
      );
    },

    /**
     * Stores the soul as this origin's nara, and returns undefined.
     * If a different nara is already stored, that nara stays active, and the result is the id of
     * the incoming nara. Both souls are archived without expiry, so that the user can choose
     * between them.
     */
    async adopt(soul: NamedSoul): Promise<Result<string | undefined>> {
      const [identity, found] = [identityOf(soul), await findSoul()];
      if (!identity.ok) return identity;
      if (!found.ok) return found;
      const current = found.value ?? soul;
      await database.update(soulKey, (stored) => stored ?? current);
      // Another tab may have created a nara in the meantime.
      const stored = v.parse(namedSoul, await database.get(soulKey));
      if (isSameSoul(stored, soul)) return ok(undefined);
      const shared = { settings: await database.get(settingsKey), replacedAtMs: nowMs() };
      const pinned = [soul, stored].map((named) => ({ ...named, ...shared, isPinned: true }));
      await database.update(replacedSoulsKey, (replaced) => mergeSouls(pinned, replaced));
      return ok(identity.value.id);
    },

    /** Deletes the recovery cookie and the database. */
    async clear(): Promise<Result<void>> {
      if (!(await cookie.remove())) return err("the server is unreachable");
      return (await storage.clear()) ? ok(undefined) : err("the database was not cleared");
    },
  };
}

function mergeValues(key: string, existing: unknown, incoming: unknown): unknown {
  if (existing === undefined) return incoming;
  if (key === replacedSoulsKey) return mergeSouls(existing, incoming);
  if (key === outboxKey) return mergeOutboxes(existing, incoming);
  const record = parseRecord(incoming);
  return record !== undefined && supersedes(record, parseRecord(existing)) ? incoming : existing;
}

/**
 * Merges two stored outboxes of postcards. The postcards of `second` are not sent automatically:
 * the user must resend them.
 */
function mergeOutboxes(first: unknown, second: unknown): unknown {
  const [a, b] = [v.safeParse(storedOutbox, first), v.safeParse(storedOutbox, second)];
  if (!a.success || !b.success) return a.success ? first : second;
  const left = new Set([...a.output.left, ...b.output.left, ...b.output.messages]);
  return { ...a.output, left: [...left].filter((text) => !a.output.messages.includes(text)) };
}

const parseRecord = (value: unknown) =>
  typeof value === "string" ? parseJsonAs(recordSchema, value) : undefined;

/** Concatenates lists of replaced souls, and removes duplicates after the first occurrence. */
const mergeSouls = (...lists: readonly unknown[]): readonly NamedSoul[] =>
  lists
    .flat()
    .filter((entry) => v.is(namedSoul, entry))
    .filter((soul, index, all) => all.findIndex((other) => isSameSoul(other, soul)) === index);
