import { expect, test } from "vitest";
import { newSyncEvent, type SyncEvent, whyNotAccepted } from "./sync-event.ts";

const nowNs = 1_790_000_000_000_000_000n;
const signedBy = (event: SyncEvent, emitter: string): SyncEvent => ({
  ...event,
  emitter,
  sig: "AA==",
});
const tease = (parts: { actor?: string; target?: string; reason?: string; witness?: string }) =>
  signedBy(
    newSyncEvent("social", nowNs, { type: "tease", actor: "alice", target: "bob", ...parts }),
    parts.actor ?? "alice",
  );

test("a valid event is accepted, with names in any script", () => {
  expect(whyNotAccepted(tease({}), nowNs)).toBeUndefined();
  expect(whyNotAccepted(tease({ actor: "日本語", target: "río" }), nowNs)).toBeUndefined();
});

test("the signer must be the actor, except for checkpoints", () => {
  expect(whyNotAccepted(signedBy(tease({}), "mallory"), nowNs)).toBe("not_its_author");
  const checkpoint = newSyncEvent("checkpoint", nowNs, {
    subject: "bob",
    as_of_time: nowNs / 1_000_000_000n,
  });
  expect(whyNotAccepted(signedBy(checkpoint, "carol"), nowNs)).toBeUndefined();
});

test("a time up to a minute in the future is accepted", () => {
  expect(whyNotAccepted(tease({}), nowNs - 60_000_000_000n)).toBeUndefined();
  expect(whyNotAccepted(tease({}), nowNs - 60_000_000_001n)).toBe("future");
});

test("names that are not allowed are refused in every field", () => {
  for (const bad of ["a:b", "a b", "<i>", "x".repeat(64), "cafe\u0301"]) {
    expect(whyNotAccepted(tease({ actor: bad }), nowNs)).toBe("bad_name");
    expect(whyNotAccepted(tease({ target: bad }), nowNs)).toBe("bad_name");
    expect(whyNotAccepted(tease({ witness: bad }), nowNs)).toBe("bad_name");
  }
  const unsigned = { ...tease({}), emitter: "a:b", sig: "" };
  expect(whyNotAccepted(unsigned, nowNs)).toBe("bad_name");
});

test("a reason with a colon is refused, because two events could have the same content text", () => {
  expect(whyNotAccepted(tease({ reason: "random:" }), nowNs)).toBe("invalid");
});

test("long texts in hey_there events and key hints are refused", () => {
  const longest = "x".repeat(256);
  const heyThere = { From: "alice", PublicKey: "K", MeshIP: longest, ID: longest };
  expect(whyNotAccepted(signedBy(newSyncEvent("hey-there", nowNs, heyThere), "alice"), nowNs)).toBe(
    undefined,
  );
  for (const field of ["PublicKey", "MeshIP", "ID", "Signature"]) {
    const event = newSyncEvent("hey-there", nowNs, { ...heyThere, [field]: `${longest}x` });
    expect(whyNotAccepted(signedBy(event, "alice"), nowNs)).toBe("too_long");
  }
  expect(whyNotAccepted({ ...tease({}), emitterId: `${longest}x` }, nowNs)).toBe("too_long");
});

test("malformed events are invalid, whatever else is wrong", () => {
  expect(whyNotAccepted(tease({ target: "" }), nowNs)).toBe("invalid");
});

test("impossible numbers are out of range", () => {
  const nowS = nowNs / 1_000_000_000n;
  const restart = { observer: "alice", subject: "bob", type: "restart", importance: 3n };
  const refusalFor = (parts: object) =>
    whyNotAccepted(
      newSyncEvent("observation", nowNs, { ...restart, start_time: nowS, ...parts }),
      nowNs,
    );
  expect(refusalFor({})).toBeUndefined();
  expect(refusalFor({ start_time: nowS + 61n })).toBe("out_of_range");
  expect(refusalFor({ start_time: 2n ** 62n })).toBe("out_of_range");
  expect(refusalFor({ restart_num: 1_000_001n })).toBe("out_of_range");
  expect(refusalFor({ last_restart: nowS + 61n })).toBe("out_of_range");
  expect(refusalFor({ last_restart: -1n })).toBe("out_of_range");
  expect(refusalFor({ observer_uptime: 2n ** 64n - 1n })).toBe("out_of_range");
  const ping = (rtt: number) =>
    whyNotAccepted(newSyncEvent("ping", nowNs, { observer: "alice", target: "bob", rtt }), nowNs);
  expect([ping(60_000), ping(60_001), ping(1e308), ping(Number.NaN)]).toEqual([
    undefined,
    "out_of_range",
    "out_of_range",
    "invalid",
  ]);
  const before1970 = newSyncEvent("ping", -1n, { observer: "alice", target: "bob", rtt: 1 });
  expect(whyNotAccepted(before1970, nowNs)).toBe("out_of_range");
});

test("a checkpoint is about a moment shortly before its event, and has few voters", () => {
  const nowS = nowNs / 1_000_000_000n;
  const refusalFor = (asOfS: bigint, parts: object = {}, facts: object = {}) => {
    const { observation } = newSyncEvent("checkpoint", nowNs, {}).payload;
    const payload = {
      subject: "bob",
      as_of_time: asOfS,
      observation: { ...observation, ...facts },
    };
    return whyNotAccepted(newSyncEvent("checkpoint", nowNs, { ...payload, ...parts }), nowNs);
  };
  expect([refusalFor(nowS), refusalFor(nowS - 600n), refusalFor(nowS + 60n)]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
  expect([refusalFor(nowS - 601n), refusalFor(nowS + 61n)]).toEqual([
    "out_of_range",
    "out_of_range",
  ]);
  expect(refusalFor(nowS, {}, { start_time: nowS + 1n })).toBe("out_of_range");
  expect(refusalFor(nowS, {}, { start_time: -1n })).toBe("out_of_range");
  expect(refusalFor(nowS, {}, { total_uptime: nowS + 1n })).toBe("out_of_range");
  expect(refusalFor(nowS, {}, { restarts: 1_000_001n })).toBe("out_of_range");
  expect(refusalFor(nowS, {}, { restarts: -1n })).toBe("invalid");
  const many = Array.from({ length: 21 }, (_, index) => `voter-${index}`);
  expect(refusalFor(nowS, { voter_ids: many, signatures: many })).toBe("out_of_range");
  expect(refusalFor(nowS, { version: -1n })).toBe("out_of_range");
});

test("long texts in lists are refused", () => {
  const long = "x".repeat(257);
  expect(whyNotAccepted({ ...tease({}), emitterId: long }, nowNs)).toBe("too_long");
  const checkpoint = newSyncEvent("checkpoint", nowNs, {
    subject: "bob",
    as_of_time: nowNs / 1_000_000_000n,
    voter_ids: [long],
    signatures: [""],
  });
  expect(whyNotAccepted(checkpoint, nowNs)).toBe("too_long");
});
