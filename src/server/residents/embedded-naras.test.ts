import { appendFileSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { createNetwork } from "../../../tests/support/network.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { chosenQuip } from "../../nara/events/quips.ts";
import { openManners } from "../../nara/identity/manners.ts";
import { zeroStatus } from "../../nara/neighbours/status.ts";
import { type AskedResident, createEmbeddedNaras } from "./embedded-naras.ts";
import { createLineFile, type LineFile } from "./line-file.ts";

function knownTo(residents: readonly AskedResident[], file?: LineFile) {
  const known = createEmbeddedNaras(file);
  for (const resident of residents) known.add(resident);
  return known;
}

test("residents know how a nara looks, whether it is online, and what it did last", async () => {
  const network = createNetwork();
  const known = knownTo([network.join("alice"), network.join("bob")]);
  const carol = network.join("carol", { manners: { ...openManners, nickname: "<b>Caro</b>" } });
  await network.clock.advance(600_000);
  const { id, publicKey, aura, personality } = carol.view().me;
  expect(known.find("carol")).toMatchObject({
    ...{ name: "carol", id, publicKey, aura, personality },
    ...{ isOnline: true, lastAction: { action: "hey-there" } },
  });

  expect(JSON.stringify(known.find("carol"))).not.toContain("Caro");

  const atMs = msOf(network.clock.nowNs());
  await carol.tease("bob");
  await network.clock.advance(10_000);
  expect(known.find("carol")?.lastAction).toEqual({
    action: "tease",
    reason: "random",
    target: "",
    // The frame cannot choose the quip, because it does not learn the name of the target.
    quipIndex: chosenQuip("random", "bob", "carol"),
    atMs,
  });

  network.join("calm-otter-123");
  await network.clock.advance(60_000);
  await carol.tease("calm-otter-123");
  await network.clock.advance(10_000);
  expect(known.find("carol")?.lastAction).toMatchObject({ target: "calm-otter-123" });

  await carol.wave("bob");
  await network.clock.advance(10_000);
  expect(known.find("carol")?.lastAction?.action).toBe("wave");

  await Promise.all([carol.stop(), network.clock.advance(10_000)]);
  expect(known.find("carol")).toMatchObject({ isOnline: false, lastAction: { action: "chau" } });
});

test("an embedded nara stays asleep when the residents have forgotten it", async () => {
  const network = createNetwork();
  const alice = network.join("alice");
  const known = knownTo([alice]);
  const carol = network.join("carol");
  await network.clock.advance(60_000);
  const { aura } = carol.view().me;
  expect(known.find("carol")).toMatchObject({ aura, isOnline: true });
  vi.spyOn(alice, "neighbour").mockReturnValue(undefined);
  expect(known.find("carol")).toMatchObject({ aura, isOnline: false });
});

test("an embedded nara is asleep after a restart, and damaged lines of the file are ignored", async () => {
  const folder = mkdtempSync(join(tmpdir(), "nara-embedded-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, "souls.embedded");
  const logged: string[] = [];
  const file = createLineFile(path, ({ text }) => logged.push(text));
  const network = createNetwork();
  const known = knownTo([network.join("alice")], file);
  network.join("carol");
  await network.clock.advance(60_000);
  const carol = known.find("carol");
  expect(carol?.isOnline).toBe(true);
  expect(existsSync(path)).toBe(false);
  await known.write();

  const asleep = { ...carol, isOnline: false, lastAction: null };
  expect(knownTo([], file).find("carol")).toEqual(asleep);
  expect(logged).toEqual([]);

  appendFileSync(path, '{"name":"bob"}\n{"name":');
  const restarted = knownTo([], file);
  expect([restarted.find("carol"), restarted.find("bob")]).toEqual([asleep, undefined]);
  expect(logged).toEqual([`${path} has damaged lines, which are ignored (2)`]);
});

test("a nara keeps its looks if its first reader comes after a restart", async () => {
  let lines: readonly string[] = [];
  const file: LineFile = {
    read: (parse) => lines.flatMap((line) => parse(line) ?? []),
    write: async (written) => {
      lines = written;
    },
  };
  const network = createNetwork();
  const known = knownTo([network.join("alice")], file);
  const carol = network.join("carol");
  await network.clock.advance(60_000);
  const { id, aura, personality } = carol.view().me;
  await Promise.all([carol.stop(), network.clock.advance(3 * 3_600_000)]);
  await known.write();
  expect(knownTo([], file).find("carol")).toMatchObject({ id, aura, personality, isOnline: false });
});

test("a nara keeps its looks while the residents have only its hey_there", async () => {
  const network = createNetwork();
  const alice = network.join("alice");
  const known = knownTo([alice]);
  const carol = network.join("carol");
  await network.clock.advance(60_000);
  known.find("carol");
  const met = alice.neighbour("carol") ?? expect.fail("alice has not met carol");
  const status = { ...zeroStatus, publicKey: met.status.publicKey };
  vi.spyOn(alice, "neighbour").mockReturnValue({ ...met, status });
  expect(known.find("carol")).toMatchObject({ aura: carol.view().me.aura, isOnline: true });
  vi.spyOn(alice, "neighbour").mockReturnValue({
    ...met,
    status: { ...status, publicKey: "other" },
  });
  expect(known.find("carol")?.aura).toEqual(zeroStatus.aura);
});

test("a single resident is known, but no nara that nobody has met", async () => {
  const network = createNetwork();
  const known = knownTo([network.join("alice")]);
  await network.clock.advance(1000);
  expect(known.find("alice")).toMatchObject({ name: "alice", isOnline: true });
  for (const name of ["bob", "", "ali", "__proto__"]) {
    expect(known.find(name)).toBeUndefined();
  }
  expect(knownTo([]).find("alice")).toBeUndefined();
});

test("no event is read to find a nara, because quiet naras would cost a search of all events", async () => {
  const network = createNetwork();
  const alice = network.join("alice");
  await network.clock.advance(60_000);
  network.join("bob");
  await network.clock.advance(60_000);
  const known = knownTo([alice]);
  for (const read of ["newest", "about", "events", "ofKind"] as const) {
    vi.spyOn(alice.runtime.ledger, read).mockImplementation(() => expect.fail(read));
  }
  expect(known.find("bob")?.lastAction?.action).toBe("hey-there");
});
