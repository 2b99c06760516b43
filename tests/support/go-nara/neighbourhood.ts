/**
 * Models how a Go nara (the reference implementation) tracks its neighbours' online states and
 * restarts, and reports them (docs/reference/protocol/presence-and-life.md §5, §6).
 */

import type { OnlineState } from "../../../src/nara/base/appearance.ts";
import { nsOfS } from "../../../src/nara/base/nanoseconds.ts";
import type { ObservationPayload } from "../../../src/nara/events/observation.ts";
import {
  actorOf,
  newSyncEvent,
  type SyncEvent,
  targetOf,
} from "../../../src/nara/events/sync-event.ts";
import { missingAfterS } from "./ledger.ts";
import type { GoProcess } from "./process.ts";

export type GoNeighbourhood = ReturnType<typeof createGoNeighbourhood>;
export type GoNeighbour = ReturnType<typeof newNeighbour>;

const newNeighbour = (name: string) => ({
  name,
  publicKey: "",
  meshIp: "",
  id: "",
  transportMode: "",
  /**
   * Whether the id is in the index that sending a zine requires. Only a howdy or the first
   * newspaper adds it.
   */
  isIndexed: false,
  online: undefined as OnlineState | undefined,
  startTimeS: 0,
  restarts: 0,
  lastRestartS: 0,
  lastSeenS: 0,
  lastPingTimeS: 0,
  /** For assertions: the successful pings to this neighbour, other than verifications. */
  regularPings: 0,
  verification: { atS: 0, isOnline: false },
});

