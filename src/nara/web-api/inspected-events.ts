/** The inspector's answers about events and checkpoints (docs/reference/protocol/ui-and-api.md §b, `I/`). */

import { nsPerS } from "../base/nanoseconds.ts";
import { goString } from "../codec/go-json.ts";
import {
  actorOf,
  describeEvent,
  encodeSyncEvent,
  isSigned,
  type SyncEvent,
  type SyncEventOf,
  targetOf,
} from "../events/sync-event.ts";
import { withKnownId } from "../events/unsigned-fields.ts";
import { latestCheckpointOf } from "../ledger/queries.ts";
import { jsonText, textAnswer } from "../mesh/wire/answers.ts";
import { queryValue } from "../mesh/wire/target.ts";
import { isVerifiedVoter } from "../trust/checkpoint-proof.ts";
import { plainJson, type WebApiParts, type WebRoute } from "./parts.ts";
import { listOf, mapOf, structOf } from "./printed.ts";

/** §b. */
const defaultLimit = 100n;
const maxLimit = 1000n;

export function inspectedEventRoutes(parts: WebApiParts): readonly WebRoute[] {
  const { ledger } = parts;
  return [
    {
      path: "/api/inspector/events",
      answer({ rawQuery }) {
        const limit = Number(numberIn(rawQuery, "limit", 1n, maxLimit) ?? defaultLimit);
        const offset = Number(numberIn(rawQuery, "offset", 0n, 2n ** 53n) ?? 0n);
        const wanted = filterIn(rawQuery);
        const found = ledger.newest(ledger.count(), wanted);
        const page = found.slice(offset, offset + limit);
        return jsonText(
          mapOf({
            events: listOf(page.map(lineShown)),
            total: String(found.length),
            has_more: String(offset + limit < found.length),
          }),
          plainJson,
        );
      },
    },
    {
      path: "/api/inspector/event/",
      answer({ rest }) {
        if (rest === "") return textAnswer(400, "event ID required");
        const event = ledger.get(rest);
        return event === undefined
          ? textAnswer(404, "event not found")
          : jsonText(detailOf(event, parts), plainJson);
      },
    },
    {
      path: "/api/inspector/checkpoints",
      answer() {
        const latest = new Map<string, SyncEventOf<"checkpoint">>();
        for (const event of [...ledger.ofKind("checkpoint")].reverse()) {
          if (!latest.has(event.payload.subject)) latest.set(event.payload.subject, event);
        }
        const checkpoints = [...latest.values()].map((event) => summaryOf(event, parts));
        return jsonText(mapOf({ checkpoints: listOf(checkpoints) }), plainJson);
      },
    },
    {
      path: "/api/inspector/checkpoint/",
      answer({ rest }) {
        if (rest === "") return textAnswer(400, "subject required");
        const event = latestCheckpointOf(parts.ledger, rest);
        return event === undefined
          ? textAnswer(404, "checkpoint not found")
          : jsonText(checkpointDetail(event, parts), plainJson);
      },
    },
  ];
}

/**
 * Whether the signature was verified when the event arrived. It is not verified again for each
 * request.
 */
const isProven = ({ id }: SyncEvent, { ledger }: WebApiParts): boolean =>
  ledger.trustOf(id)?.proof === "proven";

function lineShown(event: SyncEvent): string {
  const { icon, text, detail } = describeEvent(event);
  return structOf({
    id: goString(event.id),
    timestamp: String(event.tsNs),
    service: goString(event.kind),
    emitter: goString(event.emitter),
    emitter_id: goString(event.emitterId),
    signed: String(isSigned(event)),
    ui_format: mapOf({ icon: goString(icon), text: goString(text), detail: goString(detail) }),
  });
}

