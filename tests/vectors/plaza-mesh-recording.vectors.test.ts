/**
 * Replays the recorded plaza traffic of Go naras that also use the mesh, and checks postcard
 * notices, checkpoints and addresses. Their recorded requests (mesh-recording.jsonl) are sent to a
 * nara of this port, which knows the senders only from the plaza. plaza-recording.vectors.test.ts
 * covers the other messages.
 */

import { beforeAll, expect, test } from "vitest";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import type { MeshResponse } from "../../src/nara/base/ports.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { decodeSyncEvent, encodeSyncEvent } from "../../src/nara/events/sync-event.ts";
import { verifyResponse } from "../../src/nara/mesh/wire/auth.ts";
import { meshUrl } from "../../src/nara/mesh/wire/protocol.ts";
import type { Nara } from "../../src/nara/nara.ts";
import type { Behaviour } from "../../src/nara/runtime/behaviour.ts";
import { proposal, vote } from "../../src/nara/services/checkpoints/messages.ts";
import { journeyNotice } from "../../src/nara/services/postcards/completion-notice.ts";
import { readSyncResponse } from "../../src/nara/sync/sync-response.ts";
import { readZine } from "../../src/nara/sync/zine.ts";
import { runAtOnce } from "../../src/nara/testing/event-lists.ts";
import { meshHeaders } from "../../src/nara/testing/mesh-nara.ts";
import { documentedSignatureOf } from "../support/documented-signatures.ts";
import { createNetwork, type Network } from "../support/network.ts";
import type { HttpExchange } from "./exchanges.ts";
import {
  accepted,
  checkpointTopics,
  isNewspaper,
  journeyTopic,
  type RecordedMessage,
  type Replayed,
  type ReplayedMessage,
  reencode,
  replay,
} from "./plaza-replay.ts";
import { coverSections, expectOwnVectorsToHave, reportAbsent, vectors } from "./support.ts";

const noble = createNobleCrypto();
/** Addresses reserved for documentation (RFC 5737), which no recorded nara has. */
const listenerAddress = "192.0.2.1";
const requesterAddress = "192.0.2.2";

