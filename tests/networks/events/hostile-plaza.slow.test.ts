/**
 * Fuzzes a nara with a hostile broker that can deliver any message. Every dropped message must be
 * counted exactly once, and must not change the nara's state.
 */

import { createPrivateKey, createPublicKey, sign } from "node:crypto";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import fc from "fast-check";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import type { NeighbourView } from "../../../src/app/view/view.ts";
import { fromUtf8, utf8 } from "../../../src/nara/codec/utf8.ts";
import {
  decodeSyncEvent,
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  signedDigest,
} from "../../../src/nara/events/sync-event.ts";
import { isValidPeerName } from "../../../src/nara/identity/names.ts";
import { inboxLimits } from "../../../src/nara/runtime/inbox.ts";
import { decodeHowdy, encodeHowdy } from "../../../src/nara/services/presence/howdy.ts";
import { decodeNewspaper, encodeNewspaper } from "../../../src/nara/services/presence/newspaper.ts";
import { maxPins } from "../../../src/nara/trust/keyring.ts";
import { type AppNetwork, createAppNetwork } from "../../support/app-network.ts";
import { documentedSignatureOf, statusTextIn } from "../../support/documented-signatures.ts";
import { createHostilePlaza, type HostilePlaza } from "../../support/hostile-plaza.ts";
import { validateSentMessage } from "../../support/message-validation.ts";
import { byteEdits, editBytes, editJson, jsonEdits } from "../../support/mutations.ts";
import { seededBytes } from "../../support/seeds/seeded-process.ts";
import { usedBytes } from "../../support/used-bytes.ts";

/** A fixed seed, which makes the runs reproducible. */
const seed = 20260101;
const recordingPath = fileURLToPath(
  new URL("../../vectors/plaza-recording.jsonl", import.meta.url),
);

interface PlazaFrame {
  readonly topic: string;
  readonly text: string;
}

interface Scene {
  readonly network: AppNetwork;
  readonly hostilePlaza: HostilePlaza;
  readonly victim: AppNara;
  /** Genuine messages of our naras and of Go naras that the victim has received. */
  readonly delivered: readonly PlazaFrame[];
  /** Genuine messages that the victim has not received yet. */
  readonly undelivered: readonly PlazaFrame[];
  /** Delivers one message. Resolves with "accepted" or the drop reason. */
  deliver(topic: string, payload: Uint8Array, retained?: boolean): Promise<string>;
}

const unhandled: unknown[] = [];
const recordUnhandled = (reason: unknown): void => void unhandled.push(reason);

beforeAll(() => {
  process.on("unhandledRejection", recordUnhandled);
});

afterAll(() => {
  process.off("unhandledRejection", recordUnhandled);
  expect(unhandled).toEqual([]);
});

const topics = ["nara/plaza/hey_there", "nara/plaza/chau", "nara/plaza/social", "nara/plaza/howdy"];

/**
 * Returns whether a message is a broadcast, unlike the requests to single naras (nara/ledger/…).
 */
const isBroadcast = ({ topic }: { readonly topic: string }): boolean =>
  topics.includes(topic) || topic.startsWith("nara/newspaper/");

/**
 * Feeds the victim ten minutes of traffic from a recorded plaza and from two of our naras. The
 * traffic of the following minutes is withheld, and returned as `undelivered`.
 */
