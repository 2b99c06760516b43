/*
 * Checks that the Go reference would accept a message. It uses only `JSON.parse`, so that it can
 * cross-check the project's code. See the "Traps" in docs/reference/protocol/presence-and-life.md
 * §1 and docs/reference/protocol/identity.md.
 */
import { maxFrameBytes } from "../../src/nara/base/limits.ts";

export interface SentMessage {
  readonly from: string;
  readonly topic: string;
  readonly payload: Uint8Array;
}

type JsonFields = { readonly [key: string]: unknown };

/**
 * Returns every reason why the reference would reject a message. The list is empty for a valid
 * message.
 */
export function validateSentMessage({ from, topic, payload }: SentMessage): readonly string[] {
  const text = new TextDecoder("utf-8", { fatal: true }).decode(payload);
  const message: JsonFields = JSON.parse(text);
  const errors = kindErrors(topic, message, from);
  if (payload.length > maxFrameBytes)
    errors.push(`${payload.length} bytes are more than the maximum`);
  // The reference decodes fractional numbers only into fields of the type float64.
  for (const [, key, number] of text.matchAll(/"([^"\\]*)":(-?\d[\d.eE+-]*)/g)) {
    if (!/^-?\d+$/.test(number ?? "") && !floats.has(key ?? "")) {
      errors.push(`${key} is ${number}, not an integer`);
    }
    if (!Number.isFinite(Number(number))) errors.push(`${key} is not finite`);
  }
  return errors;
}

const floats = new Set([
  "LoadAvg",
  "ProcCPUPercent",
  "x",
  "y",
  "height",
  "error",
  "last_ping_rtt",
  "avg_ping_rtt",
  "rtt",
]);

const eventServices: ReadonlyMap<string, readonly [svc: string, payload: string]> = new Map([
  ["nara/plaza/hey_there", ["hey-there", "hey_there"]],
  ["nara/plaza/chau", ["chau", "chau"]],
  ["nara/plaza/social", ["social", "social"]],
  ["nara/plaza/heartbeat", ["social", "social"]],
]);

function kindErrors(topic: string, message: JsonFields, from: string): string[] {
  const errors: string[] = [];
  const mustBe = (condition: boolean, what: string): void => {
    if (!condition) errors.push(what);
  };
  const service = eventServices.get(topic);
  if (service !== undefined) {
    const [svc, payloadKey] = service;
    mustBe(/^[0-9a-f]{32}$/.test(String(message.id)), `id ${message.id}`);
    mustBe(message.svc === svc, `svc ${message.svc} on ${topic}`);
    mustBe(isObject(message[payloadKey]), `no ${payloadKey}`);
    // The first heartbeat after a silence has no author, so that Go naras count no restart for it.
    const { actor, reason } = isObject(message.social) ? message.social : {};
    if (reason === "still-here" && actor === from && message.emitter === undefined) return errors;
    mustBe(message.emitter === from, `emitter ${message.emitter}`);
    mustBe(isSignature(message.sig), "unsigned");
  } else if (topic === "nara/plaza/howdy") {
    const { Neighbors: neighbours, Me: me, You: you, Seq: seq } = message;
    mustBe(message.From === from && typeof message.To === "string", "From or To");
    mustBe(Number.isInteger(seq) && Number(seq) >= 1 && Number(seq) <= 10, `Seq ${seq}`);
    mustBe(isObject(you) && isObject(me), "You or Me is missing");
    mustBe(
      neighbours === null || (Array.isArray(neighbours) && neighbours.length <= 10),
      "Neighbors",
    );
    mustBe(isObject((me as JsonFields)?.Observations), "Observations is no object");
    mustBe(isSignature(message.Signature), "unsigned");
    errors.push(...statusErrors(me));
  } else if (topic === `nara/newspaper/${from}`) {
    mustBe(message.From === from, `From ${message.From}`);
    mustBe(isSignature(message.Signature), "unsigned");
    mustBe((message.Status as JsonFields)?.Observations === null, "Observations in a newspaper");
    errors.push(...statusErrors(message.Status));
  } else if (/^nara\/ledger\/[^/]+\/(request|response)$/.test(topic)) {
    checkLedgerMessage(topic, message, from, mustBe);
  } else if (/^nara\/checkpoint\/(propose|vote|final)$/.test(topic)) {
    checkCheckpointMessage(topic, message, from, mustBe);
  } else if (topic === "nara/plaza/stash_refresh") {
    const { id, kind, version, timestamp, payload, signature } = message;
    mustBe(kind === "stash-refresh" && version === 1, `${kind}, version ${version}`);
    mustBe(String(id).length === 16 && message.from === from, `id ${id}`);
    mustBe(/^\d{4}-[\dT:-]+(\.\d*[1-9])?Z$/.test(String(timestamp)), `timestamp ${timestamp}`);
    mustBe(isObject(payload) && payload.owner_id === message.from_id, "owner_id");
    mustBe(isSignature(signature), "unsigned");
  } else if (topic === `nara/peer/${from}`) {
    // The reference does not subscribe to this topic.
    mustBe(Number.isInteger(message.echo), "no echo");
  } else {
    errors.push(`unknown topic ${topic}`);
  }
  return errors;
}

