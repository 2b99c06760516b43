/**
 * Moves a browser's nara from a retired origin to the current one (docs/explanation/devices.md).
 *
 * The tab navigates back and forth between both origins. Each navigation carries one message in its
 * fragment, which browsers send to no server and show to no other website.
 *
 * | message | arrives at | effect |
 * |---|---|---|
 * | none | the retired origin | offers its nara. Without one, the tab continues to `path` at the current origin |
 * | `offer` | the current origin | creates an ephemeral key pair for this tab, and requests the first chunk |
 * | `request` | the retired origin | seals a chunk. After the last one, it deletes its data and continues to `path` |
 * | `chunk` | the current origin | stores it, and requests the next one |
 *
 * Any website can forge a message, but the tab only navigates to origins that the server lists. So only
 * the retired origin learns the public key, and can seal a chunk. Only the current origin learns the
 * digest of the data, and can acknowledge it. The browser's history keeps only ciphertext.
 *
 * Every step is idempotent, and nothing is deleted before the last acknowledgement.
 */
import { ed25519 } from "@noble/curves/ed25519.js";
import * as v from "valibot";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Random } from "../../nara/base/ports.ts";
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

/** What the page knows. A worker has no access to its address or to Web Storage. */
export interface HandoverInput {
  readonly change: DomainChange;
  readonly origin: string;
  readonly fragment: string;
  /** The tab's private key, from the step that created it. */
  readonly secret: string | undefined;
  /** Drafts and flags from local storage. */
  readonly pageValues: Readonly<Record<string, string>>;
}

/** The page applies the effect, and then navigates to `url`. */
export type HandoverStep = { readonly url: string } & (
  | { readonly effect: "none" }
  | { readonly effect: "store-secret"; readonly secret: string }
  | {
      readonly effect: "received";
      readonly pageValues: HandoverInput["pageValues"];
      /** The id of the nara that has arrived, if the user must choose between it and another one. */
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
    /** The first `count` entries of the data with this digest are stored. */
    ack: v.optional(v.object({ digest: v.string(), count: wholeNumber(0) })),
  }),
  v.object({ type: v.literal("chunk"), sealed: v.string() }),
]);
type HandoverMessage = v.InferOutput<typeof messageSchema>;

const chunkSchema = v.object({
  digest: v.string(),
  entries: v.array(v.tuple([v.string(), v.unknown()])),
  /** The number of entries in this chunk and all earlier ones. */
  count: v.number(),
  /** Only in the last chunk, so that a nara never starts with a part of its data. */
  last: v.optional(v.object({ soul: namedSoul, pageValues: v.record(v.string(), v.string()) })),
});

/** Encoded, a chunk stays well below Firefox's limit for a URL, 1 MB. */
const chunkBytes = 256 * 1024;

/** Handles the message in the page's address. The error is for the console. */
export async function stepHandover(
  deps: HandoverDeps,
  input: HandoverInput,
): Promise<Outcome<HandoverStep>> {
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
  return accept({ effect: "none", url: origin + path });
}

interface Route {
  /** Where the user wanted to go, at the current origin. */
  readonly destination: string;
  /** The URL that carries a message to the other origin. */
  urlOf(message: HandoverMessage): string;
}

async function send(
  { data }: HandoverDeps,
  { pageValues }: HandoverInput,
  { destination, urlOf }: Route,
  message: HandoverMessage | undefined,
): Promise<Outcome<HandoverStep>> {
  const snapshot = await data.read();
  if (!snapshot.ok) return snapshot;
  if (snapshot.value === undefined) return accept({ effect: "none", url: destination });
  const { soul, entries, digest } = snapshot.value;
  // Another tab may have changed the data since the last chunk. Then the handover starts again.
  if (message?.type !== "request" || (message.ack && message.ack.digest !== digest))
    return accept({ effect: "none", url: urlOf({ type: "offer" }) });
  if (message.ack?.count === entries.length) {
    const cleared = await data.clear();
    return cleared.ok ? accept({ effect: "cleared", url: destination }) : cleared;
  }

  const offset = message.ack?.count ?? 0;
  const part = takeChunk(entries.slice(offset));
  const count = offset + part.length;
  const last = count === entries.length ? { soul, pageValues } : undefined;
  const sealed = await sealFor(
    decodeBase64(message.publicKey) ?? new Uint8Array(),
    utf8(JSON.stringify({ digest, entries: part, count, last })),
  );
  if (sealed === undefined) return refuse("the public key is invalid");
  return accept({ effect: "none", url: urlOf({ type: "chunk", sealed: encodeBase64(sealed) }) });
}

async function receive(
  { data, random }: HandoverDeps,
  { secret }: HandoverInput,
  { urlOf }: Route,
  message: Extract<HandoverMessage, { type: "offer" | "chunk" }>,
): Promise<Outcome<HandoverStep>> {
  const request = (seed: Uint8Array, ack?: { digest: string; count: number }): string => {
    const publicKey = encodeBase64(ed25519.getPublicKey(seed));
    return urlOf({ type: "request", publicKey, ack });
  };
  if (message.type === "offer") {
    const seed = random.bytes(32);
    return accept({ effect: "store-secret", secret: encodeBase64(seed), url: request(seed) });
  }

  const seed = secret === undefined ? undefined : decodeBase64(secret);
  const opened = seed && (await openWith(seed, decodeBase64(message.sealed) ?? new Uint8Array()));
  const chunk = opened && parseJsonAs(chunkSchema, fromUtf8(opened));
  if (seed === undefined || chunk === undefined) return refuse("the chunk is not for this tab");
  const { digest, entries, count, last } = chunk;
  await data.merge(entries);
  const url = request(seed, { digest, count });
  if (last === undefined) return accept({ effect: "none", url });
  const adopted = await data.adopt(last.soul);
  if (!adopted.ok) return adopted;
  return accept({
    effect: "received",
    pageValues: last.pageValues,
    conflictId: adopted.value,
    url,
  });
}

