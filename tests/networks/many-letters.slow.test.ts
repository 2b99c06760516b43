/** Each letter arrives once, whatever is lost on its way (docs/explanation/friends.md). */
import { expect, test } from "vitest";
import type { DeviceStore } from "../../src/nara/base/device-store.ts";
import type { MeshTransport } from "../../src/nara/base/mesh-transport.ts";
import { refuse } from "../../src/nara/base/outcome.ts";
import { createMemoryDevice } from "../../src/nara/testing/memory-device.ts";
import { createSeededRandom } from "../../src/nara/testing/seeded-random.ts";
import { limits } from "../../src/server/base/limits.ts";
import { startPostNetwork } from "../support/post-network.ts";

const visits = 50;
const lettersPerVisit = 20;

test("1,000 letters arrive exactly once, despite lost messages, crashes and a store that is wiped", async () => {
  const random = createSeededRandom("letters");
  const { open, close, done, during, store, errors, clock } = await startPostNetwork();
  let lossRate = 0;
  const isLost = (): boolean => random.fraction() < lossRate;
  const lossy = (mesh: MeshTransport): MeshTransport => ({
    ...mesh,
    send: async (...request) =>
      isLost() ? refuse({ type: "unreachable", why: "lost" }) : mesh.send(...request),
    serve: (handler) =>
      mesh.serve(async (request) =>
        isLost() ? { status: 503, headers: new Map(), body: new Uint8Array() } : handler(request),
      ),
  });
  const wipe = async (): Promise<void> => {
    for (const name of ["mail", "mailboxes"] as const) {
      const table = store.table({ name, ...limits.store[name] });
      for (const key of await table.list("")) await table.delete(key);
    }
  };
  const people = ["ana", "ben"].map((name) => ({
    name,
    device: createMemoryDevice(),
    written: [] as string[],
  }));
  /** @param writes how many writes reach the disk before the page crashes */
  const visit = ({ name, device }: (typeof people)[number], writes = Infinity) => {
    const write: DeviceStore["write"] = (key, text) =>
      writes-- > 0 ? device.write(key, text) : new Promise(() => {});
    return open(name, { deviceStore: { ...device, write }, wrapMesh: lossy });
  };

  const inviter = await visit(people[0]!);
  const { code } = await done(inviter.invite());
  await close(inviter);
  const invited = await visit(people[1]!);
  await done(invited.acceptInvitation(code));
  await close(invited);
  await close(await visit(people[0]!));

  lossRate = 0.15;
  for (let count = 0; count < visits; count++) {
    const person = people[count % 2]!;
    if (count % 3 === 1) await during((await visit(person, count % 2)).stopWithoutChau());
    const nara = await visit(person);
    const key = nara.view().friends.all[0]?.key ?? "";
    const texts = Array.from(
      { length: lettersPerVisit },
      (_, at) => `${person.name} ${count} ${at}`,
    );
    person.written.push(...texts);
    for (const text of texts) expect(await nara.writeLetter(key, text)).toMatchObject({ ok: true });
    await clock.pass({ ms: random.fraction() * 20_000 });
    await during(nara.stopWithoutChau());
    if (count % 7 === 6) await wipe();
  }

  lossRate = 0;
  // Each visit makes room for 50 more letters.
  for (let count = 0; count < 22; count++) await close(await visit(people[count % 2]!));
  for (const [at, person] of people.entries()) {
    const nara = await visit(person);
    const history = await done(nara.historyWith(nara.view().friends.all[0]?.key ?? ""));
    const letters = history.filter(({ type }) => type === "letter");
    expect(letters.filter(({ isMine }) => !isMine).map(({ text }) => text)).toEqual(
      people[1 - at]?.written,
    );
    expect(letters.filter(({ isMine, state }) => isMine && state !== "delivered")).toEqual([]);
    await close(nara);
  }
  expect(errors).toEqual([]);
}, 600_000);
