/**
 * Delivers a social event, such as a tease, to the nara that it is meant for. If that fails, the
 * event is published on the plaza, or sent with the next zines. (docs/reference/protocol/events-and-ledger.md
 * §7; docs/reference/protocol/presence-and-life.md §7)
 */

import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import { type SocialPayload, social } from "../../events/social.ts";
import { canCall } from "../../neighbours/neighbour.ts";
import { builtInService } from "../../runtime/service.ts";

/**
 * | way | meaning |
 * |---|---|
 * | direct | the event was sent directly to the other nara |
 * | plaza | it was published on the plaza, where everybody can read it |
 * | zine | it will be sent with the next zines |
 */
export type DeliveryWay = "direct" | "plaza" | "zine";

export interface Delivery {
  readonly way: DeliveryWay;
  /**
   * Whether the other nara keeps the event, for the way `direct`. It does not if its personality
   * ignores such events. Its owner sees a tease in any case (trust/intake.ts).
   */
  readonly isKept: boolean;
}

/** The result of a tease (services/social/social.ts). */
export interface TeaseDelivery extends Delivery {
  /** The text of the tease, or the key of its joke (quips.ts). */
  readonly words: string;
}

export const directService = builtInService({
  name: "direct",
  setup(nara) {
    const hasZines = (): boolean =>
      nara.settings.transport.mode() !== "mqtt" && nara.mesh.address() !== "";

    /** Signs a social event and delivers it to `name`. Gives its id, or a refusal if there is no way to deliver it. */
    const deliver = async (
      name: string,
      payload: Partial<SocialPayload>,
    ): Promise<Outcome<Delivery & { readonly id: string }>> => {
      const isCallable = canCall(nara, name);
      if (!isCallable && !nara.plaza.isOpen() && !hasZines()) {
        return refuse(nara.texts().refusals.notConnected);
      }
      const emitted = nara.emit(social, payload);
      if (!emitted.ok) {
        const { saidSame, notSent } = nara.texts().refusals;
        return refuse(emitted.refusal === "duplicate" ? saidSame : notSent);
      }
      const { id } = emitted.value;
      const sent = isCallable ? await nara.mesh.client.sendEvent(name, emitted.value) : undefined;
      if (sent?.ok) return accept({ id, way: "direct", isKept: sent.value });
      if (nara.plaza.isOpen()) {
        nara.publish(social, emitted.value);
        return accept({ id, way: "plaza", isKept: false });
      }
      // Zines contain only what the nara remembers, and its personality may ignore the event.
      if (hasZines() && nara.ledger.has(id)) {
        return accept({ id, way: "zine", isKept: false });
      }
      return refuse(nara.texts().refusals.cannotReach(name));
    };
    return { deliver };
  },
});
