/**
 * Repeats recorded calls of the reference's stash with ours, once as the owner that sends them, and
 * once as the confidant that answers them. For calls without a message the texts are compared.
 *
 * Our unsigned fields differ: our calls name their receiver, and their ids depend on the sender.
 */
import { hexToBytes } from "@noble/hashes/utils.js";
import { expect } from "vitest";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { accept, type Outcome, refuse } from "../../src/nara/base/outcome.ts";
import { parseRfc3339 } from "../../src/nara/codec/go-time.ts";
import { decodeGo } from "../../src/nara/codec/go-types.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { createVault, seal, symmetricKey, unseal } from "../../src/nara/identity/seal.ts";
import { builtInService, type ServiceContext } from "../../src/nara/runtime/service.ts";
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
import type { Candidate } from "../../src/nara/services/stash/note-plan.ts";
import { createOwnNote, type OwnNote } from "../../src/nara/services/stash/own-note.ts";
import { stashService } from "../../src/nara/services/stash/stash.ts";
import {
  createMockRuntime,
  type MockRuntime,
  mockAddressOf,
} from "../../src/nara/testing/mock-runtime.ts";
import { createSeededRandom } from "../../src/nara/testing/seeded-random.ts";
import type { Person } from "./signers.ts";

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

interface RecordedCall extends RecordedPayload {
  readonly body: string;
  /** The sent payload. */
  readonly payloadText: string;
  readonly atNs: bigint;
}

const crypto = createNobleCrypto();

export async function checkStashSequence(
  { requests, result }: StashSequence,
  people: readonly Person[],
): Promise<void> {
  const said = (requests ?? []).map(({ body }) => read(body));
  const calls = said.filter(({ kind }) => kind === stashStore.kind || kind === stashRequest.kind);
  const answers = new Map(said.map((message) => [message.in_reply_to ?? "", message]));
  const errors = [result].flat().filter((part) => typeof part === "string" && !isData(part));
  const seeds = new Map(people.map(({ id, seedHex }) => [id, hexToBytes(seedHex)]));

  const outcomes: Outcome<unknown>[] = [];
  const givenBack: string[] = [];
  const owner = people.find(({ id }) => id === calls[0]?.from_id);
  if (owner !== undefined) {
    const key = symmetricKey(hexToBytes(owner.seedHex));
    const plain = (message: RecordedCall): Uint8Array => {
      const { nonce, ciphertext } = sealedIn(message);
      const opened = unseal(key, nonce, ciphertext);
      if (!opened.ok) throw new Error(opened.refusal);
      return opened.value;
    };
    for (const call of calls) {
      const answer = answers.get(call.id);
      const asked = await askAgain(owner, call, answer, String(errors[0] ?? ""), (sealed) =>
        seal(key, sealed.nonce, plain(call)),
      );
      outcomes.push(asked);
      if (answer?.payload.found === true) givenBack.push(fromUtf8(plain(answer)));
      else if (call.kind === stashStore.kind) givenBack.push(fromUtf8(plain(call)));
    }
  }
  for (const confidant of people) {
    const heard = calls.filter(({ to_id }) => to_id === confidant.id);
    await answerAgain(confidant, people, seeds, heard, said);
  }

  for (const part of [result].flat()) {
    if (part === null) expect(outcomes.some(({ ok }) => ok)).toBe(calls.length > 0);
    else if (typeof part === "number")
      expect(part).toBe(new Set(calls.map(({ to_id }) => to_id)).size);
    else if (isData(part)) expect(givenBack).toContain(part);
    else if (part === "no confidant had our stash")
      for (const outcome of outcomes)
        expect(outcome).toMatchObject({ refusal: expect.stringMatching(/has no stash for us$/) });
    else if (!internalErrors.test(part)) expect(await ourWords(part, outcomes)).toBe(part);
  }
}

/** Errors of functions in the reference that have no counterpart here. No peer or user sees them. */
const internalErrors =
  /^no stash for |ToID is empty|^minimum \d+ confidants|^no stash data|^no confidants configured$/;

const isData = (part: string): boolean => part.startsWith("{");

function read(body: string): RecordedCall {
  const wire = JSON.parse(body) as RecordedPayload;
  const payloadText = body.slice(
    body.indexOf('"payload":') + '"payload":'.length,
    body.lastIndexOf(',"signature":'),
  );
  return { ...wire, body, payloadText, atNs: parseRfc3339(wire.timestamp)?.ns ?? 0n };
}

