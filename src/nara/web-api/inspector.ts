/**
 * The inspector's responses about events, checkpoints, projections and online periods
 * (docs/reference/protocol/ui-and-api.md §b, `I/`).
 */

import { nsPerS } from "../base/nanoseconds.ts";
import type { MeshResponse } from "../base/ports.ts";
import { goFloat, goMap, goString } from "../codec/go-format.ts";
import {
  actorOf,
  describeEvent,
  encodeSyncEvent,
  isSigned,
  type SyncEvent,
  type SyncEventOf,
  targetOf,
  withKnownId,
} from "../events/sync-event.ts";
import { latestCheckpointOf } from "../ledger/queries.ts";
import { reportedPresence, type UptimePeriod, uptimePeriods } from "../life/reports.ts";
import { jsonText, queryValue, textAnswer } from "../mesh/wire/http.ts";
import { isVerifiedVoter } from "../trust/checkpoint-proof.ts";
import {
  listOf,
  listOrNull,
  mapOf,
  nowS,
  plainJson,
  structOf,
  type WebApiParts,
  type WebRoute,
} from "./route.ts";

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

/** Number of events that are listed for the online status (§b). */
const onlineSources = 5;
/** Number of events that are listed for one projection. The reference lists all of them. */
const maxSources = 1000;
/** Number of periods that are shown, the newest first. The reference shows all of them. */
const maxPeriods = 1000;

export function inspectedBeliefRoutes(parts: WebApiParts): readonly WebRoute[] {
  return [
    {
      path: "/api/inspector/projections",
      answer: () => jsonText(allProjections(parts), plainJson),
    },
    {
      path: "/api/inspector/projection/",
      answer({ rest }) {
        const slash = rest.indexOf("/");
        if (slash < 0) {
          const form = "/api/inspector/projection/{type}/{subject}";
          return textAnswer(400, `invalid path format: expected ${form}`);
        }
        return beliefShown(rest.slice(0, slash), rest.slice(slash + 1), parts);
      },
    },
    {
      path: "/api/inspector/uptime/",
      answer: ({ rest }) =>
        rest === ""
          ? textAnswer(400, "subject required")
          : jsonText(uptimeShown(rest, parts), plainJson),
    },
  ];
}

function allProjections(parts: WebApiParts): string {
  const { me, lives, projections } = parts;
  const atS = nowS(parts);
  const statuses = lives
    .names()
    .map((name): [string, string] => [
      name,
      mapOf({ ...onlineState(name, parts), total_uptime: String(lives.lifeOf(name).totalUptimeS) }),
    ]);
  const subjects = [...parts.neighbours().map(({ name }) => name), me.name];
  const opinionsByName = subjects.map((name): [string, string] => {
    const count = observationsAbout(name, parts).length;
    const opinion = lives.lifeOf(name);
    return [
      name,
      mapOf({
        start_time: String(opinion.startTimeS),
        restart_num: String(opinion.restarts),
        last_restart: String(opinion.lastRestartS),
        observation_count: String(count),
        consensus: goString(consensusOf(count)),
      }),
    ];
  });
  return mapOf({
    online_status: goMap(new Map(statuses), (json) => json),
    clout: goMap(projections.clout.scores(atS), goFloat),
    opinions: goMap(new Map(opinionsByName), (json) => json),
  });
}

function beliefShown(type: string, subject: string, parts: WebApiParts): MeshResponse {
  const shown = (fields: Readonly<Record<string, string>>): MeshResponse =>
    jsonText(mapOf({ type: goString(type), subject: goString(subject), ...fields }), plainJson);
  switch (type) {
    case "online_status":
      return shown({
        derived_state: mapOf(onlineState(subject, parts)),
        source_events: listOf(onlineEvents(subject, parts)),
      });
    case "clout":
      return shown({
        derived_state: mapOf({
          clout_score: goFloat(parts.projections.clout.scoreOf(subject, nowS(parts))),
        }),
        source_events: listOf(socialEvents(subject, parts)),
      });
    case "opinion": {
      const observations = observationsAbout(subject, parts);
      const opinion = parts.lives.lifeOf(subject);
      return shown({
        derived_state: mapOf({
          start_time: String(opinion.startTimeS),
          restart_num: String(opinion.restarts),
          last_restart: String(opinion.lastRestartS),
        }),
        source_events: listOf(observations.slice(-maxSources).map(observationShown)),
        // The reference has "trimmed_mean". Our figures follow from a life, and reports are only its witnesses.
        consensus_method: goString("fold"),
        outliers_removed: "0",
      });
    }
    default:
      return textAnswer(400, `unknown projection type: ${type}`);
  }
}

