import { expect, test } from "vitest";
import { newClientId } from "./mqtt-plaza.ts";

test("a client id consists of the name and an unguessable suffix", () => {
  expect(newClientId("alice")).toMatch(/^alice-[0-9a-f]{24}$/);
  expect(newClientId("alice")).not.toBe(newClientId("alice"));
});

test("a client id never contains dots, spaces, wildcards or non-ASCII letters, which some brokers reject", () => {
  const names = ["zoë.7", "ñandú_x", "a b", "nara/+/#*>", "愛", "x".repeat(63), ""];
  for (const name of names) expect(newClientId(name)).toMatch(/^[A-Za-z0-9_-]{25,57}$/);
  expect(newClientId("zoë.7")).toMatch(/^zoe_7-/);
});
