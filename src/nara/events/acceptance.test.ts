import { expect, test } from "vitest";
import { newSyncEvent, type SyncEvent, validateIncomingEvent } from "./sync-event.ts";

const nowNs = 1_790_000_000_000_000_000n;
const signedBy = (event: SyncEvent, emitter: string): SyncEvent => ({
  ...event,
  emitter,
  sig: "AA==",
});
const tease = (fields: { actor?: string; target?: string; reason?: string; witness?: string }) =>
  signedBy(
    newSyncEvent("social", nowNs, { type: "tease", actor: "alice", target: "bob", ...fields }),
    fields.actor ?? "alice",
  );

test("a valid event is accepted, with names in any script", () => {
  expect(validateIncomingEvent(tease({}), nowNs)).toBeUndefined();
  expect(validateIncomingEvent(tease({ actor: "日本語", target: "río" }), nowNs)).toBeUndefined();
});

test("the signer must be the actor, except for checkpoints", () => {
  expect(validateIncomingEvent(signedBy(tease({}), "mallory"), nowNs)).toBe("not_its_author");
  const checkpoint = newSyncEvent("checkpoint", nowNs, {
    subject: "bob",
    as_of_time: nowNs / 1_000_000_000n,
  });
  expect(validateIncomingEvent(signedBy(checkpoint, "carol"), nowNs)).toBeUndefined();
});

test("a time up to a minute in the future is accepted", () => {
  expect(validateIncomingEvent(tease({}), nowNs - 60_000_000_000n)).toBeUndefined();
  expect(validateIncomingEvent(tease({}), nowNs - 60_000_000_001n)).toBe("future");
});

test("invalid names are rejected in every field", () => {
  for (const bad of ["a:b", "a b", "<i>", "x".repeat(64), "cafe\u0301"]) {
    expect(validateIncomingEvent(tease({ actor: bad }), nowNs)).toBe("bad_name");
    expect(validateIncomingEvent(tease({ target: bad }), nowNs)).toBe("bad_name");
    expect(validateIncomingEvent(tease({ witness: bad }), nowNs)).toBe("bad_name");
  }
  const unsigned = { ...tease({}), emitter: "a:b", sig: "" };
  expect(validateIncomingEvent(unsigned, nowNs)).toBe("bad_name");
});

test("a reason with a colon is rejected, because it makes the signed content ambiguous", () => {
  expect(validateIncomingEvent(tease({ reason: "random:" }), nowNs)).toBe("invalid");
});

test("overlong strings in hey_there events and emitter ids are rejected", () => {
  const longest = "x".repeat(256);
  const heyThere = { From: "alice", PublicKey: "K", MeshIP: longest, ID: longest };
  expect(
    validateIncomingEvent(signedBy(newSyncEvent("hey-there", nowNs, heyThere), "alice"), nowNs),
  ).toBe(undefined);
  for (const field of ["PublicKey", "MeshIP", "ID", "Signature"]) {
    const event = newSyncEvent("hey-there", nowNs, { ...heyThere, [field]: `${longest}x` });
    expect(validateIncomingEvent(signedBy(event, "alice"), nowNs)).toBe("too_long");
  }
  expect(validateIncomingEvent({ ...tease({}), emitterId: `${longest}x` }, nowNs)).toBe("too_long");
});

test("a malformed event is dropped as invalid, before any other check", () => {
  expect(validateIncomingEvent(tease({ target: "" }), nowNs)).toBe("invalid");
});

test("impossible numbers are out of range", () => {
  const nowS = nowNs / 1_000_000_000n;
  const restart = { observer: "alice", subject: "bob", type: "restart", importance: 3n };
  const dropReasonFor = (fields: object) =>
    validateIncomingEvent(
      newSyncEvent("observation", nowNs, { ...restart, start_time: nowS, ...fields }),
      nowNs,
    );
  expect(dropReasonFor({})).toBeUndefined();
  expect(dropReasonFor({ start_time: nowS + 61n })).toBe("out_of_range");
  expect(dropReasonFor({ start_time: 2n ** 62n })).toBe("out_of_range");
  expect(dropReasonFor({ restart_num: 1_000_001n })).toBe("out_of_range");
  expect(dropReasonFor({ last_restart: nowS + 61n })).toBe("out_of_range");
  expect(dropReasonFor({ last_restart: -1n })).toBe("out_of_range");
  expect(dropReasonFor({ observer_uptime: 2n ** 64n - 1n })).toBe("out_of_range");
  const ping = (rtt: number) =>
    validateIncomingEvent(
      newSyncEvent("ping", nowNs, { observer: "alice", target: "bob", rtt }),
      nowNs,
    );
  expect([ping(60_000), ping(60_001), ping(1e308), ping(Number.NaN)]).toEqual([
    undefined,
    "out_of_range",
    "out_of_range",
    "invalid",
  ]);
  const before1970 = newSyncEvent("ping", -1n, { observer: "alice", target: "bob", rtt: 1 });
  expect(validateIncomingEvent(before1970, nowNs)).toBe("out_of_range");
});

test("a checkpoint must be dated shortly before its event, with plausible values and a bounded voter list", () => {
  const nowS = nowNs / 1_000_000_000n;
  const dropReasonFor = (asOfS: bigint, fields: object = {}, facts: object = {}) => {
    const { observation } = newSyncEvent("checkpoint", nowNs, {}).payload;
    const payload = {
      subject: "bob",
      as_of_time: asOfS,
      observation: { ...observation, ...facts },
    };
    return validateIncomingEvent(
      newSyncEvent("checkpoint", nowNs, { ...payload, ...fields }),
      nowNs,
    );
  };
  expect([dropReasonFor(nowS), dropReasonFor(nowS - 600n), dropReasonFor(nowS + 60n)]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
  expect([dropReasonFor(nowS - 601n), dropReasonFor(nowS + 61n)]).toEqual([
    "out_of_range",
    "out_of_range",
  ]);
  expect(dropReasonFor(nowS, {}, { start_time: nowS + 1n })).toBe("out_of_range");
  expect(dropReasonFor(nowS, {}, { start_time: -1n })).toBe("out_of_range");
  expect(dropReasonFor(nowS, {}, { total_uptime: nowS + 1n })).toBe("out_of_range");
  expect(dropReasonFor(nowS, {}, { restarts: 1_000_001n })).toBe("out_of_range");
  expect(dropReasonFor(nowS, {}, { restarts: -1n })).toBe("invalid");
  const many = Array.from({ length: 21 }, (_, index) => `voter-${index}`);
  expect(dropReasonFor(nowS, { voter_ids: many, signatures: many })).toBe("out_of_range");
  expect(dropReasonFor(nowS, { version: -1n })).toBe("out_of_range");
});

test("overlong strings in lists are rejected", () => {
  const long = "x".repeat(257);
  expect(validateIncomingEvent({ ...tease({}), emitterId: long }, nowNs)).toBe("too_long");
  const checkpoint = newSyncEvent("checkpoint", nowNs, {
    subject: "bob",
    as_of_time: nowNs / 1_000_000_000n,
    voter_ids: [long],
    signatures: [""],
  });
  expect(validateIncomingEvent(checkpoint, nowNs)).toBe("too_long");
});
