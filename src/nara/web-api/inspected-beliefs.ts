/**
 * The inspector's answers about projections and online periods (docs/reference/protocol/ui-and-api.md §b,
 * `I/`).
 */

import type { MeshResponse } from "../base/mesh-transport.ts";
import { goFloat, goMap, goString } from "../codec/go-json.ts";
import type { ObservationPayload } from "../events/observation.ts";
import type { SyncEventOf } from "../events/sync-event.ts";
import { provenOnly } from "../ledger/queries.ts";
import { jsonText, textAnswer } from "../mesh/wire/answers.ts";
import { type UptimePeriod, uptimePeriods } from "../projections/uptime-periods.ts";
import { nowS, plainJson, type WebApiParts, type WebRoute } from "./parts.ts";
import { listOf, listOrNull, mapOf, structOf } from "./printed.ts";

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
  const { me, projections } = parts;
  const { online, opinions, uptimes, clout } = projections;
  const atS = nowS(parts);
  const statuses = online
    .names()
    .map((name): [string, string] => [
      name,
      mapOf({ ...onlineState(name, parts), total_uptime: String(uptimes.uptimeOf(name, atS)) }),
    ]);
  const subjects = [...parts.neighbours().map(({ name }) => name), me.name];
  const opinionsByName = subjects.map((name): [string, string] => {
    const count = observationsAbout(name, parts).length;
    const opinion = opinions.opinionOf(name, atS);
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
    clout: goMap(clout.scores(atS), goFloat),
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
      const opinion = parts.projections.opinions.opinionOf(subject, nowS(parts));
      return shown({
        derived_state: mapOf({
          start_time: String(opinion.startTimeS),
          restart_num: String(opinion.restarts),
          last_restart: String(opinion.lastRestartS),
        }),
        source_events: listOf(observations.slice(-maxSources).map(observationShown)),
        consensus_method: goString("trimmed_mean"),
        outliers_removed: String(outliersIn(observations.map(({ payload }) => payload))),
      });
    }
    default:
      return textAnswer(400, `unknown projection type: ${type}`);
  }
}

function onlineState(name: string, { clock, projections }: WebApiParts) {
  const latest = projections.online.latestPresenceOf(name);
  return {
    status: goString(projections.online.statusOf(name, clock.nowNs())),
    last_event_time: String(latest?.tsNs ?? 0n),
    last_event_type: goString(latest?.kind ?? ""),
    observer: goString(latest?.observer ?? ""),
  };
}

function onlineEvents(subject: string, { ledger, projections }: WebApiParts): readonly string[] {
  const type = goString(projections.online.latestPresenceOf(subject)?.kind ?? "");
  return ledger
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

/** 1 if there are more than three reports, and their restart counts differ by more than five. */
function outliersIn(observations: readonly ObservationPayload[]): number {
  if (observations.length <= 3) return 0;
  let [min, max] = [observations[0]?.restart_num ?? 0n, observations[0]?.restart_num ?? 0n];
  for (const { restart_num } of observations) {
    if (restart_num < min) min = restart_num;
    if (restart_num > max) max = restart_num;
  }
  return max - min > 5n ? 1 : 0;
}

function uptimeShown(subject: string, parts: WebApiParts): string {
  const atS = nowS(parts);
  const { ledger, projections } = parts;
  const { periods, baseline } = uptimePeriods(
    subject,
    { ledger: provenOnly(ledger), projections },
    atS,
    ({ id, emitter }) => emitter === subject || ledger.isTrusted(id),
  );
  return mapOf({
    subject: goString(subject),
    periods: listOrNull(periods.slice(-maxPeriods).reverse().map(periodShown)),
    total_uptime: String(parts.projections.uptimes.uptimeOf(subject, atS)),
    baseline_source: goString(baseline),
  });
}

const periodShown = ({ type, startS, endS, durationS }: UptimePeriod): string =>
  structOf({
    type: goString(type),
    start_time: String(startS),
    end_time: String(endS),
    duration: String(durationS),
    ongoing: String(endS === 0n),
  });
