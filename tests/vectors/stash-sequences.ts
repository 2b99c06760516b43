/**
 * Replays recorded stash requests of the Go reference against this port, once as the owner that
 * sends them and once as the confidant that responds. For operations that send no message, the
 * error texts are compared.
 *
 * The unsigned fields differ: this port's requests name their receiver, and their ids depend on the
 * sender.
 */
import { hexToBytes } from "@noble/hashes/utils.js";
import { expect } from "vitest";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { err, ok, type Result } from "../../src/nara/base/result.ts";
import { parseRfc3339 } from "../../src/nara/codec/go-time.ts";
import { decodeGo } from "../../src/nara/codec/go-types.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { createVault, seal, symmetricKey, unseal } from "../../src/nara/identity/seal.ts";
import { builtInService, type ServiceContext } from "../../src/nara/runtime/service.ts";
import type { Candidate } from "../../src/nara/services/stash/confidant-selection.ts";
import {
  type ConfidantClient,
  createConfidantClient,
  type StorePayload,
  stashAck,
  stashPayloads,
  stashRequest,
  stashResponse,
  stashStore,
} from "../../src/nara/services/stash/messages.ts";
import { createOwnNote, type OwnNote } from "../../src/nara/services/stash/owner.ts";
import { stashService } from "../../src/nara/services/stash/stash.ts";
import {
  createMockRuntime,
  type MockRuntime,
  mockAddressOf,
} from "../../src/nara/testing/mock-runtime.ts";
import { createSeededRandom } from "../../src/simulation/seeded-random.ts";
import type { SeededSigner } from "./signers.ts";

export interface StashSequence {
  readonly requests: readonly { readonly body: string }[] | null;
  /** Null for success, the text of an error, or the results of several steps. */
  readonly result: null | string | readonly (null | string | number)[];
}

interface RecordedPayload {
  readonly id: string;
  readonly kind: keyof typeof stashPayloads;
  readonly from: string;
  readonly from_id: string;
  readonly to_id: string;
  readonly timestamp: string;
  readonly in_reply_to?: string;
  readonly payload: Record<string, unknown>;
}

interface RecordedStashMessage extends RecordedPayload {
  readonly body: string;
  /** The payload exactly as it was sent. */
  readonly payloadText: string;
  readonly atNs: bigint;
}

const crypto = createNobleCrypto();

export async function checkStashSequence(
  { requests, result }: StashSequence,
  people: readonly SeededSigner[],
): Promise<void> {
  const recorded = (requests ?? []).map(({ body }) => read(body));
  const ownerRequests = recorded.filter(
    ({ kind }) => kind === stashStore.kind || kind === stashRequest.kind,
  );
  const responses = new Map(recorded.map((message) => [message.in_reply_to ?? "", message]));
  const errors = [result].flat().filter((part) => typeof part === "string" && !isData(part));
  const seeds = new Map(people.map(({ id, seedHex }) => [id, hexToBytes(seedHex)]));

  const results: Result<unknown>[] = [];
  const plaintexts: string[] = [];
  const owner = people.find(({ id }) => id === ownerRequests[0]?.from_id);
  if (owner !== undefined) {
    const key = symmetricKey(hexToBytes(owner.seedHex));
    const plain = (message: RecordedStashMessage): Uint8Array => {
      const { nonce, ciphertext } = sealedIn(message);
      const opened = unseal(key, nonce, ciphertext);
      if (!opened.ok) throw new Error(opened.error);
      return opened.value;
    };
    for (const request of ownerRequests) {
      const response = responses.get(request.id);
      const replayed = await replayAsOwner(
        owner,
        request,
        response,
        String(errors[0] ?? ""),
        (sealed) => seal(key, sealed.nonce, plain(request)),
      );
      results.push(replayed);
      if (response?.payload.found === true) plaintexts.push(fromUtf8(plain(response)));
      else if (request.kind === stashStore.kind) plaintexts.push(fromUtf8(plain(request)));
    }
  }
  for (const confidant of people) {
    const received = ownerRequests.filter(({ to_id }) => to_id === confidant.id);
    await replayAsConfidant(confidant, people, seeds, received, recorded);
  }

  for (const part of [result].flat()) {
    if (part === null) expect(results.some(({ ok }) => ok)).toBe(ownerRequests.length > 0);
    else if (typeof part === "number")
      expect(part).toBe(new Set(ownerRequests.map(({ to_id }) => to_id)).size);
    else if (isData(part)) expect(plaintexts).toContain(part);
    else if (part === "no confidant had our stash")
      for (const actual of results)
        expect(actual).toMatchObject({ error: expect.stringMatching(/has no stash for us$/) });
    else if (!internalErrors.test(part)) expect(await errorTextFor(part, results)).toBe(part);
  }
}

