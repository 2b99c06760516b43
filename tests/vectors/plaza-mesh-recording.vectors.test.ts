/**
 * The recorded plaza of naras that also use the mesh: notices of postcards, checkpoints and
 * addresses. The requests of these naras (mesh-recording.jsonl) are sent to our nara, which knows
 * the senders only from this plaza. Other messages are in plaza-recording.vectors.test.ts.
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
import { journeyNotice } from "../../src/nara/services/postcards/notice.ts";
import { readSyncResponse } from "../../src/nara/sync/sync-response.ts";
import { readZine } from "../../src/nara/sync/zine.ts";
import { runAtOnce } from "../../src/nara/testing/event-lists.ts";
import { meshHeaders } from "../../src/nara/testing/mesh-nara.ts";
import { documentedSignatureOf } from "../support/documented.ts";
import { createNetwork, type Network } from "../support/network.ts";
import type { HttpExchange } from "./exchanges.ts";
import { ownVectorsFolder, vectorsFolder } from "./folder.ts";
import {
  accepted,
  checkpointTopics,
  isNewspaper,
  journeyTopic,
  printedAgain,
  type RecordedMessage,
  type Replayed,
  type ReplayedMessage,
  replay,
} from "./plaza-replay.ts";
import { coverSections, vectors } from "./support.ts";

const noble = createNobleCrypto();
/** Addresses for documentation (RFC 5737), which no nara has. */
const listenersAddress = "192.0.2.1";
const askersAddress = "192.0.2.2";