export function createGoNeighbourhood(go: GoProcess, isBooting: () => boolean) {
  const { me, ledger, nowS } = go;
  const neighbours = new Map<string, GoNeighbour>();
  const all = () => [...neighbours.values()];
  const online = () => all().filter((neighbour) => neighbour.online === "ONLINE");

  const meet = (name: string): GoNeighbour => {
    const neighbour = neighbours.get(name) ?? newNeighbour(name);
    if (name !== me.name && name !== "") neighbours.set(name, neighbour);
    return neighbour;
  };

  const report = (subject: string, fields: Partial<ObservationPayload>): void => {
    const payload = { observer: me.name, subject, importance: 3n, ...fields };
    ledger.addUnlessKnown(newSyncEvent("observation", go.nowNs(), payload));
  };

  const reportRestart = (neighbour: GoNeighbour, is_backfill: boolean, atS: number): void =>
    report(neighbour.name, {
      type: "restart",
      is_backfill,
      start_time: BigInt(neighbour.startTimeS),
      restart_num: BigInt(neighbour.restarts),
      last_restart: BigInt(atS),
    });

  const hasAnotherReported = (name: string, matches: (fact: ObservationPayload) => boolean) =>
    ledger
      .observationsAbout(name)
      .filter(({ tsNs }) => tsNs > go.nowNs() - 15_000_000_000n)
      .some(({ payload }) => payload.observer !== me.name && matches(payload));

  /**
   * Marks a nara as online. If it was absent, this counts as a restart, whatever kind of message
   * caused the call.
   */
  const markOnline = (name: string, atS = nowS()): void => {
    const isRecent = nowS() - atS < missingAfterS;
    if (name === me.name || !(neighbours.has(name) || isRecent || isBooting())) return;
    const neighbour = meet(name);
    if (neighbour.online === undefined && !isBooting())
      report(name, { type: "first-seen", start_time: BigInt(atS) });
    if (neighbour.startTimeS === 0) {
      const opinion = ledger.opinionOf(name);
      neighbour.startTimeS = opinion.startTimeS;
      neighbour.restarts ||= opinion.restarts;
      neighbour.lastRestartS ||= opinion.lastRestartS;
    }
    if (neighbour.online === "OFFLINE" || neighbour.online === "MISSING") {
      neighbour.restarts += 1;
      neighbour.lastRestartS = atS;
      const snapshot = { ...neighbour };
      if (!isBooting())
        go.after(go.below(5000), () => {
          if (!hasAnotherReported(name, ({ type }) => type === "restart"))
            reportRestart(snapshot, false, nowS());
        });
    }
    if (isRecent) neighbour.online = "ONLINE";
    neighbour.lastSeenS = atS;
  };

  /**
   * Pings a neighbour. The reference appends its port to every address, so the ping fails if the
   * address already has a port.
   */
  const ping = async (neighbour: GoNeighbour): Promise<boolean> => {
    const sentNs = go.nowNs();
    if ((await go.request(`http://${neighbour.meshIp}:7433`, "/ping")) === undefined) return false;
    neighbour.lastPingTimeS = nowS();
    const rtt = Number((go.nowNs() - sentNs) / 1_000_000n);
    const payload = { observer: me.name, target: neighbour.name, rtt };
    ledger.add(go.signEvent(newSyncEvent("ping", go.nowNs(), payload)));
    return true;
  };

  /** Verifies by ping that a neighbour is online. The result is cached for a minute. */
  const verifyOnline = async (neighbour: GoNeighbour): Promise<boolean> => {
    const { verification } = neighbour;
    if (nowS() - verification.atS < 60) return verification.isOnline;
    verification.atS = nowS();
    verification.isOnline = await ping(neighbour);
    if (verification.isOnline) [neighbour.online, neighbour.lastSeenS] = ["ONLINE", nowS()];
    return verification.isOnline;
  };

  const reportMissing = async (neighbour: GoNeighbour): Promise<void> => {
    await go.sleep(go.below(10_000));
    if (hasAnotherReported(neighbour.name, (fact) => fact.online_state === "MISSING")) return;
    if (await verifyOnline(neighbour)) return;
    report(neighbour.name, { type: "status-change", online_state: "MISSING", importance: 2n });
  };

  const discoverNames = (events: readonly SyncEvent[]): void => {
    const sinceNs = isBooting() ? 0n : nsOfS(BigInt(nowS() - missingAfterS + 1));
    for (const event of events) {
      if (event.kind === "hey-there") {
        const neighbour = meet(event.payload.From);
        neighbour.publicKey ||= event.payload.PublicKey;
        // Even an outdated hey_there refills an address that a newspaper has cleared.
        neighbour.meshIp ||= event.payload.MeshIP;
      } else if (event.tsNs >= sinceNs) {
        [event.emitter, actorOf(event), targetOf(event)].forEach(meet);
      }
    }
  };

  const applyChausAndEmitters = (events: readonly SyncEvent[]): void => {
    const chaus = events.filter(({ kind }) => kind === "chau");
    for (const { emitter, tsNs } of chaus) {
      const hasReturned = ledger
        .events()
        .some(
          (event) => event.kind === "hey-there" && event.emitter === emitter && event.tsNs > tsNs,
        );
      if (!hasReturned && meet(emitter).online === "ONLINE") meet(emitter).online = "OFFLINE";
    }
    const skipped = new Set(["", ...chaus.map(({ emitter }) => emitter)]);
    for (const { emitter, tsNs } of events) {
      if (!skipped.has(emitter) && neighbours.get(emitter)?.online !== "ONLINE")
        markOnline(emitter, Number(tsNs / 1_000_000_000n));
      skipped.add(emitter);
    }
  };

  return {
    get: (name: string) => neighbours.get(name),
    all,
    online,
    meet,
    markOnline,
    /**
     * Merges a zine or a sync response. The authors of its events are marked as online before the
     * events are stored.
     */
    merge(events: readonly SyncEvent[]): void {
      discoverNames(events);
      if (!isBooting()) applyChausAndEmitters(events);
      events.forEach(ledger.add);
    },
    /**
     * Copies the projected online states into the neighbour records, which never counts a restart.
     * Runs every second.
     */
    async maintain(): Promise<void> {
      const nowNs = go.nowNs();
      for (const neighbour of isBooting() ? [] : all()) {
        const status = ledger.statusOf(neighbour.name, nowNs, neighbour.transportMode);
        const isGoingMissing = neighbour.online === "ONLINE" && status === "MISSING";
        if (status === "" || (isGoingMissing && (await verifyOnline(neighbour)))) continue;
        neighbour.online = status as OnlineState;
        if (isGoingMissing) void reportMissing(neighbour);
      }
    },
    /**
     * Pings one neighbour: one that has never responded, or else the one whose response is oldest.
     * A failed ping changes nothing, so an address that cannot be pinged attracts all of these
     * pings, until another neighbour's response is so old that it outranks a newcomer.
     */
    async pingForCoordinates(): Promise<void> {
      const [target] = online()
        .filter(({ meshIp }) => meshIp !== "")
        .map((neighbour) => {
          const { lastPingTimeS } = neighbour;
          const priority = lastPingTimeS === 0 ? 1000 : nowS() - lastPingTimeS + 200;
          return { neighbour, priority: priority + 10 * go.random.fraction() };
        })
        .sort((a, b) => b.priority - a.priority);
      if (target !== undefined && (await ping(target.neighbour)))
        target.neighbour.regularPings += 1;
    },
    adoptOpinions(): void {
      for (const neighbour of all()) {
        const opinion = ledger.opinionOf(neighbour.name);
        for (const field of ["startTimeS", "restarts", "lastRestartS"] as const)
          neighbour[field] = opinion[field] || neighbour[field];
      }
    },
    backfill(): void {
      for (const neighbour of all())
        if (neighbour.startTimeS > 0 && ledger.backfillOf(neighbour.name) === undefined)
          reportRestart(neighbour, true, neighbour.lastRestartS);
    },
  };
}
