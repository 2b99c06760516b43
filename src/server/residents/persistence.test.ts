import { expect, test } from "vitest";
import { forEachFault } from "../../../tests/support/faulty-store.ts";
import { createServer } from "../../../tests/support/restartable-server.ts";
import { sleep } from "../../nara/base/retry.ts";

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
