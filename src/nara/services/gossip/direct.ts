/**
 * Delivers a social event, such as a tease, directly to its target over the mesh. If that fails,
 * the event is published on the plaza or, as a last resort, sent with the next zines
 * (docs/reference/protocol/events-and-ledger.md §7; docs/reference/protocol/presence-and-life.md
 * §7).
 */

import { err, ok, type Result } from "../../base/result.ts";
import { isTransient, type SocialPayload, social } from "../../events/social.ts";
import { canReach } from "../../neighbours/neighbour.ts";
import { builtInService } from "../../runtime/service.ts";

/**
 * How an event was delivered.
 *
 * | value | meaning |
 * |---|---|
 * | direct | sent to the target over the mesh |
 * | plaza | published on the plaza, where everybody can read it |
 * | zine | will be sent with the next zines |
 *
 * @category Nara
 */
export type DeliveryRoute = "direct" | "plaza" | "zine";

/**
 * The result of a wave or a tease.
 *
 * @category Nara
 */
export interface Delivery {
  readonly route: DeliveryRoute;
  /**
   * Whether the target stored the event in its ledger. Always false unless `route` is "direct".
   * Depending on its personality, a target may discard a social event.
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

export const directService = builtInService({
  name: "direct",
  setup(nara) {
    const hasZines = (): boolean =>
      nara.settings.transport.mode() !== "mqtt" && nara.mesh.address() !== undefined;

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
      const { id } = emitted.value;
      const sent = isReachable ? await nara.mesh.client.sendEvent(name, emitted.value) : undefined;
      if (sent?.ok) return ok({ id, route: "direct", isStored: sent.value });
      if (nara.plaza.isOpen()) {
        const audience = isTransient(emitted.value.payload) ? "ours" : "all";
        nara.publish(social, emitted.value, { audience });
        return ok({ id, route: "plaza", isStored: false });
      }
      // Zines are built from the ledger, so check that the event is there. Depending on its
      // personality, a nara does not store all of its own social events.
      if (hasZines() && nara.ledger.has(id)) {
        return ok({ id, route: "zine", isStored: false });
      }
      return err({ code: "unreachable", name });
    };
    return { deliver };
  },
});
