/**
 * Upgrades data from format 2 to format 3. It only adds entries, so it can be interrupted and
 * repeated, also by several servers at once.
 */
import pLimit from "p-limit";
import * as v from "valibot";
import { keySchema } from "../../nara/base/schemas.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { readOwnerKey } from "./records.ts";
import { addRecoveryId } from "./recovery-index.ts";
import { decodeJson, type Store, StoreError, type WriteResult } from "./store.ts";
import { type TableSpec, tables } from "./tables.ts";

const recoverySchema = v.object({ owner: v.string() });
const provenAppearanceSchema = v.object({ publicKey: keySchema, isKeyProven: v.literal(true) });
/** Concurrent writes share a commit. */
const concurrency = 256;

/** @throws {StoreError} */
export async function upgradeData(store: Store): Promise<void> {
  async function deriveFrom<Value>(
    spec: TableSpec,
    schema: v.GenericSchema<unknown, Value>,
    write: (key: string, value: Value) => Promise<WriteResult>,
  ): Promise<void> {
    const table = store.table(spec);
    await pLimit(concurrency).map(await table.list(""), async (key) => {
      const stored = await table.get(key);
      const value = stored && decodeJson(schema, stored);
      const result = value && (await write(key, value));
      if (result === "full" || result === "failed")
        throw new StoreError("the data cannot be upgraded; the storage may be full");
    });
  }

  await deriveFrom(tables.recovery, recoverySchema, (id, { owner }) =>
    addRecoveryId(store, owner, id),
  );
  // In format 2, a nara without a tunnel had no reservation, and its appearance protected its name.
  for (const spec of [tables.metLooks, tables.embeddedLooks])
    await deriveFrom(spec, provenAppearanceSchema, async (name, { publicKey }) =>
      (await readOwnerKey(store, name)) === undefined
        ? store.table(tables.names).create(name, utf8(publicKey))
        : "exists",
    );
}
