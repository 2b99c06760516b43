/**
 * Tests that the note survives reloads and silent connection failures (docs/explanation/events.md).
 */

import { expect, test } from "vitest";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { aliceIp, noteAtResidents, oldNote } from "../../support/note-at-residents.ts";

test("recovery of the note is retried until a peer responds", async () => {
  const { alice, mesh, stop, clock, openPage } = await noteAtResidents(7);
  await stop(alice);
  await clock.pass({ seconds: 300 });
  mesh.cut(aliceIp);
  const reopened = openPage();
  await clock.pass({ seconds: 200 });
  expect(reopened.view().stash.isSearching).toBe(true);
  mesh.restore(aliceIp);
  await clock.pass({ seconds: 240 });
  expect((await unwrap(reopened.readNote())).note?.text).toBe(oldNote);
});

test("a save before the old note has been recovered does not destroy the old note", async () => {
  const { alice, stop, clock, openPage } = await noteAtResidents();
  await stop(alice);
  await clock.pass({ seconds: 300 });
  const shortVisit = openPage();
  await clock.pass({ seconds: 15 });
  await stop(shortVisit);
  const last = openPage();
  await clock.pass({ seconds: 7 });
  expect((await unwrap(last.readNote())).note).toBeUndefined();
  void last.writeNote("milk");
  await clock.pass({ seconds: 200 });
  const { note, earlier } = await unwrap(last.readNote());
  expect([note?.text, earlier?.text]).toEqual(["milk", oldNote]);
});
