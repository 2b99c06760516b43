import { expect, test } from "vitest";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { maxBatchEvents, maxSyncEvents, maxVoters } from "../base/limits.ts";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { runAtOnce, zineText } from "../testing/event-lists.ts";
import { checkZine, readZine, type Zine, zineClaim, zineEvents } from "./zine.ts";

const nowNs = 1_790_000_000_500_000_000n;
const nowS = nowNs / 1_000_000_000n;
const crypto = createNobleCrypto();
const keyPair = crypto.keyPair(new Uint8Array(32).fill(1));
const alice = { name: "alice", keyPair };
const tease = (tsNs: bigint, target = "bob"): SyncEvent =>
  newSyncEvent("social", tsNs, { type: "tease", actor: "alice", target });

function read(text: string): Zine {
  const zine = runAtOnce(readZine(text));
  if (!zine.ok) throw new Error(zine.error);
  return zine.value;
}

const hasValidSignature = async (zine: Zine): Promise<boolean> => {
  const claim = zineClaim(zine, keyPair.publicKey);
  return claim !== undefined && (await crypto.verify([claim]))[0] === true;
};

test("a zine survives a round trip, and its signature is valid", async () => {
  const events = [tease(nowNs), tease(nowNs - 9n)];
  const zine = read(zineText(events, alice, nowNs));
  expect(zine).toMatchObject({ from: "alice", createdAtS: nowS, events });
  expect(await hasValidSignature(zine)).toBe(true);
  expect(await hasValidSignature({ ...zine, from: "bob" })).toBe(false);
  expect(await hasValidSignature({ ...zine, ids: zine.ids.toReversed() })).toBe(false);
  expect(zineClaim({ ...zine, signature: "" }, keyPair.publicKey)).toBeUndefined();
});

test("an overlong list of voters is truncated to just over the limit", () => {
  const ids = JSON.stringify(Array(545).fill("abc"));
  const event = `{"svc":"checkpoint","checkpoint":{"voter_ids":${ids},"signatures":${ids}}}`;
  const truncated = Array(maxVoters + 1).fill("abc");
  expect(read(`{"events":[${event}]}`).events).toMatchObject([
    { payload: { voter_ids: truncated, signatures: truncated } },
  ]);
});

test("a response without events is a signed empty zine", async () => {
  const text = zineText([], alice, nowNs);
  expect(text).toContain('"events":[]');
  expect(await hasValidSignature(read(text))).toBe(true);
});

test("a zine contains events of the last five minutes, and none that peers would drop as future", () => {
  const included = [tease(nowNs - 300_000_000_000n), tease(nowNs + 60_000_000_000n)];
  const excluded = [tease(nowNs - 300_000_000_001n), tease(nowNs + 60_000_000_001n)];
  expect(zineEvents([...excluded, ...included], nowNs)).toEqual(included);
});

test("with too many events a zine contains the last ones", () => {
  const events = Array.from({ length: maxSyncEvents + 3 }, (_, index) => tease(nowNs, `b${index}`));
  expect(zineEvents(events, nowNs)).toEqual(events.slice(3));
});

test("an unreadable event does not affect the others, and the signature is still valid", async () => {
  const zine = read(zineText([tease(nowNs), tease(nowNs - 1n)], alice, nowNs));
  const text = zineText([tease(nowNs), tease(nowNs - 1n)], alice, nowNs);
  const damaged = read(text.replace('"svc":"social"', '"svc":"telepathy"'));
  expect(damaged.events).toEqual([zine.events[1]]);
  expect([...damaged.drops]).toEqual([["unknown_kind", 1]]);
  expect(await hasValidSignature(damaged)).toBe(true);
  expect(read(text.replace('"social":{', '"gossip":{')).drops.get("invalid")).toBe(1);
});

test("texts that are not a zine, and more than a hundred thousand events, are rejected", () => {
  const most = `{"events":[${Array(maxBatchEvents).fill("{}").join(",")}]}`;
  expect(read(most).drops).toEqual(new Map([["unknown_kind", maxBatchEvents]]));
  const more = `{"events":[${Array(100_001).fill("{}").join(",")}]}`;
  expect(runAtOnce(readZine(more))).toEqual({ ok: false, error: "too_many_entries" });
  expect(runAtOnce(readZine(`{"from":"${"x".repeat(17 * 1024 * 1024)}"}`))).toMatchObject({
    ok: false,
  });
  expect(runAtOnce(readZine("[]")).ok).toBe(false);
});

test("a zine must be recent and made by its sender", () => {
  const check = (from: string, ageS: bigint) =>
    checkZine({ from, createdAtS: nowS - ageS }, "alice", nowNs);
  expect(check("alice", 0n).ok).toBe(true);
  expect(check("alice", 299n).ok).toBe(true);
  expect(check("mallory", 0n)).toEqual({ ok: false, error: "not_its_author" });
  expect(check("alice", 301n)).toEqual({ ok: false, error: "stale" });
  expect(check("alice", -60n).ok).toBe(true);
  expect(check("alice", -61n)).toEqual({ ok: false, error: "future" });
});