async function createScene(): Promise<Scene> {
  const recording = readFileSync(recordingPath, "utf8")
    .split("\n")
    .filter((line) => line !== "")
    .map((line): { ms: number; at: number; topic: string; payload: string } => JSON.parse(line))
    .filter(isBroadcast);
  const first = recording[0] ?? { at: 0, ms: 0 };
  const network = createAppNetwork({ startNs: BigInt(first.at - first.ms) * 1_000_000n });
  const { clock, broker, errors } = network;
  const hostilePlaza = createHostilePlaza();
  const victim = network.join("victim", { plaza: hostilePlaza.plaza });
  const knownNaras = ["ana", "luz"].map((name) => network.join(name));
  const delivered: PlazaFrame[] = [];
  const deliverAndRecord = (topic: string, text: string): void => {
    delivered.push({ topic, text });
    hostilePlaza.deliver(topic, utf8(text));
  };
  let deliveredCount = 0;
  const deliverNewTraffic = (): void => {
    for (const { topic, payload } of broker.traffic.slice(deliveredCount).filter(isBroadcast)) {
      deliverAndRecord(topic, fromUtf8(payload));
    }
    deliveredCount = broker.traffic.length;
  };
  for (const { ms, topic, payload } of recording) {
    await clock.advance(ms - clock.monotonicMs());
    deliverNewTraffic();
    deliverAndRecord(topic, payload);
  }
  await clock.advance(600_000 - clock.monotonicMs());
  deliverNewTraffic();
  await clock.pass({ minutes: 5 });
  const late = network.join("eva");
  await clock.pass({ minutes: 2 });
  void late.stop();
  void knownNaras[1]?.stop();
  await clock.pass({ seconds: 1 });
  const undelivered = broker.traffic
    .slice(deliveredCount)
    .filter(isBroadcast)
    .map(({ topic, payload }) => ({ topic, text: fromUtf8(payload) }));
  expect(errors).toEqual([]);
  return {
    network,
    hostilePlaza,
    victim,
    delivered,
    undelivered,
    async deliver(topic, payload, retained) {
      const before = visibleState(victim);
      const dropped = new Map(victim.runtime.drops.all().map((drop) => [drop.reason, drop.count]));
      hostilePlaza.deliver(topic, payload, retained);
      await clock.settle();
      const reasons = victim.runtime.drops
        .all()
        .flatMap(({ reason, count }) =>
          Array.from({ length: count - (dropped.get(reason) ?? 0) }, () => reason as string),
        );
      if (errors.length > 0) throw new Error(errors.join("\n"));
      expect(reasons.length).toBeLessThanOrEqual(1);
      // A message with an invalid trend is accepted without the trend, but is counted as invalid.
      const mayBeAccepted = reasons[0] === "invalid" && /howdy|newspaper/.test(topic);
      if (reasons.length === 1 && !mayBeAccepted) expect(visibleState(victim)).toBe(before);
      return reasons[0] ?? "accepted";
    },
  };
}

/**
 * Serialises everything that the page shows about naras. Key conflicts are left out, because
 * dropped messages increment them.
 */
const visibleState = (nara: AppNara): string => {
  const { me, neighbours } = nara.view();
  return JSON.stringify([me, neighbours.map((neighbour) => ({ ...neighbour, keyConflicts: 0 }))]);
};

/** Re-encodes an accepted message from its decoded fields, which its signature must cover. */
function reencode(topic: string, text: string): string {
  if (topic === "nara/plaza/howdy") {
    const howdy = decodeHowdy(text);
    if (howdy.ok) return encodeHowdy(howdy.value);
  } else if (topic.startsWith("nara/newspaper/")) {
    const newspaper = decodeNewspaper(topic, text);
    if (newspaper.ok) return encodeNewspaper(newspaper.value);
  } else {
    const event = decodeSyncEvent(text);
    if (event.ok) return encodeSyncEvent(event.value);
  }
  throw new Error(`accepted, but cannot be decoded: ${topic} ${text}`);
}

function expectSigned(victim: AppNara, topic: string, text: string): void {
  const encoded = reencode(topic, text);
  const keyOf = (name: string): string => victim.runtime.keyring.keyOf(name) ?? "";
  if (!documentedSignatureOf(topic, encoded, keyOf).isValid)
    throw new Error(`accepted unsigned: ${topic} ${text}`);
}

const anyFrame = ({ delivered, undelivered }: Scene): fc.Arbitrary<PlazaFrame> =>
  fc.oneof(
    { arbitrary: fc.constantFrom(...undelivered), weight: 3 },
    { arbitrary: fc.constantFrom(...delivered), weight: 1 },
  );

