/** The note survives reloads, and connections that fail unnoticed (docs/explanation/stash.md). */

import { expect, test } from "vitest";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import { aliceIp, noteAtResidents, oldNote } from "../support/note-at-residents.ts";

test("the search for the note goes on until somebody answers", async () => {
  const { alice, mesh, stop, clock, openPage } = await noteAtResidents(7);
  await stop(alice);
  await clock.pass({ seconds: 300 });
  mesh.cut(aliceIp);
  const again = openPage();
  await clock.pass({ seconds: 200 });
  expect(again.view().stash.isSearching).toBe(true);
  mesh.restore(aliceIp);
  await clock.pass({ seconds: 240 });
  expect((await unwrap(again.readNote())).note?.text).toBe(oldNote);
});

test("a save before the old note is back does not destroy it", async () => {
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
