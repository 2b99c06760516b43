import fc from "fast-check";
import { expect, test } from "vitest";
import { createNobleCrypto } from "../adapters/crypto/noble-crypto.ts";
import type { Result } from "../nara/base/result.ts";
import { encodeBase64 } from "../nara/codec/base64.ts";
import {
  type Challenge,
  type ChallengeResponse,
  encodeChallenge,
  encodeWelcome,
  parseChallengeResponse,
  parseWelcome,
  respondToChallenge,
} from "./handshake.ts";
import { tunnelVersion } from "./version.ts";

const crypto = createNobleCrypto();
const alice = { name: "alice", id: "A1ice", keyPair: crypto.keyPair(new Uint8Array(32).fill(1)) };
const nowMs = 1_700_000_000_000;
const challenge: Challenge = {
  nonce: new Uint8Array(32).fill(7),
  host: "relay.example:8080",
  timeMs: nowMs,
};
const unwrap = <Value>(result: Result<Value>): Value => {
  if (!result.ok) throw new Error(result.error);
  return result.value;
};
const createResponse = (overrides: Partial<Challenge> = {}): string =>
  unwrap(
    respondToChallenge(
      encodeChallenge({ ...challenge, ...overrides }),
      alice,
      challenge.host,
      nowMs,
    ),
  );
const isProven = async (parsed: Result<ChallengeResponse>): Promise<boolean> =>
  parsed.ok && (await crypto.verify([parsed.value.claim]))[0] === true;

test("a nara authenticates by signing the challenge", async () => {
  const parsed = parseChallengeResponse(createResponse(), challenge, nowMs + 100);
  expect(parsed).toMatchObject({ value: { name: "alice", id: "A1ice" } });
  expect(await isProven(parsed)).toBe(true);
});

test("a response is not valid for another challenge, host or time", async () => {
  const changes: readonly Partial<Challenge>[] = [
    { nonce: new Uint8Array(32).fill(8) },
    { host: "other.example" },
    { timeMs: nowMs + 1 },
  ];
  for (const change of changes) {
    expect(
      await isProven(parseChallengeResponse(createResponse(), { ...challenge, ...change }, nowMs)),
    ).toBe(false);
  }
  expect(parseChallengeResponse(createResponse(), challenge, nowMs + 30_000).ok).toBe(true);
  expect(parseChallengeResponse(createResponse(), challenge, nowMs + 30_001)).toMatchObject({
    error: "challenge expired",
  });
});

test("a response with a modified name, id or key fails verification", async () => {
  const bob = crypto.keyPair(new Uint8Array(32).fill(2));
  const key = Buffer.from(bob.publicKey).toString("base64");
  for (const change of [{ name: "bob" }, { id: "Bob" }, { key }]) {
    const changed = JSON.stringify({ ...JSON.parse(createResponse()), ...change });
    expect(await isProven(parseChallengeResponse(changed, challenge, nowMs))).toBe(false);
  }
});

test("a nara responds only to a challenge with the dialled host, the right time and a known version", () => {
  const respond = (text: string, dialled = challenge.host): unknown =>
    respondToChallenge(text, alice, dialled, nowMs);
  expect(respond(encodeChallenge(challenge), "evil.example")).toMatchObject({
    error: "host mismatch in the relay's challenge",
  });
  expect(respond(encodeChallenge({ ...challenge, timeMs: nowMs - 31_000 }))).toMatchObject({
    error: "this clock is 31 s ahead of the relay's",
  });
  expect(respond(encodeChallenge({ ...challenge, timeMs: nowMs + 90_000 }))).toMatchObject({
    error: "this clock is 90 s behind the relay's",
  });
  const errorAt = (version: number) =>
    respond(JSON.stringify({ ...JSON.parse(encodeChallenge(challenge)), versions: [version] }));
  expect(errorAt(tunnelVersion - 1)).toMatchObject({
    error: expect.stringMatching(/server is older\. Upgrade it.*browser\.js/),
  });
  expect(errorAt(tunnelVersion + 1)).toMatchObject({
    error: expect.stringMatching(/Upgrade the nara-tab library.*browser\.js/),
  });
  const short = encodeChallenge({ ...challenge, nonce: new Uint8Array(8) });
  expect(respond(short)).toMatchObject({ ok: false });
});

test("invalid handshake messages are rejected without throwing", () => {
  const texts = fc.oneof(
    fc.string(),
    fc.json(),
    fc
      .json()
      .map((text) => `{"version":${tunnelVersion},"name":${text},"id":${text},"key":${text}}`),
  );
  fc.assert(
    fc.property(texts, (text) => {
      expect(parseChallengeResponse(text, challenge, nowMs).ok).toBe(false);
      expect(respondToChallenge(text, alice, challenge.host, nowMs).ok).toBe(false);
      expect(parseWelcome(text).ok).toBe(false);
    }),
  );
  expect(
    parseChallengeResponse(`{"version":${tunnelVersion}${" ".repeat(5_000)}}`, challenge, nowMs).ok,
  ).toBe(false);
});

test("a welcome must carry the nara's address, village, bootstrap peers and session key", () => {
  const peer = { name: "\u{20000}".repeat(63), publicKey: encodeBase64(alice.keyPair.publicKey) };
  const welcome = {
    address: `${"x".repeat(250)}:7433`,
    relay: { mesh: "public", outbound: "ok", inbound: "unknown" } as const,
    village: 3,
    bootstrapPeers: new Array(8).fill(peer),
    hints: new Array(8).fill({ ...peer, meshIp: "bob@private-mesh.invalid" }),
    sessionKey: new Uint8Array(32).fill(9),
  };
  expect(parseWelcome(encodeWelcome(welcome))).toEqual({ ok: true, value: welcome });
  const withoutApi = { ...welcome, sessionKey: undefined };
  expect(parseWelcome(encodeWelcome(withoutApi))).toEqual({ ok: true, value: withoutApi });
  for (const field of ["address", "relay", "village", "guides", "session"]) {
    const incomplete = { ...JSON.parse(encodeWelcome(welcome)), [field]: undefined };
    expect(parseWelcome(JSON.stringify(incomplete)).ok).toBe(false);
  }
});
