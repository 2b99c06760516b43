/** Tells the servers of a cluster which naras hold its public addresses. Eventually consistent. */

import { randomUUID } from "node:crypto";
import * as v from "valibot";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import type { AddressClaim } from "../../relay/mesh/address-policy.ts";
import { addressReviewMs, type SharedAddresses } from "../../relay/mesh/public-addresses.ts";
import { decodeJson, encodeJson } from "../store/store.ts";
import type { Bus } from "./bus.ts";

const subject = "public addresses";
const holdersSchema = v.object({
  server: v.string(),
  holders: v.array(
    v.object({
      name: v.string(),
      address: v.string(),
      isResident: v.boolean(),
      sinceMs: v.number(),
    }),
  ),
});
const ttlMs = 5 * addressReviewMs;

export function shareAddresses(clock: Pick<Clock, "after">, bus: Bus): SharedAddresses {
  const serverId = randomUUID();
  const others = new Map<string, { holders: readonly AddressClaim[]; cancelExpiry: Cancel }>();
  bus.subscribe(subject, (message) => {
    const { server = serverId, holders = [] } = decodeJson(holdersSchema, message) ?? {};
    if (server === serverId) return undefined;
    others.get(server)?.cancelExpiry();
    others.set(server, { holders, cancelExpiry: clock.after(ttlMs, () => others.delete(server)) });
    return undefined;
  });
  return {
    publishHolders: (holders) => bus.publish(subject, encodeJson({ server: serverId, holders })),
    holdersElsewhere: () => [...others.values()].flatMap(({ holders }) => holders),
  };
}
