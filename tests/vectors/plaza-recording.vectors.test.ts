/**
 * Replays recorded plaza messages of the Go reference to a nara of this port, under virtual time.
 * Honest messages must be accepted, and must have the documented effect.
 */

import { beforeAll, expect, test } from "vitest";
import { isSuspicious } from "../../src/nara/base/drops.ts";
import { decodeSyncEvent, encodeSyncEvent } from "../../src/nara/events/sync-event.ts";
import { encodeStatus } from "../../src/nara/neighbours/status.ts";
import { decodeHowdy, encodeHowdy } from "../../src/nara/services/presence/howdy.ts";
import { decodeNewspaper, encodeNewspaper } from "../../src/nara/services/presence/newspaper.ts";
import { ledgerRequest, ledgerResponse } from "../../src/nara/sync/legacy-ledger.ts";
import { statusTextIn, tsIn } from "../support/documented-signatures.ts";
import {
  accepted,
  events,
  find,
  howdyTopic,
  isLedger,
  isLivenessEvidence,
  isNewspaper,
  type Knowledge,
  type RecordedMessage,
  type ReplayedMessage,
  reencode,
  replay,
} from "./plaza-replay.ts";
import { coverSections, expectOwnVectorsToHave } from "./support.ts";

for (const file of ["plaza-recording.jsonl", "plaza-mesh-recording.jsonl"]) {
  coverSections(file, { lines: replayed });
}

