/**
 * Holds the reports that are meant for Go naras, and releases only those that they lack.
 *
 * Each liaison (go-liaison.ts) signs its own report of a change, and cannot know what its
 * predecessors have sent. So it asks a Go nara for the reports about the same naras first.
 */
import { BoundedMap } from "../../base/bounded-map.ts";
import { msOf } from "../../base/nanoseconds.ts";
import { isOwnOnlineReport } from "../../events/observation.ts";
import {
  isSigned,
  oldestFirst,
  type SyncEvent,
  type SyncEventOf,
} from "../../events/sync-event.ts";
import { maxSkewMs } from "../../life/evidence.ts";
import { reportedUptime, reportsAbout } from "../../life/go-accounting.ts";
import type { ServiceContext } from "../../runtime/service.ts";

type Report = SyncEventOf<"observation">;

export interface GoOutbox {
  add(report: Report): void;
  /** Returns whether reports are waiting for `release`. */
  hasPending(): boolean;
  /**
   * Compares the waiting reports with the ledger of the Go nara `peer`, and returns those to send.
   * If the request fails, they keep waiting.
   */
  release(peer: string): Promise<readonly Report[]>;
  isReleased(id: string): boolean;
}

const maxReports = 2000;
/** Each subject has at most a few dozen reports, so one response has room for all of them. */
const maxSubjectsPerRequest = 50;

export function createGoOutbox({ ledger, mesh }: ServiceContext): GoOutbox {
  const pending = new BoundedMap<string, Report>(maxReports);
  const released = new BoundedMap<string, true>(maxReports);

  /** Returns what other Go naras may have, even if the one that was asked does not. */
  const eventsFromGo = (subject: string): readonly SyncEvent[] => [
    ...ledger.targeting("observation", subject).filter((event) => !isSigned(event)),
    ...ledger.targeting("checkpoint", subject),
  ];

  return {
    add: (report) => void pending.set(report.id, report),
    hasPending: () => pending.size > 0,
    isReleased: (id) => released.has(id),
    async release(peer) {
      const waiting = oldestFirst([...pending.values()]);
      const subjects = [...new Set(waiting.map(({ payload }) => payload.subject))].slice(
        0,
        maxSubjectsPerRequest,
      );
      const query = { kinds: ["observation"], subjects, maxEvents: maxReports };
      const response = await mesh.client.fetchEvents(peer, query);
      if (!response.ok) return [];
      const known = [...response.value.events, ...subjects.flatMap(eventsFromGo)];
      const news: Report[] = [];
      for (const report of waiting.filter(({ payload }) => subjects.includes(payload.subject))) {
        pending.delete(report.id);
        if (isRedundant(report, [...known, ...news])) continue;
        released.set(report.id, true);
        news.push(report);
      }
      return news;
    },
  };
}

/**
 * Returns whether a report would tell a Go nara that holds `events` nothing new. In contrast,
 * `findRepeatedReports` (life/go-naras.ts) selects among our reports for one that holds nothing yet.
 */
function isRedundant({ tsNs, payload }: Report, events: readonly SyncEvent[]): boolean {
  // Other Go naras may lack the backfill from which this one counts the uptime.
  const reports = { ...reportsAbout(payload.subject, events), backfillStartS: 0 };
  const known = reports.observations.map((event) => ({
    ...event.payload,
    isOurs: isSigned(event),
  }));
  if (payload.type === "first-seen")
    return known.some(
      (it) => it.start_time > 0n && it.start_time <= payload.start_time + BigInt(maxSkewMs / 1000),
    );
  // Go naras often miscount the restarts of our naras, so only our own reports settle those.
  if (payload.type === "restart")
    return known.some((it) => it.isOurs && it.restart_num >= payload.restart_num);
  // Go naras need its `backfillMark`, even if they know that the nara is online.
  if (isOwnOnlineReport(payload) && !known.some((it) => it.is_backfill)) return false;
  // Witnesses date the same change slightly differently.
  return [msOf(tsNs), msOf(tsNs) + maxSkewMs].some(
    (atMs) => reportedUptime(reports, atMs).isUp === (payload.online_state === "ONLINE"),
  );
}
