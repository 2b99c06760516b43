/** Sample events and small networks for the tests of the specification. */
import { expect, onTestFinished } from "vitest";
import {
  type EventKindName,
  eventKinds,
  newSyncEvent,
  type Payloads,
  type SyncEvent,
} from "../../src/nara/events/sync-event.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { alice } from "../attacks/attacked-nara.ts";
import { createNetwork, type Network } from "../support/network.ts";

export const tsNs = 1_790_000_000_123_456_789n;

type SpecifiedKind = Exclude<EventKindName, "service">;

/** A payload of each event kind with all fields set, and the fields that its signature covers. */
export const kinds: { readonly [Kind in SpecifiedKind]: PayloadSample<Kind> } = {
  social: {
    payload: {
      type: "tease",
      actor: "alice",
      actor_id: "A",
      target: "bob",
      target_id: "B",
      reason: "comeback",
      witness: "carol",
    },
    signedFields: ["type", "actor", "target", "reason", "witness"],
  },
  ping: {
    payload: { observer: "alice", observer_id: "A", target: "bob", target_id: "B", rtt: 12.5 },
    signedFields: ["observer", "target", "rtt"],
  },
  observation: {
    payload: {
      observer: "alice",
      observer_id: "A",
      subject: "bob",
      subject_id: "B",
      type: "status-change",
      importance: 2n,
      is_backfill: true,
      online_state: "MISSING",
      start_time: 7n,
      restart_num: 8n,
      last_restart: 9n,
      cluster_name: "c",
      observer_uptime: 10n,
    },
    signedFields: ["observer", "subject", "type", "online_state", "start_time", "restart_num"],
  },
  "hey-there": {
    payload: {
      From: "alice",
      PublicKey: alice.publicKey,
      MeshIP: "10.0.0.1",
      ID: "A",
      Signature: "",
    },
    signedFields: ["From", "PublicKey", "MeshIP"],
  },
  chau: {
    payload: { From: "alice", PublicKey: alice.publicKey, ID: "A", Signature: "" },
    signedFields: ["From", "PublicKey"],
  },
  seen: {
    payload: {
      observer: "alice",
      observer_id: "A",
      subject: "bob",
      subject_id: "B",
      via: "mesh",
    },
    signedFields: ["observer", "subject", "via"],
  },
  checkpoint: {
    payload: {
      version: 2n,
      subject: "bob",
      subject_id: "B",
      previous_checkpoint_id: "P",
      observation: eventKinds.checkpoint.payload.zero().observation,
      as_of_time: 5n,
      round: 3n,
      voter_ids: ["V"],
      signatures: ["S"],
    },
    signedFields: ["subject_id", "as_of_time", "previous_checkpoint_id", "observation"],
  },
};

interface PayloadSample<Kind extends EventKindName> {
  readonly payload: Payloads[Kind];
  readonly signedFields: readonly (keyof Payloads[Kind])[];
}

export const services = Object.keys(kinds) as readonly SpecifiedKind[];
export const eventOfKind = (kind: SpecifiedKind): SyncEvent =>
  newSyncEvent(kind, tsNs, kinds[kind].payload as Partial<Payloads[SpecifiedKind]>);

/** Returns a different value of the same type. */
export const changeValue = (value: unknown): unknown => {
  if (typeof value === "string") return `${value}x`;
  if (typeof value === "bigint") return value + 1n;
  if (typeof value === "number") return value + 1;
  if (typeof value === "boolean") return !value;
  if (Array.isArray(value)) return [...value, "x"];
  return { ...(value as object), restarts: 99n };
};

/** Creates a network with simulated signatures. The test fails if a nara logs an error. */
export function createFastNetwork(): Network {
  const network = createNetwork({ crypto: createSimulatedCrypto() });
  onTestFinished(() => expect(network.errors).toEqual([]));
  return network;
}

/** Returns the ids of the teases by `actor` in a nara's ledger. */
export const teasesOf = (nara: Nara, actor: string): readonly string[] =>
  nara.runtime.ledger
    .ofKind("social")
    .filter(({ payload }) => payload.type === "tease" && payload.actor === actor)
    .map(({ id }) => id);