coverSections("plaza-mesh-recording.jsonl", {
  lines(lines: readonly string[]) {
    const recording = lines.map((line) => JSON.parse(line) as RecordedMessage);
    const of = (topic: string) => recording.filter((message) => message.topic === topic);
    let replayResult: Replayed;
    const receivedOn = (...topics: readonly string[]): readonly ReplayedMessage[] =>
      replayResult.received.filter(({ topic }) => topics.includes(topic));

    beforeAll(async () => {
      replayResult = await replay(recording);
    });

    test("the recording contains hey_theres, and postcards or checkpoints", () => {
      expectOwnVectorsToHave(of("nara/plaza/hey_there"));
      const more = [journeyTopic, ...Object.values(checkpointTopics)].flatMap(of);
      expectOwnVectorsToHave(more);
    });

    test("proposals, votes, checkpoints and postcards are signed as the protocol documents specify", () => {
      for (const { ms, topic, documented } of receivedOn(
        journeyTopic,
        ...Object.values(checkpointTopics),
      )) {
        expect({ ms, topic, holds: documented.isValid }).toEqual({ ms, topic, holds: true });
      }
    });

    test("proposals, votes, checkpoints and postcards re-encode byte for byte", () => {
      const printed: Readonly<Record<string, (text: string) => string | false>> = {
        [checkpointTopics.propose]: reencoderOf(proposal),
        [checkpointTopics.vote]: reencoderOf(vote),
        [checkpointTopics.final]: (text) => {
          const event = decodeSyncEvent(text);
          return event.ok && encodeSyncEvent(event.value);
        },
        [journeyTopic]: (text) => reencode(journeyNotice, text),
      };
      for (const [topic, print] of Object.entries(printed)) {
        for (const { payload } of of(topic)) expect(print(payload)).toBe(payload);
      }
    });

    test("a checkpoint is proven if all its signers have published their ids before it", () => {
      const { ledger } = replayResult.listener.runtime;
      for (const { ms, payload } of receivedOn(checkpointTopics.final)) {
        const { id, checkpoint } = JSON.parse(payload);
        const knownIds = accepted(replayResult.received)
          .filter((message) => message.ms <= ms && isNewspaper(message.topic))
          .map(({ documented }) => documented.id);
        const signers: string[] = [checkpoint.subject_id, ...checkpoint.voter_ids];
        if (signers.every((signer) => knownIds.includes(signer)))
          expect(ledger.trustOf(id)?.proof).toBe("proven");
      }
    });

    test("the listener votes at most once on a proposal, and never against a Go nara", () => {
      const votes = votesOf(replayResult);
      expect(votes.filter((text) => !JSON.parse(text).approved)).toEqual([]);
      const proposals = of(checkpointTopics.propose).map(({ payload }) => ballotOf(payload));
      const ballots = votes.map(ballotOf);
      expect(proposals).toEqual(expect.arrayContaining(ballots));
      expect(new Set(ballots).size).toBe(ballots.length);
      const keyOfId = () => replayResult.listener.runtime.me.publicKey;
      for (const text of votes)
        expect(documentedSignatureOf(checkpointTopics.vote, text, () => "", keyOfId)).toMatchObject(
          { isValid: true },
        );
    });

    test("every nara's mesh address is taken from its hey_there", () => {
      const { peers } = replayResult.listener.runtime.mesh;
      const addresses = new Map<string, string>();
      for (const { payload } of receivedOn("nara/plaza/hey_there")) {
        const { From, MeshIP } = JSON.parse(payload).hey_there;
        addresses.set(From, MeshIP);
      }
      expectOwnVectorsToHave([...addresses.values()].filter((address) => address !== ""));
      for (const [name, address] of addresses) {
        if (address !== "") expect(peers.addressesOf(name)).toContain(address);
      }
    });

    const requests = exchangesDuring(recording);
    if (requests.length === 0) return reportAbsent("recorded mesh requests");
    test("a nara that knows the senders only from the plaza responds to the recorded mesh requests", async () => {
      const responses = await replayRequests(recording, requests);
      const statusFor = statusRule();
      for (const { exchange, status, isSigned, isSenderKnown } of responses) {
        const { at, path, status: then, response_headers: headers } = exchange;
        const expected = statusFor(exchange, isSenderKnown);
        const expectsSignature =
          then === expected ? "X-Nara-Signature" in headers : expected === 200;
        expect({ at, path, status, isSigned }).toEqual({
          at,
          path,
          status: expected,
          isSigned: expectsSignature,
        });
      }
      const lists = responses.filter(
        ({ exchange, status }) => status === 200 && returnsEventList(exchange),
      );
      expectOwnVectorsToHave(lists);
      for (const { exchange, text } of lists) {
        const { ok } =
          exchange.path === "/gossip/zine"
            ? runAtOnce(readZine(text))
            : runAtOnce(readSyncResponse(text));
        expect(ok).toBe(true);
      }
    });
  },
});

const votesOf = ({ published }: Replayed) => published(checkpointTopics.vote, "the-listener");

/** Returns the values that a proposal and its votes have in common, as a key. */
function ballotOf(text: string): string {
  const { subject_id, as_of_time, round } = JSON.parse(text);
  return JSON.stringify({ subject_id, as_of_time, round });
}

const returnsEventList = ({ path }: HttpExchange): boolean =>
  path === "/gossip/zine" || path === "/events/sync";

/**
 * Returns the exchanges within the time span of the recording, except postcards and peer queries,
 * which cause further requests.
 */