function replayed(lines: readonly string[]) {
  const recording = lines.map((line) => JSON.parse(line) as RecordedMessage);
  const evidence = recording.filter(({ topic }) => isLivenessEvidence(topic));
  let received: readonly ReplayedMessage[];
  let end: Knowledge;

  beforeAll(async () => {
    const replayResult = await replay(recording);
    ({ received, end } = replayResult);
    expect(replayResult.errors).toEqual([]);
  });

  test("the recording contains messages of every kind", () => {
    expectOwnVectorsToHave(evidence);
    for (const topic of ["nara/plaza/hey_there", "nara/plaza/chau", howdyTopic]) {
      expectOwnVectorsToHave(evidence.filter((message) => message.topic === topic));
    }
    expectOwnVectorsToHave(evidence.filter(({ topic }) => isNewspaper(topic)));
  });

  test("no message with a valid signature is dropped as malformed or forged", () => {
    for (const { ms, topic, retain, documented, drops } of received) {
      if (retain || !documented.isValid) continue;
      expect({ ms, topic, drops: drops.filter(isSuspicious) }).toEqual({ ms, topic, drops: [] });
    }
  });

  test("a message that is retained or has an invalid signature changes no neighbour", () => {
    for (const { retain, documented, before, after } of received)
      if (retain || !documented.isValid) expect(after.neighbours).toEqual(before.neighbours);
  });

  test("after the first copy of a valid hey_there or newspaper, its author is online", () => {
    const seen = new Set<string>();
    for (const { ms, topic, payload, retain, documented, after } of received) {
      if (!isNewspaper(topic) && topic !== "nara/plaza/hey_there") continue;
      if (retain || !documented.isValid || seen.has(payload)) continue;
      seen.add(payload);
      expect(find(after, documented.author)?.online, `${topic} at ${ms} ms`).toBe("ONLINE");
    }
  });

  test("the appearance in a newspaper is known as soon as the newspaper is accepted", () => {
    const papers = accepted(received).filter(({ topic }) => isNewspaper(topic));
    expectOwnVectorsToHave(papers);
    for (const { documented, payload, before, after } of papers) {
      const { Status } = JSON.parse(payload);
      expect(find(after, documented.author)).toMatchObject({
        id: Status.ID,
        publicKey: Status.PublicKey,
        personality: {
          agreeableness: Status.Personality.Agreeableness,
          sociability: Status.Personality.Sociability,
          chill: Status.Personality.Chill,
        },
        aura: Status.Aura,
        flair: Status.Flair || (find(before, documented.author)?.flair ?? ""),
        buzz: Status.Buzz,
        chattiness: Status.Chattiness,
        version: Status.Version,
        memoryMode: Status.memory_mode,
        trend: Status.Trend,
      });
    }
  });

  test("liveness evidence makes its author ONLINE, and counts as a restart after an absence", () => {
    const messages = accepted(received).filter(({ topic }) => topic !== "nara/plaza/chau");
    for (const { ms, at, topic, payload, documented, before, after } of messages) {
      if (topic === "nara/plaza/social") continue;
      const was = find(before, documented.author);
      const now = find(after, documented.author);
      const wasAway = was?.online === "OFFLINE" || was?.online === "MISSING";
      // A howdy has no timestamp, so it adds no evidence about a nara that is already known to be
      // online.
      if (topic === "nara/plaza/howdy" && was?.online === "ONLINE") continue;
      const seenS =
        topic === "nara/plaza/hey_there"
          ? Math.min(Number(BigInt(tsIn(payload)) / 1_000_000_000n), Math.floor(at / 1000))
          : Math.floor(at / 1000);
      expect({ ms, ...now }).toMatchObject({
        ms,
        online: "ONLINE",
        lastSeenS: seenS,
        restarts: (was?.restarts ?? 0) + (wasAway ? 1 : 0),
        lastRestartS: wasAway ? seenS : (was?.lastRestartS ?? 0),
      });
    }
  });

  test("a chau makes its author OFFLINE immediately, and counts no restart", () => {
    const farewells = accepted(received).filter(({ topic }) => topic === "nara/plaza/chau");
    expectOwnVectorsToHave(farewells);
    for (const { documented, before, after } of farewells) {
      const was = find(before, documented.author);
      expect(find(after, documented.author)?.online).toBe(
        was === undefined ? undefined : "OFFLINE",
      );
      expect(find(after, documented.author)?.restarts).toBe(was?.restarts);
    }
  });

  test("in the end, every author is known with the key, id and state of its last message", () => {
    const authors = new Map<string, ReplayedMessage>();
    for (const message of accepted(received)) {
      if (find(message.after, message.documented.author))
        authors.set(message.documented.author, message);
    }
    expect(end.neighbours.map(({ name }) => name).sort()).toEqual([...authors.keys()].sort());
    for (const [name, last] of authors) {
      const { publicKey, id, online, restarts } = find(end, name) ?? {};
      expect({ name, publicKey, id }).toEqual({
        name,
        publicKey: last.documented.publicKey,
        id: last.documented.id,
      });
      const mine = accepted(received).filter(({ documented }) => documented.author === name);
      const comebacks = mine.filter(({ topic }, index) => {
        const last = mine[index - 1];
        const hadLeft = last?.topic === "nara/plaza/chau" && find(last.after, name) !== undefined;
        return topic !== "nara/plaza/chau" && hadLeft;
      });
      expect(restarts).toBeGreaterThanOrEqual(comebacks.length);
      if (last.topic === "nara/plaza/chau") expect(online).toBe("OFFLINE");
      else expect(["ONLINE", "MISSING"]).toContain(online);
    }
  });

  test("every hey_there and chau is stored as proven", () => {
    for (const { topic, payload, after } of accepted(received)) {
      if (topic !== "nara/plaza/hey_there" && topic !== "nara/plaza/chau") continue;
      expect(after.proofs[JSON.parse(payload).id]).not.toBeOneOf([undefined, "vouched"]);
    }
  });

  test("events re-encode byte for byte", () => {
    for (const { payload } of evidence.filter(({ topic }) => events.includes(topic))) {
      const decoded = decodeSyncEvent(payload);
      expect(decoded.ok && encodeSyncEvent(decoded.value)).toBe(payload);
    }
  });

  test("howdys re-encode byte for byte", () => {
    for (const { payload } of evidence.filter(({ topic }) => topic === howdyTopic)) {
      const decoded = decodeHowdy(payload);
      expect(decoded.ok && encodeHowdy(decoded.value)).toBe(payload);
    }
  });

  test("newspapers and their Status re-encode byte for byte", () => {
    for (const { topic, payload } of evidence.filter(({ topic }) => isNewspaper(topic))) {
      const decoded = decodeNewspaper(topic, payload);
      expect(decoded.ok && encodeStatus(decoded.value.status)).toBe(statusTextIn(payload));
      expect(decoded.ok && encodeNewspaper(decoded.value)).toBe(payload);
    }
  });

  test("ledger requests and responses re-encode byte for byte", () => {
    for (const { topic, payload } of recording.filter(({ topic }) => isLedger(topic))) {
      const printed = topic.endsWith("/request")
        ? reencode(ledgerRequest, payload)
        : reencode(ledgerResponse, payload);
      expect(printed).toBe(payload);
    }
  });
}