function detailOf(event: SyncEvent, parts: WebApiParts): string {
  const { ledger, clock, keyring } = parts;
  const isValid = isSigned(event) && isProven(event, parts);
  const fault = isSigned(event) && !isValid ? goString("public key not found for emitter") : "null";
  return mapOf({
    event: encodeSyncEvent(withKnownId(event, keyring.idOf)),
    verification: mapOf({
      is_signed: String(isSigned(event)),
      signature_valid: String(isValid),
      public_key_known: String(isValid),
      signable_content: goString(""),
      verification_error: fault,
    }),
    metadata: mapOf({
      event_index: String(ledger.events().findIndex(({ id }) => id === event.id)),
      total_events: String(ledger.count()),
      age_seconds: String((clock.nowNs() - event.tsNs) / nsPerS),
    }),
  });
}

function summaryOf(event: SyncEventOf<"checkpoint">, parts: WebApiParts): string {
  const { payload } = event;
  const voters = payload.voter_ids ?? [];
  const known = voters.filter((id) => parts.keyring.keyOfId(id) !== undefined);
  const verified = isProven(event, parts);
  const verifiedCount = verified
    ? voters.filter((id) => isVerifiedVoter(id, payload, parts)).length
    : 0;
  return structOf({
    subject: goString(payload.subject),
    subject_id: goString(payload.subject_id),
    as_of_time: String(payload.as_of_time),
    round: String(payload.round),
    restarts: String(payload.observation.restarts),
    total_uptime: String(payload.observation.total_uptime),
    start_time: String(payload.observation.start_time),
    voter_count: String(voters.length),
    verified_count: String(verifiedCount),
    known_count: String(Math.max(verifiedCount, known.length)),
    verified: String(verified),
    version: String(payload.version),
    ...(payload.previous_checkpoint_id !== "" && {
      previous_checkpoint_id: goString(payload.previous_checkpoint_id),
    }),
  });
}

function checkpointDetail(event: SyncEventOf<"checkpoint">, parts: WebApiParts): string {
  const { subject, subject_id, voter_ids, signatures } = event.payload;
  const voterIds = voter_ids ?? [];
  const verified = isProven(event, parts);
  const isVerified = (id: string): boolean => verified && isVerifiedVoter(id, event.payload, parts);
  const whyNotVerified = (id: string): string =>
    parts.keyring.keyOfId(id) === undefined ? "public key not found" : "vote was not counted";
  const voters = voterIds.map((id, index) =>
    structOf({
      voter_id: goString(id),
      voter_name: goString(id === subject_id ? subject : (parts.keyring.nameOfId(id) ?? "")),
      signature: goString(signatures?.[index] ?? ""),
      verified: String(isVerified(id)),
      verification_error: isVerified(id) ? "null" : goString(whyNotVerified(id)),
    }),
  );
  return mapOf({
    event: encodeSyncEvent(event),
    voters: listOf(voters),
    summary: mapOf({
      total_voters: String(voters.length),
      verified_voters: String(voterIds.filter(isVerified).length),
      is_self_attestation: String(voterIds.includes(subject_id)),
    }),
  });
}

function filterIn(rawQuery: string): (event: SyncEvent) => boolean {
  const service = queryValue(rawQuery, "service");
  const subject = queryValue(rawQuery, "subject");
  const after = numberIn(rawQuery, "after", 1n, 2n ** 63n - 1n);
  const before = numberIn(rawQuery, "before", 1n, 2n ** 63n - 1n);
  return (event) =>
    (service === "" || event.kind === service) &&
    (subject === "" || [event.emitter, actorOf(event), targetOf(event)].includes(subject)) &&
    (after === undefined || event.tsNs >= after) &&
    (before === undefined || event.tsNs <= before);
}

/** Reads an integer like Go. Undefined if it is invalid or outside the limits. */
function numberIn(rawQuery: string, key: string, min: bigint, max: bigint): bigint | undefined {
  const written = queryValue(rawQuery, key);
  if (!/^[+-]?\d{1,40}$/.test(written)) return undefined;
  const value = BigInt(written.replace(/^\+/, ""));
  return value >= min && value <= max ? value : undefined;
}