test("messages with mutated bytes cause no errors, and accepted ones have a valid signature", async () => {
  const scene = await createScene();
  const verdicts = new Set<string>();
  await fc.assert(
    fc.asyncProperty(anyFrame(scene), byteEdits, async ({ topic, text }, edits) => {
      const payload = editBytes(utf8(text), edits);
      const verdict = await scene.deliver(topic, payload);
      if (verdict === "accepted") expectSigned(scene.victim, topic, fromUtf8(payload));
      verdicts.add(verdict);
    }),
    { seed, numRuns: 800 },
  );
  for (const verdict of ["malformed", "invalid_signature", "id_mismatch", "unsigned"]) {
    expect(verdicts).toContain(verdict);
  }
});

test("messages with nulls, wrong types, huge numbers, deep nesting, or repeated or renamed keys cause no errors", async () => {
  const scene = await createScene();
  const verdicts = new Set<string>();
  await fc.assert(
    fc.asyncProperty(anyFrame(scene), jsonEdits, async ({ topic, text }, edits) => {
      const edited = editJson(text, edits);
      const verdict = await scene.deliver(topic, utf8(edited));
      if (verdict === "accepted") expectSigned(scene.victim, topic, edited);
      verdicts.add(verdict);
    }),
    { seed, numRuns: 800 },
  );
  for (const verdict of [
    "accepted",
    "mistyped",
    "malformed",
    "invalid",
    "out_of_range",
    "too_deep",
    "too_long",
    "too_many_entries",
    "id_mismatch",
    "invalid_signature",
    "unsigned",
    "bad_name",
  ]) {
    expect(verdicts).toContain(verdict);
  }
});

test("replayed, retained, misrouted and oversized messages are dropped", async () => {
  const { deliver, delivered, undelivered } = await createScene();
  for (const { topic, text } of delivered) {
    const verdict = await deliver(topic, utf8(text));
    expect({ topic, again: verdict }).not.toEqual({ topic, again: "accepted" });
  }
  for (const { topic, text } of undelivered) {
    expect(await deliver(topic, utf8(text), true)).toBe("retained");
    for (const elsewhere of ["nara/plaza/other", "nara/newspaper", "", "$SYS/x", `${topic}x`]) {
      const isNewspaper = elsewhere.startsWith("nara/newspaper/");
      if (!isNewspaper) expect(await deliver(elsewhere, utf8(text))).toBe("wrong_topic");
    }
    for (const other of [...topics, "nara/newspaper/", "nara/newspaper/a/b", "nara/newspaper/#"]) {
      if (other !== topic) expect(await deliver(other, utf8(text))).not.toBe("accepted");
    }
  }
  const long = utf8(`{"From":"${"x".repeat(10_000_000)}"}`);
  const padded = utf8(`${" ".repeat(300_000)}${undelivered[0]?.text}`);
  for (const topic of [...topics, "nara/newspaper/ana"]) {
    expect(await deliver(topic, long)).toBe("too_large");
    expect(await deliver(topic, padded)).toBe("too_large");
    expect(await deliver(topic, new Uint8Array())).toBe("malformed");
    expect(await deliver(topic, new Uint8Array(1000))).toBe("malformed");
  }
});

test("a newspaper that is replayed under another name does not affect its author", async () => {
  const { deliver, undelivered, victim } = await createScene();
  const known = (name: string) =>
    victim.view().neighbours.find((neighbour) => neighbour.name === name);
  const newspaper = undelivered.find(({ topic }) => topic === "nara/newspaper/eva");
  const heyThere = undelivered.find(({ text }) => text.includes('"hey_there":{"From":"eva"'));
  const later = undelivered.filter(({ topic }) => topic === "nara/newspaper/eva").at(-1);
  expect(known("eva")).toBeUndefined();
  await deliver("nara/newspaper/echo", utf8(newspaper?.text ?? ""));
  expect(await deliver("nara/plaza/hey_there", utf8(heyThere?.text ?? ""))).toBe("accepted");
  expect(await deliver("nara/newspaper/eva", utf8(later?.text ?? ""))).toBe("accepted");
  expect(known("eva")).toMatchObject({ online: "ONLINE", keyConflicts: 0 });
  expect(victim.runtime.keyring.nameOfId(known("eva")?.id ?? "")).toBe("eva");
  expect(await deliver("nara/newspaper/echo", utf8(later?.text ?? ""))).toBe("id_conflict");
});