/**
 * Errors of reference functions that have no counterpart in this port. No peer or user sees them.
 */
const internalErrors =
  /^no stash for |ToID is empty|^minimum \d+ confidants|^no stash data|^no confidants configured$/;

const isData = (part: string): boolean => part.startsWith("{");

function read(body: string): RecordedStashMessage {
  const wire = JSON.parse(body) as RecordedPayload;
  const payloadText = body.slice(
    body.indexOf('"payload":') + '"payload":'.length,
    body.lastIndexOf(',"signature":'),
  );
  return { ...wire, body, payloadText, atNs: parseRfc3339(wire.timestamp)?.ns ?? 0n };
}

function sealedIn({ kind, payloadText }: RecordedStashMessage) {
  const type = stashPayloads[kind as "stash:store" | "stash:response"];
  const read = decodeGo<Pick<StorePayload, "nonce" | "ciphertext">>(type, payloadText);
  if (!read.ok || read.value.nonce === null || read.value.ciphertext === null) {
    throw new Error("nothing is sealed in it");
  }
  return { nonce: read.value.nonce, ciphertext: read.value.ciphertext };
}

const moveTo = async (mock: MockRuntime, atNs: bigint): Promise<void> => {
  const aheadMs = Number((atNs - mock.clock.nowNs()) / 1_000_000n);
  if (aheadMs > 0) await mock.clock.advance(aheadMs);
};

/**
 * Replays one request as the owner, expects the recorded payload, and returns the result of the
 * recorded response.
 */
async function replayAsOwner(
  owner: SeededSigner,
  request: RecordedStashMessage,
  response: RecordedStashMessage | undefined,
  error: string,
  sealedAgain: (sealed: { nonce: Uint8Array; ciphertext: Uint8Array }) => Uint8Array,
): Promise<Result<unknown>> {
  let nara: ServiceContext | undefined;
  const failure = /mesh send to .*?: (?<why>.*)$/.exec(error)?.groups?.why;
  const sendError = response === undefined ? failure : undefined;
  const mock = createMockRuntime({
    services: [
      builtInService({
        name: "owner",
        messages: [stashStore, stashAck, stashRequest, stashResponse],
        setup(context) {
          nara = context;
          return {};
        },
      }),
    ],
    crypto,
    me: owner,
    keyPair: crypto.keyPair(hexToBytes(owner.seedHex)),
    mesh: { send: async () => sendError },
    startNs: request.atNs,
  });
  if (nara === undefined) throw new Error("no runtime");
  const name = response?.from ?? "peer";
  const confidant = mock.stranger(name);
  mock.runtime.directory.pin(name, request.to_id, confidant.publicKey);
  mock.runtime.mesh.peers.setProven(name, mockAddressOf(name));
  const client = createConfidantClient(nara);
  const to = { name, id: request.to_id };
  const pending =
    request.kind === stashRequest.kind
      ? client.requestFrom(to)
      : client.storeWith(to, { ...sealedIn(request), ciphertext: sealedAgain(sealedIn(request)) });
  await mock.clock.advance(0);
  const sent = read(mock.sent.at(-1)?.text ?? "");
  expect(sent).toMatchObject({
    kind: request.kind,
    from_id: request.from_id,
    to_id: request.to_id,
  });
  expect(sent.payloadText).toBe(request.payloadText);
  if (response === undefined) await mock.clock.advance(31_000);
  else {
    const behaviour = response.kind === stashAck.kind ? stashAck : stashResponse;
    const payload = decodeGo<unknown>(stashPayloads[response.kind], response.payloadText);
    if (!payload.ok) throw new Error(payload.error);
    // Sign the response again, because the recording does not have the keys of all naras.
    await mock.deliver(confidant, behaviour as typeof stashAck, payload.value as never, {
      fromId: request.to_id,
      toId: owner.id,
      inReplyTo: sent.id,
      tsNs: response.atNs,
    });
  }
  return withError(await pending);
}

const withError = (result: Result<unknown>): Result<unknown> =>
  // Strip the response body, which this port's error text includes after the status.
  result.ok ? result : err(result.error.replace(/(server returned \d+):.*$/, "$1"));

/**
 * Replays the requests as the confidant. This port's stash receives the recorded bodies, and must
 * give the same responses.
 */
