/**
 * A store fixture written by version 0.2, in which alice has sent a letter to bob, who lives in
 * village 2.
 */
import { expect } from "vitest";
import { dayMs } from "../../../src/server/base/limits.ts";
import type { Store } from "../../../src/server/store/store.ts";
import tables from "../fixtures/store-0.2.json" with { type: "json" };
import { mailTo, send, takeMail } from "./api.ts";
import type { RunningRelay } from "./relay.ts";

/**
 * Writes the fixture with the current time, so that its entries have not expired, and closes the
 * store.
 */
export async function writeLegacyData(store: Store): Promise<void> {
  for (const [name, entries] of Object.entries(tables)) {
    const table = store.table({ name, ttlMs: 7 * dayMs, maxEntries: 50_000 });
    for (const [key, value] of Object.entries(entries)) await table.put(key, Buffer.from(value));
  }
  await store.close();
}

export async function expectLegacyData(relay: RunningRelay): Promise<void> {
  expect((await relay.handshake("bob", { keyOwner: "eve" })).outcome).toMatch(/another key/);
  const bob = await relay.join("bob", { villagePreference: { village: 0, near: "" } });
  expect(bob.client.village()).toBe(2);
  const { slot, sealed, left_ms } = JSON.parse(Object.values(tables.mail)[0] ?? "");
  expect(await takeMail(bob.server)).toEqual([{ slot, sealed, receivedAtMs: left_ms }]);
  expect(await send((await relay.join("alice")).server, mailTo("bob"))).toEqual(["sent"]);
  expect(await send((await relay.join("eve")).server, mailTo("bob"))).toEqual(["rejected"]);
}
