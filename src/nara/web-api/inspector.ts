/**
 * The web API's `/api/inspector/*` routes, which expose events, checkpoints, projections and online
 * periods. The responses follow the Go reference implementation
 * (docs/reference/protocol/ui-and-api.md §b, `I/`).
 */

import { nsPerS } from "../base/nanoseconds.ts";
import type { MeshResponse } from "../base/ports.ts";
import {
  actorOf,
  encodeSyncEvent,
  isSigned,
  type SyncEvent,
  type SyncEventOf,
  targetOf,
  withKnownId,
} from "../events/sync-event.ts";
import { latestCheckpointOf, provenOnly } from "../ledger/queries.ts";
import { reportedPresence } from "../life/go-accounting.ts";
import { type UptimePeriod, uptimeBeforeS, uptimePeriods } from "../life/incomplete-history.ts";
import { queryValue, rawJsonResponse, textResponse } from "../mesh/wire/http.ts";
import { isCountedVoter } from "../trust/checkpoint-proof.ts";
import { describeEvent } from "./event-description.ts";
import {
  goJson,
  type Json,
  listOrNull,
  nowS,
  RawJson,
  structOf,
  type WebApiDeps,
  type WebRoute,
} from "./route.ts";

/** The default and maximum page size of the event list (§b). */
const defaultLimit = 100n;
const maxLimit = 1000n;
/** The number of events that are listed as the sources of a nara's online status (§b). */
const onlineSources = 5;
/**
 * The maximum number of source events per projection. The Go reference implementation has no limit.
 */
const maxSources = 1000;
/** The maximum number of uptime periods. The Go reference implementation has no limit. */
const maxPeriods = 1000;

export function inspectorRoutes(deps: WebApiDeps): readonly WebRoute[] {
  const { ledger } = deps;
  return [
    route("events", ({ rawQuery }) => inspectorResponse(eventPage(rawQuery, deps))),
    route("event/", ({ rest }) => {
      if (rest === "") return textResponse(400, "event ID required");
      const event = ledger.get(rest);
      if (event === undefined) return textResponse(404, "event not found");
      return inspectorResponse(detailOf(event, deps));
    }),
    route("checkpoints", () => {
      const latest = new Map<string, SyncEventOf<"checkpoint">>();
      for (const event of provenOnly(ledger).ofKind("checkpoint").toReversed()) {
        if (!latest.has(event.payload.subject)) latest.set(event.payload.subject, event);
      }
      const checkpoints = [...latest.values()].map((event) => summaryOf(event, deps));
      return inspectorResponse({ checkpoints });
    }),
    route("checkpoint/", ({ rest }) => {
      if (rest === "") return textResponse(400, "subject required");
      const event = latestCheckpointOf(provenOnly(ledger), rest);
      if (event === undefined) return textResponse(404, "checkpoint not found");
      return inspectorResponse(checkpointDetail(event, deps));
    }),
    route("projections", () => inspectorResponse(allProjections(deps))),
    route("projection/", ({ rest }) => {
      const slash = rest.indexOf("/");
      if (slash >= 0) return projectionResponse(rest.slice(0, slash), rest.slice(slash + 1), deps);
      const form = "/api/inspector/projection/{type}/{subject}";
      return textResponse(400, `invalid path format: expected ${form}`);
    }),
    route("uptime/", ({ rest }) =>
      rest === ""
        ? textResponse(400, "subject required")
        : inspectorResponse(uptimeJson(rest, deps)),
    ),
  ];
}

const route = (path: string, handle: WebRoute["handle"]): WebRoute => ({
  path: `/api/inspector/${path}`,
  handle,
});

/**
 * Builds a JSON response. As in the Go reference implementation, only the inspector's content type
 * has no charset.
 */
const inspectorResponse = (value: Json): MeshResponse =>
  rawJsonResponse(goJson(value), { contentType: "application/json" });

function eventPage(rawQuery: string, { ledger }: WebApiDeps): Json {
  const limit = Number(parseIntParam(rawQuery, "limit", 1n, maxLimit) ?? defaultLimit);
  const offset = Number(parseIntParam(rawQuery, "offset", 0n, 2n ** 53n) ?? 0n);
  const found = ledger.newest(ledger.count(), parseEventFilter(rawQuery));
  return {
    events: found.slice(offset, offset + limit).map(eventSummaryJson),
    total: found.length,
    has_more: offset + limit < found.length,
  };
}

/**
 * Returns whether the event's signature was verified on arrival. Requests do not verify it again.
 */
const isProven = ({ id }: SyncEvent, { ledger }: WebApiDeps): boolean =>
  ledger.trustOf(id)?.proof === "proven";

function eventSummaryJson(event: SyncEvent): Json {
  const { icon, text, detail } = describeEvent(event);
  return structOf({
    id: event.id,
    timestamp: event.tsNs,
    service: event.kind,
    emitter: event.emitter,
    emitter_id: event.emitterId,
    signed: isSigned(event),
    ui_format: { icon, text, detail },
  });
}

