/**
 * News of naras that left or came back may arrive late: in a zine, or with the events that a nara
 * fetches after its start or a sleep. So the latest event in the ledger decides whether a neighbour is here.
 */
import { secondsOf } from "../../base/nanoseconds.ts";
import { type LifeRecord, onlineWithoutRestart } from "../../neighbours/life-record.ts";
import type { LatestPresence } from "../../projections/online-status.ts";
import { changeNeighbour, latestEventNs, type PresenceState } from "./state.ts";

/**
 * Marks all neighbours as offline that have said chau and nothing since. Newspapers have no date. So
 * after its start or a sleep, this nara may have believed one from before the chau.
 *
 * @param listensSinceS see `Listening.sinceS`
 */
export function adoptLateChaus(state: PresenceState, listensSinceS: number): void {
  // Others may only report that somebody has left. Nobody else can say chau.
  markAbsent(state, "OFFLINE", ({ kind, tsNs }, { lastSeenS }) => {
    const saidS = secondsOf(tsNs);
    return kind === "chau" && (saidS >= lastSeenS || saidS < listensSinceS);
  });
}

/**
 * Marks all neighbours as missing that others have reported as missing. Only reports of naras with
 * standing count. This nara needs them while it cannot judge the silence of others itself, because
 * it has missed messages (listening.ts).
 */
export function adoptMissingReports(state: PresenceState): void {
  markAbsent(
    state,
    "MISSING",
    ({ state: reported, tsNs }, { lastSeenS }) =>
      reported === "MISSING" && secondsOf(tsNs) >= lastSeenS,
  );
}

/**
 * Marks all neighbours as online that have sent a hey_there after their chau. If both arrive late,
 * the hey_there looks like an old one, or the chau comes last.
 *
 * @returns whether there were any. Their restarts are not counted yet (missed-restarts.ts)
 */
export function adoptLateReturns(state: PresenceState): boolean {
  const { nara, neighbourhood } = state;
  const returned = neighbourhood
    .all()
    .filter(
      ({ name, life }) =>
        life.online === "OFFLINE" &&
        nara.projections.online.statusOf(name, nara.clock.nowNs()) === "ONLINE" &&
        latestEventNs(state, "hey-there", name) > latestEventNs(state, "chau", name),
    );
  for (const neighbour of returned)
    changeNeighbour(state, { ...neighbour, life: onlineWithoutRestart(neighbour.life) });
  return returned.length > 0;
}

function markAbsent(
  state: PresenceState,
  online: "OFFLINE" | "MISSING",
  hasLeft: (latest: LatestPresence, life: LifeRecord) => boolean,
): void {
  const { nara, neighbourhood } = state;
  for (const neighbour of neighbourhood.all()) {
    const { name, life } = neighbour;
    if (life.online !== "ONLINE") continue;
    const latest = nara.projections.online.latestPresenceOf(name);
    if (latest === undefined || !hasLeft(latest, life)) continue;
    const lastSeenS = online === "OFFLINE" ? secondsOf(latest.tsNs) : life.lastSeenS;
    changeNeighbour(state, { ...neighbour, life: { ...life, online, lastSeenS } });
  }
}
