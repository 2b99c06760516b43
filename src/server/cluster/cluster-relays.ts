/** Joins the relays of a cluster over the message bus, so that their naras reach each other. */

import { randomUUID } from "node:crypto";
import { LRUCache } from "lru-cache";
import { maxBatchBytes } from "../../nara/base/limits.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Clock, ErasedNaras } from "../../nara/base/ports.ts";
import { err, ok } from "../../nara/base/result.ts";
import { waitAtMost } from "../../nara/base/retry.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { clientIpHeader } from "../../nara/mesh/wire/http.ts";
import type { ClientIps } from "../../relay/admission/client-ips.ts";
import { cacheCapacity } from "../../relay/base/limits.ts";
import { parseMeshAddress } from "../../relay/mesh/addresses.ts";
import type { NaraInVillage, OtherRelays } from "../../relay/mesh/connected-naras.ts";
import { chargeRequest } from "../../relay/mesh/forwarded-request.ts";
import { decodeFrame, encodeFrame, type RequestHead, validateHead } from "../../tunnel/frames.ts";
import { type ExchangeResult, type SendRequest, tunnelLimits } from "../../tunnel/tunnel.ts";
import type { Bus } from "./bus.ts";
import { shareAddresses } from "./shared-addresses.ts";

export interface ClusterRelays extends OtherRelays {
  /**
   * Returns whether the nara has connected to another server at any time since this server
   * started, even if it is no longer connected.
   */
  hasSeen(name: string): boolean;
  forget(erased: ErasedNaras): void;
  gauges(): Record<"bus_requests_in_flight", number>;
}

interface ClusterRelaysDeps {
  readonly clock: Pick<Clock, "after">;
  readonly bus: Bus;
  readonly clientIps: Pick<ClientIps, "forCode">;
}

/** The bus subject on which servers announce new connections, as `RELAY VILLAGE KEY NAME`. */
const arrivalSubject = "arrivals";
/** Returns the bus subject for looking up a nara by name. The response is `KEY ADDRESS`. */
const lookUpSubject = (village: number, name: string): string => `nara in ${village} named ${name}`;
/** The timeout for bus operations that a nara waits for. */
const busTimeoutMs = 1000;

export function createClusterRelays(deps: ClusterRelaysDeps): ClusterRelays {
  const { clock, bus } = deps;
  const relayId = randomUUID();
  const seen = new LRUCache<string, true>(cacheCapacity);
  const arrivals = createListeners<NaraInVillage>();
  let inFlight = 0;

  bus.subscribe(arrivalSubject, (message) => {
    const [relay, village, publicKey = "", name = ""] = fromUtf8(message).split(" ");
    if (relay === relayId) return undefined;
    seen.set(name, true);
    arrivals.notify({ name, publicKey, village: Number(village) });
    return undefined;
  });

  return {
    ...shareAddresses(clock, bus),
    announceArrival: ({ name, publicKey, village }) =>
      bus.publish(arrivalSubject, utf8(`${relayId} ${village} ${publicKey} ${name}`)),
    onArrival: arrivals.add,
    expose({ name, publicKey, village, meshIp }, addresses, send) {
      const subscriptions = [
        ...addresses.map((address) => serveOnBus(deps, { village, meshIp: address }, send)),
        bus.subscribe(lookUpSubject(village, name), async () => utf8(`${publicKey} ${meshIp}`)),
      ];
      return {
        ready: waitAtMost(
          clock,
          busTimeoutMs,
          Promise.all(subscriptions.map(({ ready }) => ready)),
        ),
        cancel() {
          for (const subscription of subscriptions) subscription.cancel();
        },
      };
    },
    async find(village, name) {
      const subject = lookUpSubject(village, name);
      const response = await bus.request(subject, new Uint8Array(), busTimeoutMs);
      const [publicKey = "", meshIp] = response.ok ? fromUtf8(response.value).split(" ") : [];
      return meshIp === undefined ? undefined : { name, publicKey, meshIp };
    },
    forward(village, meshIp, head, body) {
      inFlight += 1;
      return requestOnBus(bus, { village, meshIp }, head, body).finally(() => {
        inFlight -= 1;
      });
    },
    hasSeen: (name) => seen.has(name),
    forget(erased) {
      for (const name of [...seen.keys()]) if (erased.has(name)) seen.delete(name);
    },
    gauges: () => ({ bus_requests_in_flight: inFlight }),
  };
}

/**
 * The address of a nara on the message bus. The server to which a nara is connected subscribes to
 * this address, so the cluster needs no routing table. The address includes the village, so
 * requests cannot cross villages.
 */
interface BusAddress {
  readonly village: number;
  readonly meshIp: string;
}

const subjectOf = ({ village, meshIp }: BusAddress): string =>
  `nara in ${village} at ${parseMeshAddress(meshIp)?.text}`;

/** A bus message is a single tunnel frame with the whole body inline. */
const unchunked = { id: 0, chunkedBytes: 0 };

/**
 * Serves requests from other servers of the cluster to the nara with this address. The remote
 * caller's memory quota is charged on this server too, because the response is buffered here.
 */
export const serveOnBus = (
  { bus, clientIps }: { readonly bus: Bus; readonly clientIps: Pick<ClientIps, "forCode"> },
  address: BusAddress,
  send: SendRequest,
) =>
  bus.subscribe(subjectOf(address), async (message) => {
    const request = decodeFrame(message);
    if (!request.ok || request.value.type !== "request") return undefined;
    const result = await forwardForRemoteCaller(clientIps, send, request.value);
    if (!result.ok) return encodeFrame({ type: "cancel", id: 0, reason: result.error });
    const { head, body } = result.value;
    return validateHead(head) === undefined && body.length <= maxBatchBytes
      ? encodeFrame({ type: "response", head, body, ...unchunked })
      : encodeFrame({ type: "cancel", id: 0, reason: "failed" });
  });

function forwardForRemoteCaller(
  clientIps: Pick<ClientIps, "forCode">,
  send: SendRequest,
  { head, body }: { readonly head: RequestHead; readonly body: Uint8Array },
): Promise<ExchangeResult> {
  const code = head.fields.find(([name]) => name === clientIpHeader)?.[1] ?? "";
  const clientIp = clientIps.forCode(code);
  return chargeRequest(clientIp, body.length, (onProgress) =>
    clientIp.run(() => send(head, body, { onProgress })),
  );
}

/**
 * Sends a request to a nara on another server of the cluster. Returns undefined if no server has
 * this address, or if the bus is unavailable.
 */
export async function requestOnBus(
  bus: Bus,
  address: BusAddress,
  head: RequestHead,
  body: Uint8Array,
): Promise<ExchangeResult | undefined> {
  if (validateHead(head) !== undefined) return err("failed");
  const request = encodeFrame({ type: "request", head, body, ...unchunked });
  const reply = await bus.request(subjectOf(address), request, tunnelLimits.exchangeTimeoutMs);
  if (!reply.ok) return reply.error === "timeout" ? err("deadline") : undefined;
  const frame = decodeFrame(reply.value);
  if (frame.ok && frame.value.type === "response") return ok(frame.value);
  return err(frame.ok && frame.value.type === "cancel" ? frame.value.reason : "failed");
}
