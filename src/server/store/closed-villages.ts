/**
 * Stores closed villages and their members. A private server is the closed village with the number 1.
 *
 * | table | key | value |
 * |---|---|---|
 * | `closed-villages` | `NUMBER` | the name, the secrets and the pinned postcard |
 * | `members` | `NUMBER KEY` | the member's name, day of joining and role |
 *
 * Invariants:
 * 1. A key is a member exactly while both entries exist. Deleting the first closes the village at once.
 * 2. A removal replaces the link first, and a join checks the link again after its write. So a removed
 *    key cannot slip back in between.
 * 3. A village without a keeper, for example after an erasure, is kept by its earliest member. A private
 *    server instead waits for its operator's link.
 */

import { randomBytes, timingSafeEqual } from "node:crypto";
import * as v from "valibot";
import { pinnedSchema } from "../../app/base/village-api.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { limits } from "../base/limits.ts";
import {
  decodeEntry,
  encodeJson,
  type Store,
  StoreError,
  type Table,
  type WriteResult,
} from "./store.ts";
import { type TableSpec, tables } from "./tables.ts";

const villageSchema = v.object({
  name: v.string(),
  /** The secret of the link. */
  token: v.string(),
  /** The secret of a link that makes its first user a keeper. Only the operator can create one. */
  keeperToken: v.optional(v.string()),
  /** The HMAC key of the members' passes (access/door.ts). */
  passKey: v.string(),
  pinned: v.nullable(pinnedSchema),
  /** Changing it renews the entry's TTL. */
  month: v.number(),
});
export type StoredVillage = v.InferOutput<typeof villageSchema>;

const memberSchema = v.object({
  name: v.string(),
  joinedAtMs: v.number(),
  isKeeper: v.boolean(),
  month: v.number(),
});
export type Member = Omit<v.InferOutput<typeof memberSchema>, "month"> & { readonly key: string };

export interface ClosedVillagesDeps {
  readonly store: Store;
  readonly clock: Pick<Clock, "nowNs">;
}

export type ClosedVillages = ReturnType<typeof openClosedVillages>;

export const newSecret = (): string => randomBytes(16).toString("hex");

export const isSameSecret = (given: string, expected: string | undefined): boolean =>
  expected !== undefined &&
  Buffer.byteLength(given) === expected.length &&
  timingSafeEqual(Buffer.from(given), Buffer.from(expected));

/** Every function rejects with a `StoreError` if it cannot read or write. */
export function openClosedVillages({ store, clock }: ClosedVillagesDeps) {
  const [villages, members] = [store.table(tables.closedVillages), store.table(tables.members)];
  const month = (): number => Math.floor(msOf(clock.nowNs()) / limits.api.renewalMs);

  const read = async (number: number): Promise<StoredVillage | undefined> =>
    decodeEntry(tables.closedVillages, villageSchema, await villages.get(`${number}`));

  const readMember = async (number: number, key: string) => {
    const stored = decodeEntry(tables.members, memberSchema, await members.get(`${number} ${key}`));
    return stored && { ...stored, key };
  };

  /** Changes an entry by compare-and-swap, and renews it. A missing entry stays missing. */
  async function change<Value extends object>(
    [table, spec, key]: readonly [Table, TableSpec, string],
    schema: v.GenericSchema<unknown, Value>,
    patch: (value: Value) => Partial<Value>,
  ): Promise<void> {
    for (let attempt = 0; attempt < maxAttempts; attempt++) {
      const stored = await table.get(key);
      const current = decodeEntry(spec, schema, stored);
      if (stored === undefined || current === undefined) return;
      const value = encodeJson({ ...current, ...patch(current), month: month() });
      if (Buffer.compare(stored, value) === 0) return;
      const result = await table.replace(key, stored, value);
      if (result === "stored") return;
      if (result !== "exists") break;
    }
    throw new StoreError(`an entry of ${spec.name} cannot be written`);
  }

  const listMembers = async (number: number): Promise<Member[]> => {
    const keys = (await members.list(`${number} `)).map((key) => key.split(" ")[1] ?? "");
    const found = await Promise.all(keys.map((key) => readMember(number, key)));
    const all = found
      .filter((member) => member !== undefined)
      .sort((a, b) => Number(b.isKeeper) - Number(a.isKeeper) || a.joinedAtMs - b.joinedAtMs);
    return all.map((it, at) =>
      at === 0 && number !== firstVillage ? { ...it, isKeeper: true } : it,
    );
  };

  return {
    read,
    readMember,
    /** Returns the members, keepers first, and then the earliest first. */
    listMembers,

    countMembers: async (number: number) => (await members.list(`${number} `)).length,

    create: (number: number, name: string, keeperToken?: string): Promise<WriteResult> =>
      villages.create(
        `${number}`,
        encodeJson({
          name,
          token: newSecret(),
          keeperToken,
          passKey: newSecret(),
          pinned: null,
          month: month(),
        }),
      ),

    update: (number: number, patch: (village: StoredVillage) => Partial<StoredVillage>) =>
      change([villages, tables.closedVillages, `${number}`], villageSchema, patch),

    /** Resolves with "exists" for a member. */
    addMember: (number: number, { key, name, isKeeper }: Omit<Member, "joinedAtMs">) =>
      members.create(
        `${number} ${key}`,
        encodeJson({ name, joinedAtMs: msOf(clock.nowNs()), isKeeper, month: month() }),
      ),

    updateMember: (
      number: number,
      key: string,
      patch: Partial<Pick<Member, "name" | "isKeeper">>,
    ) => change([members, tables.members, `${number} ${key}`], memberSchema, () => patch),

    deleteMember: (number: number, key: string) => members.delete(`${number} ${key}`),

    /** Deletes a village with its members and reports. */
    async delete(number: number): Promise<void> {
      await villages.delete(`${number}`);
      for (const table of [members, store.table(tables.villageReports)])
        await Promise.all((await table.list(`${number} `)).map((key) => table.delete(key)));
    },
  };
}

/** Each conflict means that another writer has succeeded. */
const maxAttempts = 20;
