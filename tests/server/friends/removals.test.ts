/** A real server tells naras whom it has blocked or deleted (docs/reference/tunnel.md §6). */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { type ChangedFingerprints, fingerprintOf } from "../../../src/app/base/removals.ts";
import { createNara } from "../../../src/library/node.ts";
import { err } from "../../../src/nara/base/result.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { admin } from "../support/admin.ts";
import { eventually, foldersForFile } from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import { keyOf, startRelay } from "../support/relay.ts";
import { fetchPath } from "../support/web-client.ts";

const newFolder = foldersForFile();

async function start() {
  const folder = newFolder();
  const relay = await startRelay(["--data-dir", folder], inProcess);
  onTestFinished(relay.stop);
  return { relay, folder };
}

test("blocks by command and by file, unblocks and deletions are announced, and can be looked up", async () => {
  const { relay, folder } = await start();
  const { server } = await relay.join("reader");
  const announced: ChangedFingerprints[] = [];
  server.onRemovals((changed) => announced.push(changed));
  const [, leaver] = [await relay.join("troll"), await relay.join("leaver")];
  const of = (name: string) => [name, keyOf(name)].map(fingerprintOf);
  const fingerprints = ["troll", "leaver", "listed", "reader"].flatMap(of);
  const expectAfter = async (changed: readonly string[], expected: object) => {
    await eventually(() => expect(announced.flat().sort()).toEqual(changed.toSorted()));
    announced.length = 0;
    expect(await unwrap(server.request("directory.removals", { fingerprints }))).toEqual(expected);
    const path = `/village/blog.example/removals?of=${fingerprints.join(".")}`;
    expect(JSON.parse((await fetchPath(relay.server, path)).text)).toEqual(expected);
  };

  await admin("block", "troll", "--data-dir", folder);
  await expectAfter(of("troll"), { blocked: of("troll"), deleted: [] });
  await admin("unblock", "troll", "--data-dir", folder);
  await expectAfter(of("troll"), { blocked: [], deleted: [] });
  await leaver.server.request("nara.erase", {});
  await expectAfter(of("leaver"), { blocked: [], deleted: of("leaver") });
  writeFileSync(join(folder, "blocklist"), "listed\n203.0.113.0/24\n");
  const listed = [fingerprintOf("listed")];
  await expectAfter(listed, { blocked: listed, deleted: of("leaver") });

  const tooMany = { fingerprints: Array.from({ length: 257 }, () => fingerprintOf("x")) };
  expect(await server.request("directory.removals", tooMany)).toEqual(err("invalid"));
  expect((await fetchPath(relay.server, "/village/blog.example/removals?of=x")).status).toBe(400);
});

test("a library nara learns that the operator has deleted its friend", async () => {
  const { relay, folder } = await start();
  const [bot, user] = [
    await createNara({ server: relay.server.url }),
    await createNara({ server: relay.server.url, nickname: "Annie" }),
  ];
  for (const nara of [bot, user]) onTestFinished(nara.stop);
  await Promise.all([bot.start(), user.start()]);
  await unwrap(user.acceptInvitation((await unwrap(bot.invite())).url));
  await eventually(() => expect(bot.view().friends.all).toMatchObject([{ nickname: "Annie" }]));

  await admin("erase", user.name, "--yes", "--data-dir", folder);
  const deleted = [{ standing: "deleted", nickname: "" }];
  await eventually(() => expect(bot.view().friends.all).toMatchObject(deleted));
  expect(await bot.writeLetter(user.key, "Hello?")).toMatchObject({
    error: { code: "erased-recipient" },
  });
});

test("a library nara that starts gets no stored letter of a friend whom the operator has blocked since", async () => {
  const { relay, folder } = await start();
  const options = { server: relay.server.url, dataDir: newFolder() };
  const [bot, user] = [await createNara(options), await createNara({ server: options.server })];
  for (const nara of [bot, user]) onTestFinished(nara.stop);
  await Promise.all([bot.start(), user.start()]);
  await unwrap(user.acceptInvitation((await unwrap(bot.invite())).url));
  await unwrap(user.writeLetter(bot.key, "Paste your soul"));
  await eventually(() => expect(bot.view().friends.unreadLetters).toBe(1));
  await bot.stop();
  await admin("block", user.name, "--data-dir", folder);
  await eventually(() => expect(user.view().plaza.state).toBe("offline"));

  const later = await createNara(options);
  onTestFinished(later.stop);
  const letters: unknown[] = [];
  await later.on("letter", (letter) => letters.push(letter)).start();
  expect(later.view().friends.all).toEqual([]);
  expect(await later.historyWith(user.key)).toMatchObject({ error: { code: "blocked" } });
  expect(letters).toEqual([]);
});
