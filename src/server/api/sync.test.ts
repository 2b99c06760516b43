import { expect, test } from "vitest";
import { utf8 } from "../../nara/codec/utf8.ts";
import { tables } from "../store/tables.ts";
import { createTemporaryDatabase } from "../testing/temporary-database.ts";
import { deleteSyncedData } from "./sync.ts";

test("a damaged entry does not stop --sync off from deleting the synced data", async () => {
  const { open, damage } = createTemporaryDatabase();
  const before = await open();
  for (const key of ["first", "second"])
    await before.table(tables.segments).put(key, utf8(`${key} value`));
  await before.close();
  damage((bytes) =>
    Buffer.from(bytes.toString("latin1").replace("first value", "wrong value"), "latin1"),
  );

  const store = await open();
  await deleteSyncedData(store);
  expect(await store.table(tables.segments).list("")).toEqual([]);
});