test("a howdy with a non-canonical encoding of its author's key is dropped", async () => {
  const { deliver, undelivered, victim } = await createScene();
  const heyThere = undelivered.find(({ text }) => text.includes('"hey_there":{"From":"eva"'));
  const howdy = undelivered.find(
    ({ topic, text }) => topic.endsWith("howdy") && text.includes('"To":"eva"'),
  );
  const { From, Me } = JSON.parse(howdy?.text ?? "{}");
  victim.runtime.directory.forget(From);
  await deliver(heyThere?.topic ?? "", utf8(heyThere?.text ?? ""));
  for (const spelling of [`${Me.PublicKey}\\n`, Me.PublicKey.replace(/.=$/, "/=")]) {
    const respelled = howdy?.text.replace(JSON.stringify(Me.PublicKey), `"${spelling}"`) ?? "";
    expect(await deliver("nara/plaza/howdy", utf8(respelled))).toBe("invalid_signature");
  }
  expect(await deliver("nara/plaza/howdy", utf8(howdy?.text ?? ""))).toBe("accepted");
});

test("the inbox is bounded by message count and size when messages arrive faster than they are processed", async () => {
  const { hostilePlaza, network, victim } = await createScene();
  const full = (): number => victim.runtime.drops.of("inbox_full");
  for (let index = 0; index < 6000; index++) hostilePlaza.deliver("nara/plaza/chau", utf8("{}"));
  expect(full()).toBeGreaterThanOrEqual(6000 - inboxLimits.messages);
  await network.clock.settle();
  const droppedBefore = full();
  const large = utf8(`"${"x".repeat(200_000)}"`);
  for (let index = 0; index < 100; index++) hostilePlaza.deliver("nara/plaza/chau", large);
  const dropped = full();
  expect(dropped - droppedBefore).toBeGreaterThanOrEqual(95);
  await network.clock.settle();
  hostilePlaza.deliver("nara/plaza/chau", large);
  await network.clock.settle();
  expect(full()).toBe(dropped);
  expect(network.errors).toEqual([]);
});

test("storing a substring of a message does not retain the whole message in memory", async () => {
  const { hostilePlaza, network, victim } = await createScene();
  const count = 300;
  const before = await usedBytes();
  for (let index = 0; index < count; index++) {
    const attacker = createAttacker(`${"long-winded".repeat(3)}-${index}`);
    const text = heyThereOf(attacker, network.clock.nowNs(), { MeshIP: "fd00::1".repeat(5) });
    hostilePlaza.deliver("nara/plaza/hey_there", utf8(`${" ".repeat(200_000)}${text}`));
    await network.clock.settle();
  }
  expect(victim.view().neighbours.length).toBeGreaterThan(count);
  const retainedBytesEach = ((await usedBytes()) - before) / count;
  expect(retainedBytesEach).toBeLessThan(20_000);
});

// ── Messages with valid signatures of an attacker ───────────────────────────────────────────

/** An attacker with its own random key. */
interface Attacker {
  readonly name: string;
  /** Base64-encoded Ed25519 public key. */
  readonly publicKey: string;
  sign(message: Uint8Array): string;
}

/** The DER prefix of a PKCS #8 Ed25519 private key, which the seed follows (RFC 8410 §7). */
const pkcs8Prefix = Buffer.from("302e020100300506032b657004220420", "hex");

/**
 * Creates an attacker from a random seed. Avoids Node's key generation, because in Node 20
 * exporting a generated key can deadlock with a concurrent garbage collection.
 */
function createAttacker(name: string): Attacker {
  const privateKey = createPrivateKey({
    key: Buffer.concat([pkcs8Prefix, seededBytes(32)]),
    format: "der",
    type: "pkcs8",
  });
  const { x = "" } = createPublicKey(privateKey).export({ format: "jwk" });
  return {
    name,
    publicKey: Buffer.from(x, "base64url").toString("base64"),
    sign: (message) => sign(null, message, privateKey).toString("base64"),
  };
}

const signedEvent = ({ name, sign: signed }: Attacker, event: SyncEvent): string => {
  const named = { ...event, emitter: name };
  return encodeSyncEvent({ ...named, sig: signed(signedDigest(named)) });
};

