import { expect, test } from "vitest";
import { accept } from "../../../nara/base/outcome.ts";
import type { LastVisit } from "../../../worker/visits.ts";
import type { NaraClient } from "../../base/nara-client.ts";
import { isSoulAtRisk } from "./soul-at-risk.ts";

const hourMs = 3_600_000;
const nowMs = 1e12;

interface Situation {
  /** Null on the first visit. */
  readonly lastVisitMsAgo?: number | null;
  readonly isReminderClosed?: boolean;
  readonly persisted?: () => Promise<boolean>;
}

function atRisk({
  lastVisitMsAgo = 24 * hourMs,
  isReminderClosed = false,
  persisted = async () => false,
}: Situation): Promise<boolean> {
  const lastVisit: LastVisit | null =
    lastVisitMsAgo === null
      ? null
      : { naraId: "id", endedAtMs: nowMs - lastVisitMsAgo, neighbours: [], news: [] };
  const ask = (async () => accept(lastVisit)) as unknown as NaraClient["ask"];
  const flags = { has: () => isReminderClosed };
  return isSoulAtRisk({ client: { ask }, flags, storage: { persisted }, nowMs });
}

test("on a later visit, a soul is at risk if the browser did not promise to keep it", async () => {
  expect(await atRisk({})).toBe(true);
  expect(await atRisk({ persisted: async () => true })).toBe(false);
  expect(await atRisk({ persisted: () => Promise.reject(new Error("forbidden")) })).toBe(true);
});

test("nobody is reminded on the first visit, or when the page is only loaded again", async () => {
  expect(await atRisk({ lastVisitMsAgo: null })).toBe(false);
  expect(await atRisk({ lastVisitMsAgo: hourMs / 60 })).toBe(false);
});

test("nobody is reminded twice, or after saving the soul", async () => {
  expect(await atRisk({ isReminderClosed: true })).toBe(false);
});
