import { expect, test } from "vitest";
import { maxNames, shortPresenceMs } from "./limits.ts";
import { createNames } from "./names.ts";

const dayMs = 24 * 60 * 60 * 1_000;

function createTestNames() {
  const now = { ms: 0 };
  const connected = new Set<string>();
  return {
    now,
    connected,
    names: createNames(
      () => now.ms,
      (name) => connected.has(name),
    ),
  };
}

test("a name belongs to its key until 7 days after it was last seen", () => {
  const { now, connected, names } = createTestNames();
  expect(names.claim("alice", "hers")).toBe("granted");
  connected.add("alice");
  now.ms = 30 * dayMs;
  expect(names.claim("alice", "another")).toBe("another's");
  connected.delete("alice");
  names.markAbsent("alice");
  now.ms += 7 * dayMs;
  expect(names.claim("alice", "another")).toBe("another's");
  now.ms += 1;
  expect(names.claim("alice", "another")).toBe("granted");
  expect(names.claim("alice", "hers")).toBe("another's");
});

test("thousands of new names take no name from its owner, and their number is limited", () => {
  const { now, names } = createTestNames();
  names.claim("alice", "hers");
  let taken = 0;
  for (let count = 0; count < 110_000; count++) {
    if (names.claim(`minted-${count}`, "theirs") === "granted") taken += 1;
  }
  expect(taken).toBeLessThanOrEqual(100_000);
  expect(names.count()).toBe(taken + 1);
  expect(names.claim("minted-new", "theirs")).toBe("no room");
  expect(names.claim("alice", "another")).toBe("another's");
  now.ms = 7 * dayMs + 1;
  expect(names.claim("minted-new", "theirs")).toBe("granted");
  expect(names.count()).toBe(1);
});

test("when names run out, the last naras that came only briefly lose theirs, and nobody else", () => {
  const { now, names } = createTestNames();
  const refused: string[] = [];
  const visit = (name: string, stayMs: number): void => {
    if (names.claim(name, "theirs") !== "granted") refused.push(name);
    now.ms += stayMs;
    names.markAbsent(name);
  };
  visit("regular", shortPresenceMs);
  visit("yesterday", 60_000);
  names.claim("here", "theirs");
  for (let count = names.count(); count < maxNames; count++) visit(`minted-${count}`, 1);
  // A return does not make a name new.
  visit("yesterday", 60_000);
  for (let count = 0; count < 3_000; count++) visit(`newcomer-${count}`, 1_000);
  expect(refused).toEqual([]);
  for (const name of ["regular", "yesterday", "here"]) {
    expect([name, names.claim(name, "another")]).toEqual([name, "another's"]);
  }
  expect(names.count()).toBeLessThanOrEqual(maxNames);
});

test("when names run out, the network that has claimed most loses them, also if its flood came first", () => {
  const { now, names } = createTestNames();
  const visit = (name: string, network: string): void => {
    expect(names.claim(name, "theirs", network)).toBe("granted");
    now.ms += 1;
    names.markAbsent(name);
  };
  for (let count = 1; count < maxNames; count++) visit(`minted-${count}`, "flood");
  visit("alice", "her home");
  visit("one more", "flood");
  expect(names.claim("alice", "another")).toBe("another's");
});