const heyThereOf = (
  attacker: Attacker,
  tsNs: bigint,
  fields: { MeshIP?: string; ID?: string; Signature?: string } = {},
): string =>
  signedEvent(
    attacker,
    newSyncEvent("hey-there", tsNs, {
      From: attacker.name,
      PublicKey: attacker.publicKey,
      ...fields,
    }),
  );

const chauOf = (attacker: Attacker, tsNs: bigint, fields: { ID?: string } = {}): string =>
  signedEvent(
    attacker,
    newSyncEvent("chau", tsNs, { From: attacker.name, PublicKey: attacker.publicKey, ...fields }),
  );

const socialOf = (attacker: Attacker, tsNs: bigint, fields: Record<string, string>): string =>
  signedEvent(attacker, newSyncEvent("social", tsNs, { actor: attacker.name, ...fields }));

/** Creates a newspaper with the given status, signed by the attacker. */
const newspaperOf = ({ name, sign: signed }: Attacker, statusText: string): PlazaFrame => ({
  topic: `nara/newspaper/${name}`,
  text: `{"From":"x","Status":${statusText},"Signature":"${signed(utf8(statusText))}"}`,
});

const howdyOf = (
  { name, sign: signed }: Attacker,
  { to, seq, rest }: { to: string; seq: number; rest: string },
): PlazaFrame => {
  const signature = signed(utf8(`howdy:${name}:${to}:${seq}`));
  return {
    topic: "nara/plaza/howdy",
    text: `{"From":"${name}","To":"${to}","Seq":${seq},${rest},"Signature":"${signature}"}`,
  };
};

const oddNames = ["__proto__", "constructor", "toString", "valueOf", "日本語", "x".repeat(63), "."];
const hostileTexts = fc.constantFrom(
  ...["", "a", "\ud800", "\u0000", "\u202eevil", "__proto__", "x".repeat(300), "x".repeat(5000)],
  ...["100.64.0.1", "http://localhost/", "a:b", "\n", "<b>"],
);

