/** Tests that a real server keeps what the library has confirmed (promise 9). */
import pLimit from "p-limit";
import { expect, onTestFinished, test } from "vitest";
import { createNara, service, storedEvent, struct, text } from "../../../src/library/node.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { freePort } from "../../support/free-ports.ts";
import { foldersForFile, serverForTest } from "../support/fixtures.ts";

const fields = struct({ page: text, name: text, message: text });
const entry = storedEvent("guestbook:entry", fields, { replaces: ({ page }) => page });
const services = [service({ name: "guestbook", events: [entry], setup: () => ({}) })];
const newFolder = foldersForFile();

async function createGuestbook(plugin = "--plugin examples/guestbook/guestbook.js") {
  const options = `--port ${await freePort()} --data-dir ${newFolder()} --residents 7 ${plugin}`;
  let server = await serverForTest(options);

  async function arrive() {
    const reader = await createNara({ server: server.url, services });
    onTestFinished(reader.stop);
    await reader.start();
    return reader;
  }

  return {
    arrive,
    async restart() {
      await server.stop();
      server = await serverForTest(options);
    },
    /** A new reader signs at once, waits for each confirmation, and leaves. */
    async sign(messages: readonly string[]) {
      const reader = await arrive();
      const deliver = async (message: string) =>
        unwrap(
          reader.waitForDelivery(
            await unwrap(reader.emit(entry, { page: message, name: "", message })),
          ),
        );
      await Promise.all(messages.map(deliver));
      await reader.stop();
    },
    async read(): Promise<string[]> {
      const reader = await arrive();
      await unwrap(reader.waitForHistory());
      const messages = reader.events({ kind: entry }).map(({ payload }) => payload.message);
      await reader.stop();
      return messages.sort();
    },
  };
}

const numbered = (prefix: string, length: number) =>
  Array.from({ length }, (_, index) => `${prefix} ${index}`);

test("overlapping readers and bursts lose no confirmed entry, also across a restart", async () => {
  const guestbook = await createGuestbook();
  const singles = numbered("reader", 100);
  await pLimit(3).map(singles, (message) => guestbook.sign([message]));
  expect(await guestbook.read()).toEqual(singles.toSorted());

  const bursts = numbered("burst", 60).map((burst) => numbered(burst, 30));
  await pLimit(3).map(bursts, guestbook.sign);
  const all = [...singles, ...bursts.flat()].sort();
  expect(await guestbook.read()).toEqual(all);

  await guestbook.restart();
  expect(await Promise.all([guestbook.read(), guestbook.read()])).toEqual([all, all]);
});

test("a server without the plugin says so, although another reader is online", async () => {
  const guestbook = await createGuestbook("");
  const [author] = [await guestbook.arrive(), await guestbook.arrive()];
  const unknownKind = {
    error: { code: "unknown-kind", message: expect.stringContaining("plugin") },
  };
  expect(await author.waitForHistory()).toMatchObject(unknownKind);
  const signed = await unwrap(author.emit(entry, { page: "/", name: "", message: "Hello" }));
  expect(await author.waitForDelivery(signed)).toMatchObject(unknownKind);
});