function detailOf(event: SyncEvent, deps: WebApiDeps): Json {
  const { ledger, clock, keyring } = deps;
  const isValid = isSigned(event) && isProven(event, deps);
  const verificationError = isSigned(event) && !isValid ? "public key not found for emitter" : null;
  return {
    event: new RawJson(encodeSyncEvent(withKnownId(event, keyring.idOf))),
    verification: {
      is_signed: isSigned(event),
      signature_valid: isValid,
      public_key_known: isValid,
      signable_content: "",
      verification_error: verificationError,
    },
    metadata: {
      event_index: ledger.events().findIndex(({ id }) => id === event.id),
      total_events: ledger.count(),
      age_seconds: (clock.nowNs() - event.tsNs) / nsPerS,
    },
  };
}

function summaryOf(event: SyncEventOf<"checkpoint">, deps: WebApiDeps): Json {
  const { payload } = event;
  const voters = payload.voter_ids ?? [];
  const known = voters.filter((id) => deps.keyring.keyOfId(id) !== undefined);
  const verified = isProven(event, deps);
  const verifiedCount = verified
    ? voters.filter((id) => isCountedVoter(id, payload, deps)).length
    : 0;
  return structOf({
    subject: payload.subject,
    subject_id: payload.subject_id,
    as_of_time: payload.as_of_time,
    round: payload.round,
    restarts: payload.observation.restarts,
    total_uptime: payload.observation.total_uptime,
    start_time: payload.observation.start_time,
    voter_count: voters.length,
    verified_count: verifiedCount,
    known_count: Math.max(verifiedCount, known.length),
    verified,
    version: payload.version,
    previous_checkpoint_id: payload.previous_checkpoint_id || undefined,
  });
}

function checkpointDetail(event: SyncEventOf<"checkpoint">, deps: WebApiDeps): Json {
  const { subject, subject_id, voter_ids, signatures } = event.payload;
  const voterIds = voter_ids ?? [];
  const verified = isProven(event, deps);
  const isVerified = (id: string): boolean => verified && isCountedVoter(id, event.payload, deps);
  const verificationErrorOf = (id: string): string =>
    deps.keyring.keyOfId(id) === undefined ? "public key not found" : "vote was not counted";
  const voters = voterIds.map((id, index) =>
    structOf({
      voter_id: id,
      voter_name: id === subject_id ? subject : (deps.keyring.nameOfId(id) ?? ""),
      signature: signatures?.[index] ?? "",
      verified: isVerified(id),
      verification_error: isVerified(id) ? null : verificationErrorOf(id),
    }),
  );
  return {
    event: new RawJson(encodeSyncEvent(event)),
    voters,
    summary: {
      total_voters: voters.length,
      verified_voters: voterIds.filter(isVerified).length,
      is_self_attestation: voterIds.includes(subject_id),
    },
  };
}

function parseEventFilter(rawQuery: string): (event: SyncEvent) => boolean {
  const service = queryValue(rawQuery, "service");
  const subject = queryValue(rawQuery, "subject");
  const after = parseIntParam(rawQuery, "after", 1n, 2n ** 63n - 1n);
  const before = parseIntParam(rawQuery, "before", 1n, 2n ** 63n - 1n);
  return (event) =>
    (service === "" || event.kind === service) &&
    (subject === "" || [event.emitter, actorOf(event), targetOf(event)].includes(subject)) &&
    (after === undefined || event.tsNs >= after) &&
    (before === undefined || event.tsNs <= before);
}

/**
 * Parses an integer query parameter as Go does. Returns undefined if it is invalid or out of range.
 */
function parseIntParam(
  rawQuery: string,
  key: string,
  min: bigint,
  max: bigint,
): bigint | undefined {
  const written = queryValue(rawQuery, key);
  if (!/^[+-]?\d{1,40}$/.test(written)) return undefined;
  const value = BigInt(written.replace(/^\+/, ""));
  return value >= min && value <= max ? value : undefined;
}

function allProjections(deps: WebApiDeps): Json {
  const { me, lives, projections } = deps;
  const byName = (names: readonly string[], show: (name: string) => Json) =>
    new Map(names.map((name) => [name, show(name)]));
  return {
    online_status: byName(lives.names(), (name) => ({
      ...onlineState(name, deps),
      total_uptime: lives.lifeOf(name).totalUptimeS,
    })),
    clout: projections.clout.scores(nowS(deps)),
    opinions: byName([...deps.neighbours().map(({ name }) => name), me.name], (name) => {
      const count = observationsAbout(name, deps).length;
      return { ...opinionOf(name, deps), observation_count: count, consensus: consensusOf(count) };
    }),
  };
}

