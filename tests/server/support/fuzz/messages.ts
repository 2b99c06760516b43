/** What naras say to each other. Content is mutated first and signed afterwards. */
import { encodeBase64 } from "../../../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../../../src/nara/codec/utf8.ts";
import {
  decodeSyncEvent,
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../../../src/nara/events/sync-event.ts";
import { signRequest } from "../../../../src/nara/mesh/wire/auth.ts";
import { type Envelope, onlyInRuntimeMessages } from "../../../../src/nara/runtime/behaviour.ts";
import {
  newPostcard,
  signAsAuthor,
} from "../../../../src/nara/services/postcards/signature-chain.ts";
import { stashRequest, stashStore } from "../../../../src/nara/services/stash/messages.ts";
import { writeImportRequest, zineText } from "../../../../src/nara/testing/event-lists.ts";
import { topicPatterns as topics } from "../../../../src/relay/plaza/topics.ts";
import type { HeadFields } from "../../../../src/tunnel/frames.ts";
import { createScriptedNara } from "../../../support/scripted-nara.ts";
import type { Mutator } from "./mutator.ts";
import { type Attacker, type Attempt, nowNs } from "./target.ts";

export interface HttpMessage {
  readonly method: string;
  readonly target: string;
  readonly fields: HeadFields;
  readonly body: string;
}

function eventsOf({ me, resident }: Attempt) {
  const presence = { From: me.name, PublicKey: me.publicKey, ID: me.id };
  const [observer, target] = [me.name, resident.name];
  return {
    heyThere: newSyncEvent("hey-there", nowNs(), presence),
    chau: newSyncEvent("chau", nowNs(), presence),
    social: newSyncEvent("social", nowNs(), {
      type: "tease",
      actor: me.name,
      target,
      reason: "high-restarts",
    }),
    ping: newSyncEvent("ping", nowNs(), { observer, target, rtt: 5 }),
    observation: newSyncEvent("observation", nowNs(), {
      observer,
      subject: target,
      type: "restart",
      importance: 3n,
      start_time: nowNs() / 1_000_000_000n,
      restart_num: 2n,
    }),
  };
}

function signedEvent(m: Mutator, me: Attacker, valid: SyncEvent): SyncEvent {
  const mutated = decodeSyncEvent(m.json(encodeSyncEvent(valid)));
  const { kind, tsNs, payload } = mutated.ok ? mutated.value : valid;
  return signSyncEvent(newSyncEvent(kind, tsNs, payload) as SyncEvent, me.name, me.keyPair);
}

function signedMessage<Payload>(
  m: Mutator,
  me: Attacker,
  { kind, envelope }: { kind: string; envelope: Envelope<Payload> },
  payload: Payload,
): string {
  const draft = {
    ...onlyInRuntimeMessages,
    kind,
    tsNs: nowNs(),
    from: me.name,
    fromId: me.id,
    payload,
  };
  const text = m.json(envelope.encode({ ...draft, id: envelope.id(draft), signature: "" }));
  const decoded = envelope.decode(text, { atNs: nowNs() });
  if (!decoded.ok) return text;
  const { message } = decoded.value;
  const signature = encodeBase64(me.keyPair.sign(envelope.signedBytes(message)));
  return envelope.encode({ ...message, signature });
}

export const lastWill = (m: Mutator, attempt: Attempt): string =>
  encodeSyncEvent(signedEvent(m, attempt.me, eventsOf(attempt).chau));

export function plazaMessage(m: Mutator, attempt: Attempt) {
  const { me, resident } = attempt;
  const scripted = createScriptedNara(me.name, { keyPair: () => me.keyPair });
  const event = (kind: "heyThere" | "chau" | "social") => () =>
    encodeSyncEvent(signedEvent(m, me, eventsOf(attempt)[kind]));
  const [topic, payload] = m.pick<[string, () => string]>([
    [topics.heyThere, event("heyThere")],
    [topics.chau, event("chau")],
    [topics.social, event("social")],
    ["chau", event("chau")],
    [topics.howdy, () => fromUtf8(scripted.howdyTo(resident.name))],
    [topics.newspaper, () => fromUtf8(scripted.newspaper(me.id, 60, "hybrid", m.text("flair")))],
    [topics.checkpointProposal, () => fromUtf8(scripted.proposal(m.text(me.id), nowNs()))],
    [
      topics.ledgerRequest.replace("+", resident.name),
      () => JSON.stringify({ from: me.name, subjects: [me.name] }),
    ],
    [
      topics.ledgerResponse.replace("+", resident.name),
      () => `{"from":"${me.name}","events":[${event("social")()}]}`,
    ],
    [m.pick(Object.values(topics)), () => "{}"],
    [m.pick(Object.values(topics)), () => ""],
  ]);
  return { topic: m.text(topic.replace("+", me.name)), payload: m.json(payload()) };
}

/** Returns a request to a resident, with a valid signature. */
export function meshRequest(m: Mutator, attempt: Attempt): HttpMessage {
  const { me, resident } = attempt;
  const event = () => signedEvent(m, me, m.pick(Object.values(eventsOf(attempt))));
  const note = {
    owner_id: me.id,
    owner: me.name,
    nonce: new Uint8Array(24),
    ciphertext: utf8("note"),
    ts: 1,
  };
  const [validTarget, body] = m.pick<[string, (() => string)?]>([
    [m.pick(["/ping", "/coordinates", "/acquaintances", "/clout", "/api.json"])],
    [`/peer/query?target=${me.name}`],
    ["/api/checkpoints/all?limit=5&offset=0"],
    [
      "/events/sync",
      () =>
        JSON.stringify({
          from: me.name,
          services: ["social"],
          subjects: [resident.name],
          mode: m.pick(["page", "sample", "recent", ""]),
          cursor: "5",
          page_size: 5,
          sample_size: 5,
          limit: 5,
        }),
    ],
    [
      "/events/feed",
      () =>
        JSON.stringify({
          cursor: { epoch: 5, start: 5, window_time: 5, latest: 5 },
          parts: ["own", "latest", "older", "checkpoints"],
          filter: {
            personality: { agreeableness: 50, sociability: 50, chill: 50 },
            window: m.pick([true, false]),
            transient: true,
            since_time: 5,
          },
          limit: 5,
          bodies: m.pick([true, false]),
        }),
    ],
    [
      "/events/lookup",
      () => JSON.stringify({ greetings: m.pick([true, false]), keys: [event().id, resident.name] }),
    ],
    ["/gossip/zine", () => zineText([event(), event()], me, nowNs())],
    ["/dm", () => encodeSyncEvent(event())],
    [
      "/world/relay",
      () =>
        JSON.stringify(
          signAsAuthor(newPostcard(m.text(me.name), m.text("hi"), nowNs()), me.keyPair),
        ),
    ],
    ["/mesh/message", () => signedMessage(m, me, stashStore, note)],
    [
      "/mesh/message",
      () => signedMessage(m, me, stashRequest, { owner_id: me.id, request_id: "1" }),
    ],
    ["/api/events/import", () => writeImportRequest([event()], me.keyPair, nowNs())],
  ]);
  return signedRequest(me, m.text(validTarget), body && m.json(body()));
}

export function signedRequest(me: Attacker, target: string, body: string | undefined): HttpMessage {
  const method = body === undefined ? "GET" : "POST";
  const fields = signRequest(me, nowNs(), { method, path: target.split("?")[0]! });
  return { method, target, fields, body: body ?? "" };
}
