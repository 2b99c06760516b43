/** Creates a file of memories: signed events of invented naras. */
import { createHash } from "node:crypto";
import { createNobleCrypto } from "../../../src/adapters/crypto/noble-crypto.ts";
import { createServerCrypto } from "../../../src/adapters/crypto/server-crypto.ts";
import { nsOfMs } from "../../../src/nara/base/nanoseconds.ts";
import {
  type EventKindName,
  newSyncEvent,
  type Payloads,
  type SyncEvent,
  signSyncEvent,
} from "../../../src/nara/events/sync-event.ts";
import { dumpLines } from "../../../src/nara/sync/dump.ts";

export interface MemoryDump {
  /** JSON lines. */
  readonly dump: string;
  readonly events: readonly SyncEvent[];
  /** The authors of the events. */
  readonly names: readonly string[];
}

const authorCount = 40;
/** This author reports another number of restarts than all others. */
const liar = "citizen-39";

/**
 * Creates `count` events of forty naras, one every 30 seconds. The last one is an hour old. Every
 * nara keeps all of these events, whatever its personality. Each author reports four restarts of
 * `subject`, except the liar, which reports 900.
 */
export function createMemoryDump(count: number, subject: string, nowMs: number): MemoryDump {
  const authors = Array.from({ length: authorCount }, (_, at) => createAuthor(`citizen-${at}`));
  const authorAt = (at: number) => authors[at % authorCount]!;
  const firstMs = nowMs - 3_600_000 - count * 30_000;
  const events = Array.from({ length: count }, (_, at): SyncEvent => {
    const tsNs = nsOfMs(firstMs + at * 30_000);
    const author = authorAt(at);
    if (at < authorCount) {
      return author.sign("hey-there", tsNs, { From: author.name, PublicKey: author.publicKey });
    }
    if (at < 2 * authorCount) {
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
    const target = authorAt(at * 7 + 1).name;
    return at % 3 === 0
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
