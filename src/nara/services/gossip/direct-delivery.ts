/**
 * Delivers a social event, such as a tease, directly to its target over the mesh. If that fails,
 * the event is published on the plaza or, as a last resort, sent with the next zines
 * (docs/reference/protocol/events-and-ledger.md §7; docs/reference/protocol/presence-and-life.md
 * §7). If the target is away, a neighbour stores the event in its place, and the target fetches it
 * when it returns (services/history).
 */

import { err, ok, type Result } from "../../base/result.ts";
import { waitAtMost } from "../../base/retry.ts";
import { isTransient, type SocialPayload, social } from "../../events/social.ts";
import type { SyncEvent, SyncEventOf } from "../../events/sync-event.ts";
import { canReach, hasSentStatus, isOnline } from "../../neighbours/neighbour.ts";
import { builtInService } from "../../runtime/service.ts";
import { storesEvent } from "../../trust/personality-filter.ts";
import { historyService } from "../history/history.ts";

/**
 * How an event was delivered.
 *
 * | value | meaning |
 * |---|---|
 * | direct | sent to the target over the mesh |
 * | plaza | published on the plaza, where everybody can read it |
 * | zine | will be sent with the next zines |
 * | neighbour | offered to the neighbours, because the target is away |
 *
 * @category Nara
 */
export type DeliveryRoute = "direct" | "plaza" | "zine" | "neighbour";

/**
 * The result of a wave or a tease.
 *
 * @category Nara
 */
export interface Delivery {
  readonly route: DeliveryRoute;
  /**
   * Whether the event is known to be in another ledger: the target's on the route "direct", and a
   * resident's or else a peer's on the route "neighbour". Always false on the other routes.
   * Depending on its personality, a nara may discard a social event.
   */
  readonly isStored: boolean;
}

/**
 * The result of a tease.
 *
 * @category Nara
 */
export interface TeaseDelivery extends Delivery {
  /** The id of the event. */
  readonly id: string;
  readonly actor: string;
  readonly target: string;
  /** Selects the joke. */
  readonly reason: string;
}

type DeliveryError =
  | { readonly code: "not-connected" | "duplicate" | "not-sent" }
  | { readonly code: "unreachable"; readonly name: string };

/** How long the user waits for a neighbour to store an event. */
const leaveTimeoutMs = 10_000;

export const directService = builtInService({
  name: "direct",
  needs: { history: historyService },
  setup(nara, { history }) {
    const hasZines = (): boolean =>
      nara.settings.transport.mode() !== "mqtt" && nara.mesh.address() !== undefined;

    const mayStore = (name: string, event: SyncEvent): boolean => {
      const neighbour = nara.neighbourStore.get(name);
      return (
        !neighbour || !hasSentStatus(neighbour) || storesEvent(neighbour.status.personality, event)
      );
    };

    /**
     * Offers an event to the residents, or to peers if no resident responds. A resident may refuse it
     * because its target has been erased, which a peer would not know.
     *
     * @returns whether a neighbour has stored it in time
     */
    const leaveWithNeighbour = async (event: SyncEvent): Promise<boolean> => {
      const deadlineMs = nara.clock.monotonicMs() + leaveTimeoutMs;
      let [isStored, hasResidentRefused] = [false, false];
      const offer = async (): Promise<void> => {
        for (const name of history.rankPeers().filter((peer) => mayStore(peer, event))) {
          if (isStored || nara.clock.monotonicMs() >= deadlineMs) return;
          const isResident = nara.trust.tierOf(name) === "bootstrap";
          if (hasResidentRefused && !isResident) continue;
          const sent = await nara.mesh.client.sendEvent(name, event);
          isStored = sent.ok && sent.value;
          hasResidentRefused ||= isResident && sent.ok;
        }
      };
      await waitAtMost(nara, leaveTimeoutMs, offer());
      return isStored;
    };

    /** Sends an event to nobody in particular. Returns the route, or undefined if there is none. */
    const broadcast = (event: SyncEventOf<"social">): "plaza" | "zine" | undefined => {
      if (nara.plaza.isOpen()) {
        nara.publish(social, event, { audience: isTransient(event.payload) ? "ours" : "all" });
        return "plaza";
      }
      // Zines are built from the ledger, so check that the event is there. Depending on its
      // personality, a nara does not store all of its own social events.
      return hasZines() && nara.ledger.has(event.id) ? "zine" : undefined;
    };

    /**
     * Signs a social event and delivers it to `name`. Resolves with the event id and the route.
     */
    const deliver = async (
      name: string,
      payload: Partial<SocialPayload>,
    ): Promise<Result<Delivery & { readonly id: string }, DeliveryError>> => {
      const isReachable = canReach(nara, name);
      if (!isReachable && !nara.plaza.isOpen() && !hasZines()) {
        return err({ code: "not-connected" });
      }
      const emitted = nara.emit(social, payload);
      if (!emitted.ok)
        return err({ code: emitted.error.code === "not-stored" ? "duplicate" : "not-sent" });
      const event = emitted.value;
      const { id } = event;
      const target = nara.neighbourStore.get(name);
      if (target !== undefined && !isOnline(target) && !isTransient(event.payload)) {
        const isStored = await leaveWithNeighbour(event);
        // The broadcast makes more copies, and reaches a target that only seems to be away. It comes
        // second, because a neighbour does not confirm a duplicate.
        if (broadcast(event) === undefined && !isStored) return err({ code: "not-connected" });
        return ok({ id, route: "neighbour", isStored });
      }
      const sent = isReachable ? await nara.mesh.client.sendEvent(name, event) : undefined;
      if (sent?.ok) return ok({ id, route: "direct", isStored: sent.value });
      const route = broadcast(event);
      return route ? ok({ id, route, isStored: false }) : err({ code: "unreachable", name });
    };
    return { deliver };
  },
});
