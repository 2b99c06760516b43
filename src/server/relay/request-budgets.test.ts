import { expect, test } from "vitest";
import { sourceOfAddress } from "../entry/sources.ts";
import { meshLimits } from "./limits.ts";
import { createRequestBudgets } from "./request-budgets.ts";

test("long request heads of one source cannot fill the link of a nara", () => {
  let nowMs = 0;
  const budgets = createRequestBudgets(meshLimits, () => nowMs);
  const isAccepted = (address: string, valueBytes: number): boolean => {
    const head = { method: "GET", authority: "a", target: "/x" };
    const fields: [string, string][] = [["x-nara-a", "a".repeat(valueBytes)]];
    const requester = { via: "mesh address", source: sourceOfAddress(address) } as const;
    return budgets.refusalOf("alice", { ...head, fields }, requester) === undefined;
  };
  let acceptedBytes = 0;
  for (; nowMs < 60_000; nowMs += 100) {
    if (isAccepted("203.0.113.7", 15_000)) acceptedBytes += 15_000;
    expect(isAccepted("198.51.100.1", 400)).toBe(true);
  }
  expect(acceptedBytes / 60).toBeLessThan(16_000);
});