/** Takes entries until they fill a chunk. The last one may exceed it. */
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
  /** Changes with the soul, the keys and the user data, but not with the caches that a running nara rewrites. */
  readonly digest: string;
}

export interface OriginDataDeps {
  readonly database: Database;
  readonly cookie: Pick<RecoveryCookie, "restore" | "remove">;
  nowMs(): number;
}

export type OriginData = ReturnType<typeof createOriginData>;

/**
 * Reads, merges and deletes the database of one origin for a handover. No nara runs for this, so none is
 * born, and none takes over from the user's other devices. Entries move unchanged, so the host at the
 * current origin migrates those of older versions. Methods reject if the database fails.
 */
export function createOriginData({ database, cookie, nowMs }: OriginDataDeps) {
  // It tells a browser that denies storage, and so has no nara, from a damaged database.
  const storage = createHostStorage(database);

  const findSoul = async (): Promise<Outcome<NamedSoul | undefined>> => {
    const stored = await storage.get(soulKey);
    if (v.is(namedSoul, stored) && identityOf(stored).ok) return accept(stored);
    if (stored !== undefined) return refuse("the stored soul is unreadable");
    const restored = await cookie.restore();
    if (restored.ok) return accept(restored.value && namedSoulOf(restored.value));
    return restored.refusal === "unavailable"
      ? refuse("the server is unreachable")
      : accept(undefined);
  };

  return {
    /** Undefined if this origin has no nara. */
    async read(): Promise<Outcome<Snapshot | undefined>> {
      const found = await findSoul();
      if (!found.ok) return found;
      const soul = found.value;
      if (soul === undefined) return accept(undefined);
      // Local values describe this origin's push subscription and its progress of sync.
      const entries = (await database.list(""))
        .filter(([key]) => key !== soulKey && !isLocalKey(key))
        .sort(([a], [b]) => (a < b ? -1 : 1));
      const content = entries.map(([key, value]) => [key, typeof value === "string" && value]);
      return accept({ soul, entries, digest: sha256Hex(JSON.stringify([soul, content])) });
    },

    /** Adds entries of another origin. It is idempotent, and never undoes a later change. */
    async merge(entries: readonly DatabaseEntry[]): Promise<void> {
      const present = new Map(await database.list(""));
      await database.write(
        entries.map(([key, value]) => [key, mergeValues(key, present.get(key), value)]),
      );
    },

    /**
     * Makes the soul this origin's nara. If there is a different one, that one stays, both are pinned among
     * the replaced naras, and the result is the id of the adopted one.
     */
    async adopt(soul: NamedSoul): Promise<Outcome<string | undefined>> {
      const [identity, found] = [identityOf(soul), await findSoul()];
      if (!identity.ok) return identity;
      if (!found.ok) return found;
      const present = found.value ?? soul;
      await database.update(soulKey, (stored) => stored ?? present);
      // Another tab may have created a nara in the meantime.
      const stored = v.parse(namedSoul, await database.get(soulKey));
      if (isSameSoul(stored, soul)) return accept(undefined);
      const shared = { settings: await database.get(settingsKey), replacedAtMs: nowMs() };
      const pinned = [soul, stored].map((named) => ({ ...named, ...shared, isPinned: true }));
      await database.update(replacedSoulsKey, (replaced) => mergeSouls(pinned, replaced));
      return accept(identity.value.id);
    },

    /** Deletes the recovery cookie and the database. */
    async clear(): Promise<Outcome<void>> {
      if (!(await cookie.remove())) return refuse("the server is unreachable");
      return (await storage.clear()) ? accept(undefined) : refuse("the database was not cleared");
    },
  };
}

function mergeValues(key: string, present: unknown, incoming: unknown): unknown {
  if (present === undefined) return incoming;
  if (key === replacedSoulsKey) return mergeSouls(present, incoming);
  if (key === outboxKey) return mergeOutboxes(present, incoming);
  const record = parseRecord(incoming);
  return record !== undefined && supersedes(record, parseRecord(present)) ? incoming : present;
}

/** Joins two stored outboxes. The user decides whether to send the postcards of the second one. */
function mergeOutboxes(first: unknown, second: unknown): unknown {
  const [a, b] = [v.safeParse(storedOutbox, first), v.safeParse(storedOutbox, second)];
  if (!a.success || !b.success) return a.success ? first : second;
  const left = new Set([...a.output.left, ...b.output.left, ...b.output.messages]);
  return { ...a.output, left: [...left].filter((text) => !a.output.messages.includes(text)) };
}

const parseRecord = (value: unknown) =>
  typeof value === "string" ? parseJsonAs(recordSchema, value) : undefined;

/** Concatenates lists of replaced souls, and keeps the first entry of each soul. */
const mergeSouls = (...lists: readonly unknown[]): readonly NamedSoul[] =>
  lists
    .flat()
    .filter((entry) => v.is(namedSoul, entry))
    .filter((soul, index, all) => all.findIndex((other) => isSameSoul(other, soul)) === index);
