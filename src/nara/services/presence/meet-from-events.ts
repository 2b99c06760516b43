/**
 * A nara that has just started hears at first only of those that greet it or publish a newspaper. It
 * finds all others in the events that it fetches from its neighbours. Those events do not show that
 * somebody is still here. So it calls those that have said nothing since its start.
 */
import { secondsOf } from "../../base/nanoseconds.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import { oldestFirst } from "../../events/time-order.ts";
import type { MessageHandlers } from "./message-handlers.ts";
import { stranger } from "./presence-change.ts";
import { changeNeighbour, nowS, type PresenceState } from "./state.ts";

export interface MeetFromEventsParts {
  readonly signOfLife: MessageHandlers["signOfLife"];
  /** See `MessageHandlersParts`. Then this nara has its memories from there. */
  readonly isContinued: boolean;
}

/** Naras that are called. In a crowd, the others are met when they say something. */
const maxCalls = 50;

/**
 * @returns a function that meets the naras that are here, and must be called every few seconds. A
 * nara that goes on from elsewhere also remembers those that have left.
 */
export function createMeetFromEvents(
  state: PresenceState,
  { signOfLife, isContinued }: MeetFromEventsParts,
): () => void {
  const { nara, neighbourhood } = state;
  const { clock, keyring, ledger, me, mesh, projections } = nara;
  const startedNs = clock.nowNs();
  const calledNames = new Set<string>();

  const call = async (name: string, events: readonly SyncEvent[]): Promise<void> => {
    const heyThere = events.findLast((event) => event.kind === "hey-there");
    if (heyThere === undefined || calledNames.has(name) || calledNames.size >= maxCalls) return;
    calledNames.add(name);
    mesh.peers.setProven(name, heyThere.payload.MeshIP);
    const answer = await mesh.client.pingProvenAddress(name);
    const isHere = answer.ok && answer.value.publicKey === keyring.keyOf(name);
    if (isHere) signOfLife(name, nowS(state));
  };

  const remember = (name: string, leftS: number): void => {
    const known = neighbourhood.get(name) ?? stranger(name);
    const publicKey = keyring.keyOf(name) ?? "";
    changeNeighbour(state, {
      ...known,
      isMet: true,
      status: { ...known.status, publicKey, id: keyring.idOf(name) },
      life: { ...known.life, online: "OFFLINE", lastSeenS: leftS },
    });
  };

  return () => {
    // Otherwise naras that have lost their places would come back, and replace others.
    if (neighbourhood.isFull()) return;
    for (const name of projections.online.names()) {
      const isMet = neighbourhood.get(name)?.isMet === true;
      if (isMet || name === me.name || keyring.keyOf(name) === undefined) continue;
      const online = projections.online.statusOf(name, clock.nowNs());
      const isWanted = online === "ONLINE" || (online === "OFFLINE" && isContinued);
      if (!isWanted) continue;
      const events = oldestFirst(ledger.about(name).filter(({ emitter }) => emitter === name));
      const latest = events.at(-1);
      if (latest === undefined) continue;
      const latestS = secondsOf(latest.tsNs);
      if (latest.kind === "chau") {
        if (isContinued) remember(name, latestS);
      } else if (online === "ONLINE") {
        if (latest.tsNs >= startedNs) signOfLife(name, latestS);
        else void call(name, events);
      }
    }
  };
}