test("hostile messages with valid signatures affect only their author", async () => {
  const scene = await createScene();
  const { network, hostilePlaza, victim, undelivered } = scene;
  const { clock } = network;
  // Force a reconnect, so that the victim publishes a hey_there and accepts howdys for 30 s.
  hostilePlaza.cut();
  await clock.pass({ seconds: 45 });
  const nowNs = clock.nowNs();
  const times = fc.constantFrom(
    ...[0n, 1n, -1n, 2n ** 63n - 1n, -(2n ** 63n), nowNs, nowNs - 400_000_000_000n],
    ...[nowNs + 59_000_000_000n, nowNs + 61_000_000_000n, nowNs + 86_400_000_000_000n],
  );
  const newspapers = undelivered.filter(({ topic }) => topic.startsWith("nara/newspaper/"));
  const howdys = undelivered.filter(({ topic }) => topic === "nara/plaza/howdy");
  const knownNaras = victim.view().neighbours;
  expect(knownNaras).not.toEqual([]);
  const { id, gemstone } = victim.view().me;
  let attackers = 0;

  const messageSpec = fc.oneof(
    fc.record({
      kind: fc.constant("hey" as const),
      at: times,
      MeshIP: hostileTexts,
      ID: hostileTexts,
    }),
    fc.record({ kind: fc.constant("chau" as const), at: times, ID: hostileTexts }),
    fc.record({
      kind: fc.constant("social" as const),
      at: times,
      reason: hostileTexts,
      witness: hostileTexts,
    }),
    fc.record({
      kind: fc.constant("paper" as const),
      of: fc.constantFrom(...newspapers),
      edits: jsonEdits,
    }),
    fc.record({
      kind: fc.constant("howdy" as const),
      of: fc.constantFrom(...howdys),
      to: fc.constantFrom("victim", "ana", "nobody"),
      seq: fc.constantFrom(1, 11, -1, Number.MAX_SAFE_INTEGER),
      edits: jsonEdits,
    }),
  );
  const name = fc.oneof(fc.constantFrom(...oddNames), fc.constant(""));

  await fc.assert(
    fc.asyncProperty(
      name,
      fc.array(messageSpec, { minLength: 1, maxLength: 4 }),
      async (odd, specs) => {
        attackers += 1;
        const attacker = createAttacker(odd || `m${attackers}`);
        for (const spec of specs) {
          const { topic, text } = encodeMessage(attacker, spec);
          if ((await scene.deliver(topic, utf8(text))) === "accepted") {
            expectSigned(victim, topic, text);
          }
        }
        const { me, neighbours } = victim.view();
        expect(me).toMatchObject({ name: "victim", id, gemstone });
        for (const neighbour of neighbours)
          expectDisplayable(neighbour, Number(nowNs / 1_000_000n));
        for (const original of knownNaras) {
          const now = neighbours.find(({ name: known }) => known === original.name);
          expect(now).toEqual({ ...original, ...fieldsFromHowdy(original, now) });
        }
      },
    ),
    { seed, numRuns: 300 },
  );

  await clock.pass({ minutes: 3 });
  expect(network.errors).toEqual([]);
  expect(
    hostilePlaza.published.flatMap((message) =>
      validateSentMessage({ ...message, from: "victim" }),
    ),
  ).toEqual([]);

  type MessageSpec = typeof messageSpec extends fc.Arbitrary<infer Spec> ? Spec : never;
  function encodeMessage(attacker: Attacker, spec: MessageSpec): PlazaFrame {
    const mine = (text: string): string =>
      text.replace(/"PublicKey":"[^"]*"/, publicKeyField(attacker));
    switch (spec.kind) {
      case "hey":
        return { topic: "nara/plaza/hey_there", text: heyThereOf(attacker, spec.at, spec) };
      case "chau":
        return { topic: "nara/plaza/chau", text: chauOf(attacker, spec.at, spec) };
      case "social": {
        const { at, reason, witness } = spec;
        const fields = { type: "observation", target: "ana", reason, witness };
        return { topic: "nara/plaza/social", text: socialOf(attacker, at, fields) };
      }
      case "paper":
        return newspaperOf(attacker, editJson(mine(statusTextIn(spec.of.text)), spec.edits));
      case "howdy": {
        const { You, Neighbors, Me } = JSON.parse(spec.of.text);
        const whole = editJson(mine(JSON.stringify({ Me, You, Neighbors })), spec.edits);
        return howdyOf(attacker, { to: spec.to, seq: spec.seq, rest: whole.slice(1, -1) });
      }
    }
  }
});

const publicKeyField = ({ publicKey }: Attacker): string => `"PublicKey":"${publicKey}"`;

/**
 * Returns the fields that a howdy may legitimately fill in, because they were unknown before
 * (docs/reference/differences.md).
 */
function fieldsFromHowdy(original: NeighbourView, now: NeighbourView | undefined) {
  return {
    ...(original.restarts === 0 ? { restarts: now?.restarts } : {}),
    ...(original.firstSeenAtMs === 0 ? { firstSeenAtMs: now?.firstSeenAtMs } : {}),
    ...(original.lastRestartAtMs === 0 ? { lastRestartAtMs: now?.lastRestartAtMs } : {}),
  };
}