/** The newest event about the presence of the nara. Contacts without an event count for its status too. */
const latestEventOf = (name: string, { lives }: WebApiParts) =>
  reportedPresence(name, lives.believedEventsAbout(name))?.event;

function onlineState(name: string, parts: WebApiParts) {
  const latest = latestEventOf(name, parts);
  return {
    status: goString(parts.lives.lifeOf(name).online),
    last_event_time: String(latest?.tsNs ?? 0n),
    last_event_type: goString(latest?.kind ?? ""),
    observer: goString(latest === undefined ? "" : actorOf(latest)),
  };
}

function onlineEvents(subject: string, parts: WebApiParts): readonly string[] {
  const type = goString(latestEventOf(subject, parts)?.kind ?? "");
  return parts.ledger
    .targeting("observation", subject)
    .slice(-onlineSources)
    .reverse()
    .map((event) =>
      mapOf({
        id: goString(event.id),
        timestamp: String(event.tsNs),
        service: goString(event.kind),
        emitter: goString(event.emitter),
        last_event_type: type,
      }),
    );
}

const socialEvents = (subject: string, { ledger }: WebApiParts): readonly string[] =>
  ledger
    .about(subject)
    .flatMap((event) => (event.kind === "social" ? [event] : []))
    .slice(-maxSources)
    .map(({ id, tsNs, payload }) =>
      mapOf({
        id: goString(id),
        timestamp: String(tsNs),
        type: goString(payload.type),
        actor: goString(payload.actor),
        target: goString(payload.target),
        reason: goString(payload.reason),
      }),
    );

/** The restarts and first sightings of a nara that observers have reported. */
const observationsAbout = (
  subject: string,
  { ledger }: WebApiParts,
): readonly SyncEventOf<"observation">[] =>
  ledger
    .targeting("observation", subject)
    .filter(({ payload }) => payload.type === "restart" || payload.type === "first-seen");

const observationShown = ({ payload }: SyncEventOf<"observation">): string =>
  mapOf({
    id: goString(""),
    observer: goString(payload.observer),
    type: goString(payload.type),
    start_time: String(payload.start_time),
    restart_num: String(payload.restart_num),
    last_restart: String(payload.last_restart),
    observer_uptime: String(payload.observer_uptime),
  });

/** §b. */
function consensusOf(count: number): string {
  if (count > 5) return "strong";
  if (count > 2) return "moderate";
  return count > 0 ? "weak" : "none";
}

/** The uptime that the remembered periods do not explain is shown as one historical period before them. */
function uptimeShown(subject: string, parts: WebApiParts): string {
  const { startTimeS, totalUptimeS } = parts.lives.lifeOf(subject);
  const events = parts.lives.believedEventsAbout(subject);
  const periods = uptimePeriods(subject, events).slice(-maxPeriods);
  const durationOf = ({ startS, endS = nowS(parts) }: UptimePeriod): number => endS - startS;
  const restS = periods.reduce((s, one) => s - (one.isOnline ? durationOf(one) : 0), totalUptimeS);
  const shown = periods.map((one) =>
    periodShown(one.isOnline ? "online" : "offline", one.startS, one.endS ?? 0, durationOf(one)),
  );
  const hasHistory = restS > periods.length;
  if (hasHistory)
    shown.unshift(periodShown("historical", startTimeS, periods[0]?.startS ?? nowS(parts), restS));
  return mapOf({
    subject: goString(subject),
    periods: listOrNull(shown.reverse()),
    total_uptime: String(totalUptimeS),
    baseline_source: goString(hasHistory ? "summary" : ""),
  });
}

const periodShown = (type: string, startS: number, endS: number, durationS: number): string =>
  structOf({
    type: goString(type),
    start_time: String(startS),
    end_time: String(endS),
    duration: String(durationS),
    ongoing: String(endS === 0),
  });