function sealedIn({ kind, payloadText }: RecordedCall) {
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

/** Repeats one call as the owner. Our message and the result of the answer must be the same. */
async function askAgain(
  owner: Person,
  call: RecordedCall,
  answer: RecordedCall | undefined,
  error: string,
  sealedAgain: (sealed: { nonce: Uint8Array; ciphertext: Uint8Array }) => Uint8Array,
): Promise<Outcome<unknown>> {
  let nara: ServiceContext | undefined;
  const failure = /mesh send to .*?: (?<why>.*)$/.exec(error)?.groups?.why;
  const why = answer === undefined ? failure : undefined;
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
    mesh: { send: async () => why },
    startNs: call.atNs,
  });
  if (nara === undefined) throw new Error("no runtime");
  const name = answer?.from ?? "peer";
  const confidant = mock.stranger(name);
  mock.runtime.keyring.pin(name, call.to_id, confidant.publicKey);
  mock.runtime.mesh.peers.setProven(name, mockAddressOf(name));
  const courier = createConfidantClient(nara);
  const to = { name, id: call.to_id };
  const asking =
    call.kind === stashRequest.kind
      ? courier.requestFrom(to)
      : courier.storeWith(to, { ...sealedIn(call), ciphertext: sealedAgain(sealedIn(call)) });
  await mock.clock.advance(0);
  const spoken = read(mock.sent.at(-1)?.text ?? "");
  expect(spoken).toMatchObject({ kind: call.kind, from_id: call.from_id, to_id: call.to_id });
  expect(spoken.payloadText).toBe(call.payloadText);
  if (answer === undefined) await mock.clock.advance(31_000);
  else {
    const behaviour = answer.kind === stashAck.kind ? stashAck : stashResponse;
    const payload = decodeGo<unknown>(stashPayloads[answer.kind], answer.payloadText);
    if (!payload.ok) throw new Error(payload.refusal);
    // The answer is signed again, because the recording does not have the keys of all naras.
    await mock.deliver(confidant, behaviour as typeof stashAck, payload.value as never, {
      fromId: call.to_id,
      toId: owner.id,
      inReplyTo: spoken.id,
      tsNs: answer.atNs,
    });
  }
  return withError(await asking);
}

const withError = (outcome: Outcome<unknown>): Outcome<unknown> =>
  // Our text also has the answer of the server, not only its status.
  outcome.ok ? outcome : refuse(outcome.refusal.replace(/(server returned \d+):.*$/, "$1"));

/**
 * Repeats the call as the confidant. Our stash gets the recorded bodies and must give the same
 * answers.
 */
async function answerAgain(
  confidant: Person,
  people: readonly Person[],
  seeds: ReadonlyMap<string, Uint8Array>,
  heard: readonly RecordedCall[],
  said: readonly RecordedCall[],
): Promise<void> {
  const seed = seeds.get(confidant.id) ?? new Uint8Array(32);
  const [first] = heard;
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
    mock.runtime.keyring.pin(name, id, publicKey);
    mock.runtime.mesh.peers.setProven(name, mockAddressOf(name));
  }
  // Stashes of owners that are not in the calls. Each one is sent with its owner's key, because
  // we refuse
  // others.
  const inReply = new Set(heard.map(({ id }) => id));
  const others = said.filter(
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
  for (const call of heard) {
    const answer = said.find(({ in_reply_to }) => in_reply_to === call.id);
    // A confidant that does not know the sender's key does not answer.
    if (answer === undefined) continue;
    await moveTo(mock, answer.atNs);
    expect(await mock.runtime.receiveFromPeer(call.body)).toMatchObject({ type: "accepted" });
    await mock.clock.advance(0);
    const spoken = read(mock.sent.at(-1)?.text ?? "");
    expect(spoken).toMatchObject({
      kind: answer.kind,
      from: answer.from,
      from_id: answer.from_id,
      to_id: answer.to_id,
      in_reply_to: call.id,
    });
    expect(spoken.payloadText).toBe(answer.payloadText);
  }
}

/** Our text for the reference's `text`. */
async function ourWords(text: string, outcomes: readonly Outcome<unknown>[]): Promise<string> {
  const spoken = outcomes.flatMap((outcome) => (outcome.ok ? [] : [outcome.refusal]));
  const unregistered = /peer not registered: (?<id>.*)$/.exec(text)?.groups?.id;
  const number = Number(/only found (?<count>\d+)$/.exec(text)?.groups?.count);
  const { nara, mock } = bystander();
  const refusalOf = async (
    asked: Outcome<unknown> | Promise<Outcome<unknown>>,
  ): Promise<string> => {
    await mock.clock.advance(0);
    const outcome = await asked;
    return outcome.ok ? "done" : outcome.refusal;
  };

  if (unregistered !== undefined) {
    return refusalOf(
      createConfidantClient(nara).storeWith({ name: "", id: unregistered }, nothing),
    );
  }
  if (text.startsWith("failed to auto-select")) {
    return refusalOf(mineAmong(nara, number).write("hello"));
  }
  return spoken.at(-1) ?? "";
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
  storeWith: async () => accept(undefined),
  requestFrom: async () => ({ ...refuse("no note"), isDeclined: true }),
};

const friends = (count: number): readonly Candidate[] =>
  Array.from({ length: count }, (_, at) => ({
    name: `friend-${at}`,
    id: `friend-${at}-id`,
    onlineMinutes: 1,
  }));

function mineAmong(nara: ServiceContext, friendCount: number): OwnNote {
  const mine = createOwnNote({
    nara,
    mayHaveNote: false,
    confidantClient: willing,
    candidates: () => friends(friendCount),
    askPlaza: () => {},
    onChange: () => {},
  });
  mine.connectionChanged();
  return mine;
}