/** Asserts that all values of a neighbour are in the range that a page can display. */
function expectDisplayable(neighbour: NeighbourView, nowMs: number): void {
  const { name, buzz, chattiness, aura, personality, restarts } = neighbour;
  expect(isValidPeerName(name)).toBe(true);
  for (const [value, max] of [
    [buzz, 182],
    [chattiness, 100],
    ...Object.values(personality).map((share) => [share, 100] as const),
    [restarts, Number.MAX_SAFE_INTEGER],
    [neighbour.lastSeenAtMs, nowMs],
    [neighbour.firstSeenAtMs, nowMs],
    [neighbour.lastRestartAtMs, nowMs],
  ] as const) {
    if (!(Number.isSafeInteger(value) && value >= 0 && value <= max)) {
      throw new Error(`${value} is not between 0 and ${max}: ${JSON.stringify(neighbour)}`);
    }
  }
  for (const colour of [aura.primary, aura.secondary])
    expect(colour).toMatch(/^(#[0-9A-Fa-f]{6})?$/);
  for (const text of [neighbour.id, neighbour.flair, neighbour.trend, neighbour.version]) {
    expect(utf8(text).length).toBeLessThanOrEqual(256);
  }
}

test("with ten thousand Sybil identities, neighbours, keys, events and memory stay bounded, and trusted neighbours remain", async () => {
  const { network, hostilePlaza, victim, undelivered, delivered, deliver } = await createScene();
  const { clock, errors } = network;
  for (const { topic, text } of undelivered) {
    if (topic.startsWith("nara/newspaper/")) await deliver(topic, utf8(text));
  }
  const knownNaras = victim
    .view()
    .neighbours.filter(
      ({ name, online }) => online === "ONLINE" && victim.runtime.trust.tierOf(name) !== "new",
    );
  expect(knownNaras.length).toBeGreaterThan(0);
  const statusText = statusTextIn(
    [...undelivered, ...delivered].find(({ topic }) => topic.startsWith("nara/newspaper/"))?.text ??
      "",
  );
  const restOfHowdy = `"You":{},"Neighbors":null,"Me":${statusText}`;
  const nowNs = clock.nowNs();
  const over60sNs = 61_000_000_000n;
  const before = victim.runtime.drops.total;
  const count = 10_000;
  const memory: number[] = [];
  for (let index = 0; index < count; index++) {
    const attacker = createAttacker(`crowd-${index}`);
    const padding = " ".repeat(index % 100 === 0 ? 200_000 : 0);
    const own = (text: string): string =>
      text
        .replace(/"PublicKey":"[^"]*"/, publicKeyField(attacker))
        .replace(/"ID":"[^"]*"/, `"ID":"id-of-${attacker.name}"`);
    // Signing is slow, so only the frame that is sent gets built.
    const builders: readonly (() => PlazaFrame)[] = [
      () => ({ topic: "nara/plaza/hey_there", text: heyThereOf(attacker, nowNs) }),
      () => ({ topic: "nara/plaza/hey_there", text: heyThereOf(attacker, nowNs + over60sNs) }),
      () => ({
        topic: "nara/plaza/hey_there",
        text: heyThereOf(attacker, nowNs - 10n * over60sNs),
      }),
      () => ({ topic: "nara/plaza/chau", text: chauOf(attacker, nowNs) }),
      () => newspaperOf(attacker, own(statusText)),
      () => howdyOf(attacker, { to: "nobody", seq: 1, rest: own(restOfHowdy) }),
      () => howdyOf(attacker, { to: "crowd-0", seq: 1, rest: own(restOfHowdy) }),
    ];
    const { topic, text } = builders[index % builders.length]!();
    hostilePlaza.deliver(topic, utf8(`${padding}${text}`));
    if (index % 100 === 99) await clock.settle();
    if (index % 5000 === 4999) memory.push(await usedBytes());
  }
  const { runtime } = victim;
  const { neighbours } = victim.view();
  expect(errors).toEqual([]);
  expect(neighbours.length).toBeGreaterThan(1000);
  expect(neighbours.length).toBeLessThanOrEqual(2000);
  expect(runtime.keyring.size).toBeLessThanOrEqual(maxPins);
  expect(runtime.ledger.count()).toBeLessThanOrEqual(runtime.ledger.capacity);
  expect(runtime.drops.of("future")).toBeGreaterThan(count / 8);
  expect(runtime.drops.total - before).toBeLessThan(count);
  for (const original of knownNaras) {
    expect(neighbours.find(({ name }) => name === original.name)).toEqual(original);
  }
  expect((memory[1] ?? 0) - (memory[0] ?? 0)).toBeLessThan(15_000_000);

  const publishedBefore = hostilePlaza.published.length;
  await clock.pass({ seconds: 60 });
  expect(errors).toEqual([]);
  const published = hostilePlaza.published.slice(publishedBefore);
  expect(
    published.flatMap((message) => validateSentMessage({ ...message, from: "victim" })),
  ).toEqual([]);
  expect(published.length).toBeLessThanOrEqual(200);
});