async function replayAsConfidant(
  confidant: SeededSigner,
  people: readonly SeededSigner[],
  seeds: ReadonlyMap<string, Uint8Array>,
  received: readonly RecordedStashMessage[],
  recorded: readonly RecordedStashMessage[],
): Promise<void> {
  const seed = seeds.get(confidant.id) ?? new Uint8Array(32);
  const [first] = received;
  const mock = createMockRuntime({
    services: [stashService],
    crypto,
    me: confidant,
    keyPair: crypto.keyPair(seed),
    vault: createVault(seed, createSeededRandom(1)),
    ...(first === undefined ? {} : { startNs: first.atNs }),
  });
  for (const { name, id, publicKey } of people) {
    if (id === confidant.id) continue;
    mock.runtime.directory.pin(name, id, publicKey);
    mock.runtime.mesh.peers.setProven(name, mockAddressOf(name));
  }
  // Store the stashes of the owners that have no recorded request. Each is signed with its owner's
  // key, because this port rejects a stash from anybody else.
  const inReply = new Set(received.map(({ id }) => id));
  const others = recorded.filter(
    ({ from_id, kind, in_reply_to = "" }) =>
      from_id === confidant.id && kind === stashAck.kind && !inReply.has(in_reply_to),
  );
  for (const { payload } of others) {
    const peer = mock.peer(String(payload.owner_id));
    await mock.deliver(peer, stashStore, {
      owner_id: peer.id,
      owner: peer.name,
      ts: 0,
      nonce: new Uint8Array(24),
      ciphertext: utf8("sealed"),
    });
  }
  for (const request of received) {
    const response = recorded.find(({ in_reply_to }) => in_reply_to === request.id);
    // No response is recorded if the confidant did not know the sender's key.
    if (response === undefined) continue;
    await moveTo(mock, response.atNs);
    expect(await mock.runtime.receiveFromPeer(request.body)).toMatchObject({ type: "accepted" });
    await mock.clock.advance(0);
    const sent = read(mock.sent.at(-1)?.text ?? "");
    expect(sent).toMatchObject({
      kind: response.kind,
      from: response.from,
      from_id: response.from_id,
      to_id: response.to_id,
      in_reply_to: request.id,
    });
    expect(sent.payloadText).toBe(response.payloadText);
  }
}

/** Returns this port's error text for the situation that the reference's error `text` describes. */
async function errorTextFor(text: string, results: readonly Result<unknown>[]): Promise<string> {
  const errors = results.flatMap((result) => (result.ok ? [] : [result.error]));
  const unregistered = /peer not registered: (?<id>.*)$/.exec(text)?.groups?.id;
  const number = Number(/only found (?<count>\d+)$/.exec(text)?.groups?.count);
  const { nara, mock } = bystander();
  const errorOf = async (pending: Result<unknown> | Promise<Result<unknown>>): Promise<string> => {
    await mock.clock.advance(0);
    const result = await pending;
    return result.ok ? "done" : result.error;
  };

  if (unregistered !== undefined) {
    return errorOf(createConfidantClient(nara).storeWith({ name: "", id: unregistered }, nothing));
  }
  if (text.startsWith("failed to auto-select")) {
    const written = await createNoteWithCandidates(nara, number).write("hello");
    return written.ok ? "done" : (written.error.detail ?? "");
  }
  return errors.at(-1) ?? "";
}

function bystander(): { nara: ServiceContext; mock: MockRuntime } {
  let nara: ServiceContext | undefined;
  const mock = createMockRuntime({
    services: [
      builtInService({
        name: "bystander",
        messages: [stashStore, stashRequest, stashResponse],
        setup(context) {
          nara = context;
          return {};
        },
      }),
    ],
    crypto,
  });
  if (nara === undefined) throw new Error("no runtime");
  return { nara, mock };
}

const nothing = { nonce: new Uint8Array(24), ciphertext: utf8("sealed") };

const willing: ConfidantClient = {
  storeWith: async () => ok(undefined),
  requestFrom: async () => ({ ...err("no note"), isDeclined: true }),
};

const candidates = (count: number): readonly Candidate[] =>
  Array.from({ length: count }, (_, index) => ({
    name: `friend-${index}`,
    id: `friend-${index}-id`,
    onlineMinutes: 1,
  }));

function createNoteWithCandidates(nara: ServiceContext, candidateCount: number): OwnNote {
  const note = createOwnNote({
    nara,
    mayHaveNote: false,
    confidantClient: willing,
    candidates: () => candidates(candidateCount),
    needsPublicAddress: () => false,
    broadcastRequest: () => {},
    onChange: () => {},
  });
  note.connectionChanged();
  return note;
}
