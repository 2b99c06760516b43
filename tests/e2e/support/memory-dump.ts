/** Creates an event dump for import tests, with signed events of synthetic naras. */
import { createHash } from "node:crypto";
import { createNobleCrypto } from "../../../src/adapters/crypto/noble-crypto.ts";
import { createServerCrypto } from "../../../src/adapters/crypto/server-crypto.ts";
import { dayMs } from "../../../src/app/gate/days.ts";
import { nsOfMs } from "../../../src/nara/base/nanoseconds.ts";
import { userTeasePayload } from "../../../src/nara/events/social.ts";
import {
  type EventKindName,
  newSyncEvent,
  type Payloads,
  type SyncEvent,
  signSyncEvent,
} from "../../../src/nara/events/sync-event.ts";
import { dumpLines } from "../../../src/nara/sync/dump.ts";

export interface MemoryDump {
  /** The events as JSON Lines. */
  readonly dump: string;
  readonly events: readonly SyncEvent[];
  /** The authors of the events. */
  readonly names: readonly string[];
}

const authorCount = 40;
/** This author reports a different number of restarts from all others. */
const liar = "citizen-39";

/**
 * Creates `count` events by forty naras, one every three seconds, ending an hour ago. Every nara
 * stores all of these events, whatever its personality, as long as they are less than a day old.
 * Each author reports four restarts of `subject`, except `liar`, which reports 900.
 */
export function createMemoryDump(count: number, subject: string, nowMs: number): MemoryDump {
  const authors = Array.from({ length: authorCount }, (_, index) =>
    createAuthor(`citizen-${index}`),
  );
  const authorAt = (index: number) => authors[index % authorCount]!;
  const firstMs = nowMs - 3_600_000 - count * 3000;
  const events = Array.from({ length: count }, (_, index): SyncEvent => {
    const tsNs = nsOfMs(firstMs + index * 3000);
    const author = authorAt(index);
    if (index < authorCount) {
      return author.sign("hey-there", tsNs, { From: author.name, PublicKey: author.publicKey });
    }
    if (index < 2 * authorCount) {
      return author.sign("observation", tsNs, {
        observer: author.name,
        subject,
        type: "restart",
        importance: 3n,
        start_time: BigInt(Math.floor(nowMs / 1000) - 9_000_000),
        restart_num: author.name === liar ? 900n : 4n,
        last_restart: BigInt(Math.floor(nowMs / 1000) - 8_000_000),
      });
    }
    const target = authorAt(index * 7 + 1).name;
    return index % 3 === 0
      ? author.sign("social", tsNs, {
          type: "tease",
          actor: author.name,
          target,
          reason: "comeback",
        })
      : author.sign("seen", tsNs, { observer: author.name, subject: target, via: "mesh" });
  });
  return { dump: [...dumpLines(events)].join(""), events, names: authors.map(({ name }) => name) };
}

/**
 * Creates `count` teases that a person has chosen to send, from four days ago until two days ago.
 * Every hundredth is aimed at `hermit`.
 */
export function createTeaseDump(count: number, nowMs: number): string {
  const { name, publicKey, sign } = createAuthor("citizen");
  const timeOf = (index: number) => nsOfMs(nowMs - Math.round((4 - (2 * index) / count) * dayMs));
  const teases = Array.from({ length: count }, (_, index) =>
    sign(
      "social",
      timeOf(index + 1),
      userTeasePayload(name, index % 100 ? "stranger" : "hermit", "comeback"),
    ),
  );
  const heyThere = sign("hey-there", timeOf(0), { From: name, PublicKey: publicKey });
  return [...dumpLines([heyThere, ...teases])].join("");
}

/** Creates an arrival of the author of `createTeaseDump`, which makes it a neighbour. */
export function createArrivalDump(atMs: number): string {
  const { name, publicKey, sign } = createAuthor("citizen");
  const heyThere = sign("hey-there", nsOfMs(atMs), { From: name, PublicKey: publicKey });
  return [...dumpLines([heyThere])].join("");
}

/**
 * Creates `count` events that each have a row in the log, which hides sightings of strangers. Forty
 * naras arrive, the first a day before the others, and then tease each other.
 */
export function createListedDump(count: number, nowMs: number): string {
  const authors = Array.from({ length: authorCount }, (_, index) =>
    createAuthor(`citizen-${index}`),
  );
  const events = Array.from({ length: count }, (_, index) => {
    const { name, publicKey, sign } = authors[index % authorCount]!;
    const target = authors[(index + 1) % authorCount]!.name;
    return index < authorCount
      ? sign("hey-there", nsOfMs(nowMs - (index === 0 ? 3 : 2) * dayMs + index * 180_000), {
          From: name,
          PublicKey: publicKey,
        })
      : sign(
          "social",
          nsOfMs(nowMs - (count - index) * 3000),
          userTeasePayload(name, target, "comeback"),
        );
  });
  return [...dumpLines(events)].join("");
}

function createAuthor(name: string) {
  const seed = createHash("sha256").update(name).digest();
  const keyPair = createServerCrypto(createNobleCrypto()).keyPair(seed);
  return {
    name,
    publicKey: Buffer.from(keyPair.publicKey).toString("base64"),
    sign: <Kind extends EventKindName>(
      kind: Kind,
      tsNs: bigint,
      payload: Partial<Payloads[Kind]>,
    ): SyncEvent => signSyncEvent(newSyncEvent(kind, tsNs, payload) as SyncEvent, name, keyPair),
  };
}
