import { expect, onTestFinished, test } from "vitest";
import { reserveName, storeAppearance } from "../../../tests/support/name-rows.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { openBlocklist } from "../access/blocklist.ts";
import { createMemoryBus } from "../cluster/bus.ts";
import { createMemoryStore } from "../store/memory-store.ts";
import { tables } from "../store/tables.ts";
import type { AdminCommand } from "./command.ts";
import { blockCommand, unblockCommand } from "./moderation.ts";

const key = `${"A".repeat(43)}=`;

function start() {
  const clock = createVirtualClock();
  const deps = { clock, store: createMemoryStore(clock), bus: createMemoryBus(), log: () => {} };
  const run = async (command: AdminCommand, ...operands: string[]): Promise<string> => {
    const lines: string[] = [];
    const print = (line: string) => lines.push(line);
    const result = await command.run({ operands, switches: new Set() }, { ...deps, print });
    await clock.settle();
    return result.ok ? lines.join("\n") : result.error;
  };
  const startServer = async () => {
    const options = { blocklist: undefined, isBlocklistRequired: false, contact: undefined };
    const blocklist = await openBlocklist(deps, options, {
      targets: new Map(),
      errors: [],
      notices: [],
    });
    onTestFinished(blocklist.stop);
    return blocklist;
  };
  return { ...deps, run, startServer };
}

test("a name is blocked and unblocked together with its key, on running servers and on those that start later", async () => {
  const { store, run, startServer } = start();
  await reserveName(store, createVirtualClock(), "eve", key);
  const running = await startServer();
  expect(await run(blockCommand, "eve")).toBe(`Blocked eve.\nBlocked ${key} (the key of eve).`);
  const servers = [running, await startServer()];
  const blocked = () => servers.flatMap(({ hasNara }) => [hasNara("eve"), hasNara(key)]);
  expect(blocked()).toEqual([true, true, true, true]);
  expect(await run(blockCommand)).toMatch(/^\S+ {2}eve\n\S+ {2}\S+ \(the key of eve\)$/);
  await run(unblockCommand, "eve");
  expect(blocked()).toEqual([false, false, false, false]);
});

test("a network can be unblocked in another notation", async () => {
  const { run, startServer } = start();
  const server = await startServer();
  await run(blockCommand, "2001:DB8:0::/48");
  await run(blockCommand, "203.0.113.6/32");
  expect(["2001:db8::1", "203.0.113.6"].map(server.hasAddress)).toEqual([true, true]);
  await run(unblockCommand, "2001:db8::/48");
  await run(unblockCommand, "203.0.113.6");
  expect(await run(blockCommand)).toContain("no blocks");
});

test("invalid and unknown targets are reported", async () => {
  const { run } = start();
  expect(await run(blockCommand, "10.0.0.0/33")).toContain("is not a name, a public key");
  expect(await run(blockCommand, "nobody")).toContain("Check the spelling");
  expect(await run(unblockCommand, "eve")).toContain("is not in the list");
});

test("a name that looks like an address or an option is never mistaken for one", async () => {
  const { run, startServer } = start();
  const [server, name] = [await startServer(), "203.0.113.6"];
  expect(await run(blockCommand, name)).toContain(`Write ${name}/32 or name:${name}`);
  for (const target of [name, "--yes", "eve"]) await run(blockCommand, `name:${target}`);
  expect([name, "--yes", "eve"].every((blocked) => server.hasNara(blocked))).toBe(true);
  expect(server.hasAddress(name)).toBe(false);
  await run(unblockCommand, `name:${name}`);
  await run(blockCommand, `${name}/32`);
  expect([server.hasNara(name), server.hasAddress(name)]).toEqual([false, true]);
});

test("a name that is known only from a newspaper is blocked without the newspaper's unproven key", async () => {
  const { store, run } = start();
  await storeAppearance(store, createVirtualClock(), "eve", key);
  expect(await run(blockCommand, "eve")).toMatch(/^Blocked eve.\nNo verified key is known/);
});

test("a mistyped target is refused, and one that is already stored can still be removed", async () => {
  const { store, run } = start();
  expect(await run(blockCommand, "203.0.113.256")).toContain("looks like an IP address");
  expect(await run(blockCommand, "spam.example")).toContain("looks like a host name");
  expect(await run(blockCommand)).toContain("no blocks");
  for (const target of ["203.0.113.256", "Eve", "::ffff:cb00:7106"])
    await store.table(tables.blocks).put(target, utf8("{}"));
  expect(await run(blockCommand)).toContain("name:203.0.113.256");
  for (const target of ["203.0.113.256", "name:Eve", "::ffff:cb00:7106"])
    expect(await run(unblockCommand, target)).toContain("Unblocked");
  expect(await run(blockCommand)).toContain("no blocks");
});

test.for(["Lisa", "3cpo", "007", "my_bot", "zoë"])(
  "%s is blocked and unblocked with or without its prefix, however it is stored",
  async (name) => {
    const { store, run, startServer } = start();
    const server = await startServer();
    for (const typed of [name, `name:${name}`]) {
      expect(await run(blockCommand, typed)).toContain(`Blocked ${name}.`);
      expect(server.hasNara(name)).toBe(true);
      await store.table(tables.blocks).put(`name:${name}`, utf8("{}"));
      await run(unblockCommand, typed);
      expect(server.hasNara(name)).toBe(false);
    }
  },
);

test("a range with bits beyond its prefix means its network, also if it is stored that way", async () => {
  const { store, run, startServer } = start();
  const [range, network] = ["203.0.113.5/24", "203.0.113.0/24"];
  const server = await startServer();
  for (const typed of [range, network]) {
    await store.table(tables.blocks).put("203.0.113.77/24", utf8("{}"));
    expect(await run(blockCommand, range)).toContain(`${range} covers all of ${network}`);
    expect(server.hasAddress("203.0.113.9")).toBe(true);
    await run(unblockCommand, typed);
    expect(server.hasAddress("203.0.113.9")).toBe(false);
  }
});