type MustBe = (condition: boolean, what: string) => void;

function checkLedgerMessage(
  topic: string,
  message: JsonFields,
  from: string,
  mustBe: MustBe,
): void {
  if (topic.endsWith("request")) {
    const { From, Subjects } = message;
    mustBe(From === from, `From ${From}`);
    mustBe(Array.isArray(Subjects) && Subjects.length > 0, "Subjects");
    mustBe(
      [Subjects].flat().every((name) => typeof name === "string" && name !== ""),
      "a subject",
    );
  } else {
    const { From, Events } = message;
    mustBe(From === from, `From ${From}`);
    mustBe(Events === null || (Array.isArray(Events) && Events.length > 0), "Events");
    mustBe([Events ?? []].flat().every(isLegacyEvent), "an event");
  }
}

function checkCheckpointMessage(
  topic: string,
  message: JsonFields,
  from: string,
  mustBe: MustBe,
): void {
  if (topic !== "nara/checkpoint/final") {
    mustBe(message.attester === from && message.version === 2, "attester or version");
    mustBe(message.round === 1 || message.round === 2, `round ${message.round}`);
    mustBe(isObject(message.observation), "no observation");
    mustBe(isSignature(message.signature), "unsigned");
    if (topic.endsWith("propose")) mustBe(message.subject === from, "proposed for another");
    else mustBe(message.proposal_ts === message.as_of_time, "proposal_ts");
  } else {
    const { id, svc, checkpoint, emitter, sig } = message;
    mustBe(/^[0-9a-f]{32}$/.test(String(id)) && svc === "checkpoint", `id ${id}`);
    mustBe(emitter === undefined && sig === undefined, "signed as a whole");
    const { subject, voter_ids, signatures } = isObject(checkpoint) ? checkpoint : {};
    mustBe(subject === from, `about ${subject}`);
    const count = [voter_ids ?? []].flat().length;
    mustBe(count >= 5 && count <= 10, `${count} voters`);
    mustBe(count === [signatures ?? []].flat().filter(isSignature).length, "signatures");
  }
}

function statusErrors(status: unknown): string[] {
  if (!isObject(status)) return ["no Status"];
  const { Buzz, Chattiness, ID, PublicKey, Version, Personality, Aura } = status;
  const errors: string[] = [];
  if (!(Number(Buzz) >= 0 && Number(Buzz) <= 182)) errors.push(`Buzz ${Buzz}`);
  if (!(Number(Chattiness) >= 0 && Number(Chattiness) <= 100)) errors.push(`Chattiness`);
  if (typeof ID !== "string" || ID.length < 8) errors.push(`ID ${ID}`);
  if (Buffer.from(String(PublicKey), "base64").length !== 32) errors.push("PublicKey");
  if (Version !== "0.2.0") errors.push(`Version ${Version}`);
  const shares = Object.values(isObject(Personality) ? Personality : { none: -1 });
  if (!shares.every((share) => Number(share) >= 0 && Number(share) < 100))
    errors.push("Personality");
  const colours = Object.values(isObject(Aura) ? Aura : { none: "" });
  if (!colours.every((colour) => /^#[0-9A-F]{6}$/.test(String(colour)))) errors.push("Aura");
  return errors;
}

/** Checks the event format of docs/reference/protocol/events-and-ledger.md §6, "Legacy MQTT". */
const isLegacyEvent = (event: unknown): boolean =>
  isObject(event) &&
  /^[0-9a-f]{32}$/.test(String(event.ID)) &&
  Number.isInteger(event.Timestamp) &&
  [event.Type, event.Actor, event.Target].every((text) => typeof text === "string" && text !== "");

const isObject = (value: unknown): value is JsonFields =>
  typeof value === "object" && value !== null && !Array.isArray(value);

const isSignature = (value: unknown): boolean =>
  typeof value === "string" && Buffer.from(value, "base64").length === 64;