function exchangesDuring(recording: readonly RecordedMessage[]): readonly HttpExchange[] {
  const { lines = [] } = vectors<{ readonly lines?: readonly string[] }>("mesh-recording.jsonl");
  const [first, last] = [recording[0]?.at ?? 0, recording.at(-1)?.at ?? 0];
  return (
    lines
      .map((line) => JSON.parse(line) as HttpExchange)
      .filter(({ type, at }) => type === "exchange" && at >= first && at <= last)
      // The recording omits large bodies.
      .filter(({ body }: Partial<HttpExchange>) => body !== undefined)
      .filter(({ path }) => path !== "/world/relay" && path !== "/peer/query")
  );
}

/** Endpoints that require a signed request (docs/reference/protocol/mesh-runtime-checkpoints.md §1). */
const authenticatedPaths = ["/events/sync", "/gossip/zine", "/dm", "/world/relay", "/mesh/message"];

/**
 * Returns a function that adjusts a recorded status for the replay. All requests go to the same
 * nara, which may know different keys than the recorded one, and which rejects a repeated request
 * as a replay.
 */
function statusRule(): (exchange: HttpExchange, isSenderKnown: boolean) => number {
  const used = new Set<string>();
  return ({ path, headers, body, status }, isSenderKnown) => {
    const signature = headers["X-Nara-Signature"];
    if (signature === undefined || !authenticatedPaths.includes(path)) return status;
    if (!isSenderKnown) return 401;
    if (path !== "/events/sync") {
      if (used.has(signature + body)) return 401;
      used.add(signature + body);
    }
    return status === 401 ? 200 : status;
  };
}

interface ReplayedExchange {
  readonly exchange: HttpExchange;
  readonly status: number;
  readonly text: string;
  /** Whether the nara's signature is valid for this body. */
  readonly isSigned: boolean;
  readonly isSenderKnown: boolean;
}

async function replayRequests(
  recording: readonly RecordedMessage[],
  requests: readonly HttpExchange[],
): Promise<readonly ReplayedExchange[]> {
  const firstMs = recording[0]?.at ?? 0;
  const network = createNetwork({ startNs: BigInt(firstMs - 1000) * 1_000_000n });
  const listener = network.join("the-listener", { meshIp: listenerAddress });
  const responses: ReplayedExchange[] = [];
  const all = [...recording, ...requests].sort((a, b) => a.at - b.at);
  for (const record of all) {
    await network.clock.advance(record.at - firstMs + 1000 - network.clock.monotonicMs());
    if ("topic" in record) {
      network.broker.inject(record.topic, utf8(record.payload), { retained: record.retain });
      await network.clock.advance(0);
      continue;
    }
    const response = await sendRequest(network, record);
    responses.push(await read(listener, record, response));
  }
  expect(network.errors).toEqual([]);
  return responses;
}

async function sendRequest(network: Network, exchange: HttpExchange): Promise<MeshResponse> {
  const { method, path, query, headers, body } = exchange;
  const target = query === "" ? path : `${path}?${query}`;
  const pending = network.mesh
    .join(requesterAddress)
    .send(
      meshUrl(listenerAddress),
      { method, target, headers: meshHeaders(headers), body: utf8(body) },
      { deadlineMs: 5000, maxBodyBytes: 8_000_000 },
    );
  await network.clock.settle();
  const response = await pending;
  if (!response.ok) throw new Error(`${path}: ${response.error.message}`);
  return response.value;
}

async function read(
  nara: Nara,
  exchange: HttpExchange,
  response: MeshResponse,
): Promise<ReplayedExchange> {
  const keyOf = (name: string): string | undefined =>
    name === nara.name ? nara.runtime.me.publicKey : undefined;
  const verified = await verifyResponse(response, { keyOf, crypto: noble });
  return {
    exchange,
    status: response.status,
    text: fromUtf8(response.body),
    isSigned: verified.ok,
    isSenderKnown: nara.runtime.keyring.keyOf(exchange.headers["X-Nara-Name"] ?? "") !== undefined,
  };
}

function reencoderOf<Payload>({ envelope }: Behaviour<Payload>): (text: string) => string | false {
  return (text) => {
    const decoded = envelope.decode(text, { atNs: 0n });
    return decoded.ok && envelope.encode(decoded.value.message);
  };
}
