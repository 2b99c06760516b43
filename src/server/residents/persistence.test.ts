import { expect, test, vi } from "vitest";
import { forEachFault } from "../../../tests/support/faulty-store.ts";
import { createServer } from "../../../tests/support/restartable-server.ts";
import { sleep } from "../../nara/base/retry.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";

test("state that cannot be read at startup is restored once the store has recovered", () =>
  forEachFault(async (fault) => {
    const server = createServer({ names: ["alice"] });
    const [before] = await server.start({ staggerMs: 10_000 });
    await server.stop();
    const { starting } = await server.store.during(fault, async () => {
      const starting = server.start({ staggerMs: 10_000 });
      await sleep(server.clock, 1500);
      return { starting };
    });
    const [after] = await starting;
    const [restored, stored] = [after, before].map((nara) => nara.dumpEvents().map(({ id }) => id));
    expect(stored).not.toEqual([]);
    expect(restored).toEqual(expect.arrayContaining(stored!));
  }));

/** Stops a server after a visit, and returns the reports about the visitor that it has stored. */
async function storeVisit(server: ReturnType<typeof createServer>) {
  const [resident] = await server.start();
  const page = server.openPage("ana");
  await server.clock.pass({ seconds: 30 });
  await server.closePage(page);
  await server.clock.pass({ seconds: 30 });
  await server.stop();
  const reports = resident.runtime.ledger.targeting("observation", "ana");
  expect(reports).not.toEqual([]);
  return reports;
}

test("residents do not offer each other the events that they have all restored", async () => {
  const pages: string[] = [];
  const server = createServer({
    names: ["alice", "bob"],
    wrapMesh: (mesh) => ({
      ...mesh,
      async send(to, request, limits) {
        const response = await mesh.send(to, request, limits);
        if (request.target === "/events/feed" && response.ok && response.value.status === 200)
          pages.push(fromUtf8(response.value.body));
        return response;
      },
    }),
  });
  const reports = await storeVisit(server);
  pages.length = 0;
  const residents = await server.start();
  await server.clock.pass({ seconds: 30 });

  expect(pages).not.toEqual([]);
  expect(reports.filter(({ id }) => pages.join().includes(id))).toEqual([]);
  for (const { runtime } of residents)
    expect(reports.filter(({ id }) => !runtime.ledger.has(id))).toEqual([]);
});

test.for([
  { hours: 1, areVerified: true },
  { hours: 25, areVerified: false },
])("stored reports are verified only until they expire (after $hours h)", async (row) => {
  const server = createServer({ names: ["alice"] });
  const reports = await storeVisit(server);
  await server.clock.pass({ hours: row.hours });
  const verify = vi.spyOn(server.crypto, "verify");
  await server.start();

  const verified = verify.mock.calls.flat(2).map(({ signature }) => encodeBase64(signature));
  expect(reports.filter(({ sig }) => verified.includes(sig))).toEqual(
    row.areVerified ? reports : [],
  );
});