function opinionOf(name: string, { lives }: WebApiDeps) {
  const { startTimeS, restarts, lastRestartS } = lives.lifeOf(name);
  return { start_time: startTimeS, restart_num: restarts, last_restart: lastRestartS };
}

function projectionResponse(type: string, subject: string, deps: WebApiDeps): MeshResponse {
  const respond = (fields: Readonly<Record<string, Json>>): MeshResponse =>
    inspectorResponse({ type, subject, ...fields });
  switch (type) {
    case "online_status":
      return respond({
        derived_state: onlineState(subject, deps),
        source_events: onlineEvents(subject, deps),
      });
    case "clout":
      return respond({
        derived_state: { clout_score: deps.projections.clout.scoreOf(subject, nowS(deps)) },
        source_events: socialEvents(subject, deps),
      });
    case "opinion":
      return respond({
        derived_state: opinionOf(subject, deps),
        source_events: observationsAbout(subject, deps).slice(-maxSources).map(observationJson),
        // The Go reference implementation reports "trimmed_mean". This implementation folds over
        // the subject's events instead of averaging observations.
        consensus_method: "fold",
        outliers_removed: 0,
      });
    default:
      return textResponse(400, `unknown projection type: ${type}`);
  }
}

/**
 * Returns the newest event about a nara's presence. The online status can be newer than this event,
 * because direct contact with the nara updates the status without creating an event.
 */
const latestEventOf = (name: string, { lives }: WebApiDeps) =>
  reportedPresence(name, lives.trustedEventsAbout(name))?.event;

function onlineState(name: string, deps: WebApiDeps) {
  const latest = latestEventOf(name, deps);
  return {
    status: deps.lives.lifeOf(name).online ?? "",
    last_event_time: latest?.tsNs ?? 0n,
    last_event_type: latest?.kind ?? "",
    observer: latest === undefined ? "" : actorOf(latest),
  };
}

function onlineEvents(subject: string, deps: WebApiDeps): readonly Json[] {
  const type = latestEventOf(subject, deps)?.kind ?? "";
  return deps.ledger
    .targeting("observation", subject)
    .slice(-onlineSources)
    .reverse()
    .map((event) => ({
      id: event.id,
      timestamp: event.tsNs,
      service: event.kind,
      emitter: event.emitter,
      last_event_type: type,
    }));
}

const socialEvents = (subject: string, { ledger }: WebApiDeps): readonly Json[] =>
  ledger
    .about(subject)
    .filter((event) => event.kind === "social")
    .slice(-maxSources)
    .map(({ id, tsNs, payload }) => ({
      id,
      timestamp: tsNs,
      type: payload.type,
      actor: payload.actor,
      target: payload.target,
      reason: payload.reason,
    }));

/** Returns the `restart` and `first-seen` observations about a nara. */
const observationsAbout = (
  subject: string,
  { ledger }: WebApiDeps,
): readonly SyncEventOf<"observation">[] =>
  ledger
    .targeting("observation", subject)
    .filter(({ payload }) => payload.type === "restart" || payload.type === "first-seen");

const observationJson = ({ payload }: SyncEventOf<"observation">): Json => ({
  id: "",
  observer: payload.observer,
  type: payload.type,
  start_time: payload.start_time,
  restart_num: payload.restart_num,
  last_restart: payload.last_restart,
  observer_uptime: payload.observer_uptime,
});

/** Rates the consensus by the number of observations (§b). */
function consensusOf(count: number): string {
  if (count > 5) return "strong";
  if (count > 2) return "moderate";
  return count > 0 ? "weak" : "none";
}

/**
 * Lists a nara's uptime periods. Uptime that the events in the ledger do not account for becomes
 * one initial "historical" period.
 */
function uptimeJson(subject: string, deps: WebApiDeps): Json {
  const { startTimeS, totalUptimeS } = deps.lives.lifeOf(subject);
  const events = deps.lives.trustedEventsAbout(subject);
  const periods = uptimePeriods(subject, events).slice(-maxPeriods);
  const durationOf = ({ startS, endS = nowS(deps) }: UptimePeriod): number => endS - startS;
  const restS = uptimeBeforeS(periods, totalUptimeS, nowS(deps));
  const shown = periods.map((period) =>
    periodJson(
      period.isOnline ? "online" : "offline",
      period.startS,
      period.endS ?? 0,
      durationOf(period),
    ),
  );
  const hasHistory = restS > periods.length;
  if (hasHistory)
    shown.unshift(periodJson("historical", startTimeS, periods[0]?.startS ?? nowS(deps), restS));
  return {
    subject,
    periods: listOrNull(shown.reverse()),
    total_uptime: totalUptimeS,
    baseline_source: hasHistory ? "summary" : "",
  };
}

const periodJson = (type: string, startS: number, endS: number, durationS: number): Json =>
  structOf({
    type,
    start_time: startS,
    end_time: endS,
    duration: durationS,
    ongoing: endS === 0,
  });