coverSections("plaza-mesh-recording.jsonl", {
  lines(lines: readonly string[]) {
    const recording = lines.map((line) => JSON.parse(line) as RecordedMessage);
    const of = (topic: string) => recording.filter((message) => message.topic === topic);
    let lived: Replayed;
    const heardOn = (...topics: readonly string[]): readonly ReplayedMessage[] =>
      lived.heard.filter(({ topic }) => topics.includes(topic));

    beforeAll(async () => {
      lived = await replay(recording);
    });

    test("it has greetings, and postcards or checkpoints in it", () => {
      expect(of("nara/plaza/hey_there").length).toBeGreaterThan(0);
      const more = [journeyTopic, ...Object.values(checkpointTopics)].flatMap(of);
      expect(more.length).toBeGreaterThan(0);
    });

    test("proposals, votes, checkpoints and postcards are signed as the protocol's pages say", () => {
      for (const { ms, topic, word } of heardOn(journeyTopic, ...Object.values(checkpointTopics))) {
        expect({ ms, topic, holds: word.isValid }).toEqual({ ms, topic, holds: true });
      }
    });

    test("proposals, votes, checkpoints and postcards, printed again, are what was sent", () => {
      const printed: Readonly<Record<string, (text: string) => string | false>> = {
        [checkpointTopics.propose]: printedBy(proposal),
        [checkpointTopics.vote]: printedBy(vote),
        [checkpointTopics.final]: (text) => {
          const event = decodeSyncEvent(text);
          return event.ok && encodeSyncEvent(event.value);
        },
        [journeyTopic]: (text) => printedAgain(journeyNotice, text),
      };
      for (const [topic, print] of Object.entries(printed)) {
        for (const { payload } of of(topic)) expect(print(payload)).toBe(payload);
      }
    });

    test("a checkpoint is proven if all its signers have published their ids before it", () => {
      const { ledger } = lived.listener.runtime;
      for (const { ms, payload } of heardOn(checkpointTopics.final)) {
        const { id, checkpoint } = JSON.parse(payload);
        const knownIds = accepted(lived.heard)
          .filter((message) => message.ms <= ms && isNewspaper(message.topic))
          .map(({ word }) => word.id);
        const signers: string[] = [checkpoint.subject_id, ...checkpoint.voter_ids];
        if (signers.every((signer) => knownIds.includes(signer)))
          expect(ledger.trustOf(id)?.proof).toBe("proven");
      }
    });

    test("the listener votes at most once on a proposal, and abstains instead of dissenting without reports", () => {
      const votes = votesOf(lived);
      // In another recording, its figures may agree with the empty reports by chance.
      if (vectorsFolder() === ownVectorsFolder)
        expect(votes.filter((text) => !JSON.parse(text).approved)).toEqual([]);
      const proposals = of(checkpointTopics.propose).map(({ payload }) => ballotOf(payload));
      const ballots = votes.map(ballotOf);
      expect(proposals).toEqual(expect.arrayContaining(ballots));
      expect(new Set(ballots).size).toBe(ballots.length);
      const keyOfId = () => lived.listener.runtime.me.publicKey;
      for (const text of votes)
        expect(documentedSignatureOf(checkpointTopics.vote, text, () => "", keyOfId)).toMatchObject(
          { isValid: true },
        );
    });

    test("everybody is called where its greetings say", () => {
      const { peers } = lived.listener.runtime.mesh;
      const addresses = new Map<string, string>();
      for (const { payload } of heardOn("nara/plaza/hey_there")) {
        const { From, MeshIP } = JSON.parse(payload).hey_there;
        addresses.set(From, MeshIP);
      }
      expect([...addresses.values()].some((address) => address !== "")).toBe(true);
      for (const [name, address] of addresses) {
        if (address !== "") expect(peers.addressesOf(name)).toContain(address);
      }
    });

    const asked = exchangesDuring(recording);
    if (asked.length === 0) return test.todo("what was asked meanwhile: absent");
    test("what was asked meanwhile is answered by a nara that was only on the plaza", async () => {
      const answers = await askMeanwhile(recording, asked);
      const statusFor = statusRule();
      for (const { exchange, status, isSigned, isSenderKnown } of answers) {
        const { at, path, status: then, response_headers: headers } = exchange;
        const expected = statusFor(exchange, isSenderKnown);
        const isAnswered = then === expected ? "X-Nara-Signature" in headers : expected === 200;
        expect({ at, path, status, isSigned }).toEqual({
          ...{ at, path, status: expected },
          isSigned: isAnswered,
        });
      }
      const lists = answers.filter(({ exchange, status }) => status === 200 && tells(exchange));
      expect(lists.length).toBeGreaterThan(0);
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

const votesOf = ({ said }: Replayed) => said(checkpointTopics.vote, "the-listener");

/** The values that a proposal and its votes have in common. */
function ballotOf(text: string): string {
  const { subject_id, as_of_time, round } = JSON.parse(text);
  return JSON.stringify({ subject_id, as_of_time, round });
}

const tells = ({ path }: HttpExchange): boolean =>
  path === "/gossip/zine" || path === "/events/sync";

/** Without postcards, which cause further requests, and imports, which need the owner's key. */
function exchangesDuring(recording: readonly RecordedMessage[]): readonly HttpExchange[] {
  const { lines = [] } = vectors<{ readonly lines?: readonly string[] }>("mesh-recording.jsonl");
  const [first, last] = [recording[0]?.at ?? 0, recording.at(-1)?.at ?? 0];
  return (
    lines
      .map((line) => JSON.parse(line) as HttpExchange)
      .filter(({ type, at }) => type === "exchange" && at >= first && at <= last)
      // The recording does not have large bodies.
      .filter(({ body }: Partial<HttpExchange>) => body !== undefined)
      .filter(({ path }) => path !== "/world/relay" && path !== "/peer/query")
  );
}

/** Endpoints that require a signed request (docs/reference/protocol/mesh-runtime-checkpoints.md §1). */
const forFriends = ["/events/sync", "/gossip/zine", "/dm", "/world/relay", "/mesh/message"];

/**
 * The recorded status, adjusted for the replay: all requests go to the same nara, which may know other keys than
 * the recorded one, and gets some requests several times.
 */
function statusRule(): (exchange: HttpExchange, isSenderKnown: boolean) => number {
  const used = new Set<string>();
  return ({ path, headers, body, status }, isSenderKnown) => {
    const signature = headers["X-Nara-Signature"];
    if (signature === undefined || !forFriends.includes(path)) return status;
    if (!isSenderKnown) return 401;
    if (path !== "/events/sync") {
      if (used.has(signature + body)) return 401;
      used.add(signature + body);
    }
    return status === 401 ? 200 : status;
  };
}

interface Answered {
  readonly exchange: HttpExchange;
  readonly status: number;
  readonly text: string;
  /** Whether the nara's signature is valid for this body. */
  readonly isSigned: boolean;
  readonly isSenderKnown: boolean;
}

async function askMeanwhile(
  recording: readonly RecordedMessage[],
  asked: readonly HttpExchange[],
): Promise<readonly Answered[]> {
  const firstMs = recording[0]?.at ?? 0;
  const network = createNetwork({ startNs: BigInt(firstMs - 1000) * 1_000_000n });
  const listener = network.join("the-listener", { meshIp: listenersAddress });
  const answers: Answered[] = [];
  const all = [...recording, ...asked].sort((a, b) => a.at - b.at);
  for (const said of all) {
    await network.clock.advance(said.at - firstMs + 1000 - network.clock.monotonicMs());
    if ("topic" in said) {
      network.broker.inject(said.topic, utf8(said.payload), { retained: said.retain });
      await network.clock.advance(0);
      continue;
    }
    const answer = await ask(network, said);
    answers.push(await read(listener, said, answer));
  }
  expect(network.errors).toEqual([]);
  return answers;
}

async function ask(network: Network, exchange: HttpExchange): Promise<MeshResponse> {
  const { method, path, query, headers, body } = exchange;
  const target = query === "" ? path : `${path}?${query}`;
  const asking = network.mesh
    .join(askersAddress)
    .send(
      meshUrl(listenersAddress),
      { method, target, headers: meshHeaders(headers), body: utf8(body) },
      { deadlineMs: 5000, maxBodyBytes: 8_000_000 },
    );
  await network.clock.settle();
  const answer = await asking;
  if (!answer.ok) throw new Error(`${path}: ${answer.refusal.why}`);
  return answer.value;
}

async function read(nara: Nara, exchange: HttpExchange, answer: MeshResponse): Promise<Answered> {
  const keyOf = (name: string): string | undefined =>
    name === nara.name ? nara.runtime.me.publicKey : undefined;
  const verdict = await verifyResponse(answer, { keyOf, crypto: noble });
  return {
    exchange,
    status: answer.status,
    text: fromUtf8(answer.body),
    isSigned: verdict.ok,
    isSenderKnown: nara.runtime.keyring.keyOf(exchange.headers["X-Nara-Name"] ?? "") !== undefined,
  };
}

function printedBy<Payload>({ envelope }: Behaviour<Payload>): (text: string) => string | false {
  return (text) => {
    const decoded = envelope.decode(text, { topic: "", atNs: 0n });
    return decoded.ok && envelope.encode(decoded.value.message);
  };
}
