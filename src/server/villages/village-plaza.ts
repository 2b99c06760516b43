/** Configures the relay's plaza for one village: its limits, stored last wills and erased naras. */

import { createServer, type Server, type Socket } from "node:net";
import { villageKinds } from "../../nara/base/village-kinds.ts";
import { chauTopic } from "../../nara/events/presence.ts";
import { type ClientIps, limitMessages } from "../../relay/admission/client-ips.ts";
import {
  type Connection,
  closeCode,
  createTcpConnection,
} from "../../relay/admission/connection.ts";
import type { Boundary } from "../../relay/base/boundary.ts";
import { createPlaza, type PlazaDeps, type RelayPlaza } from "../../relay/plaza/plaza.ts";
import type { Uplink } from "../../relay/plaza/uplink.ts";
import { limits } from "../base/limits.ts";
import type { NaraSet } from "../erasure/tombstones.ts";
import type { Store } from "../store/store.ts";
import { createStoredWills } from "./stored-wills.ts";
import { labelOf, type VillageId } from "./village-id.ts";

export const limitsOf = ({ kind }: VillageId) =>
  kind === "website" ? limits.website : { ...limits.plaza, ...limits.village };

export interface VillagePlazaDeps extends PlazaDeps {
  readonly store: Store;
  readonly erasures: NaraSet;
  /** Whether the server has residents, and all clients of a plaza are its own. */
  readonly routesGreetings: boolean;
}

export function createVillagePlaza(
  deps: VillagePlazaDeps,
  village: VillageId,
  uplink: Uplink | undefined,
): RelayPlaza {
  const { audience, mayHaveGoNaras } = villageKinds[village.kind];

  /**
   * Returns whether a message must be dropped because its sender's data has been erased. A chau is
   * still allowed, so that other naras stop routing postcards through the erased nara. Each sender
   * is a name or a public key, and only keys end in "=".
   *
   * A guest cannot change its name, which another nara may have owned and erased. In a website
   * village, only the erased key is therefore silenced.
   */
  const isFromErased = (topic: string, senders: readonly string[]): boolean =>
    topic !== chauTopic &&
    senders.some((sender) =>
      sender.endsWith("=")
        ? deps.erasures.hasKey(sender)
        : audience !== "guests" && deps.erasures.hasName(sender),
    );

  return createPlaza(deps, {
    label: labelOf(village),
    limits: limitsOf(village),
    audience,
    mayHaveGoNaras,
    routesGreetings: deps.routesGreetings && audience === "visitors",
    uplink,
    willStorage: createStoredWills(deps, labelOf(village)),
    isFromErased,
  });
}

/**
 * Creates the MQTT-over-TCP server (`--plaza-tcp`) through which the reference implementation and
 * MQTT tools reach the first village. The caller must call `listen` on it.
 */
export function createTcpServer(
  clientIps: ClientIps,
  boundary: Boundary,
  admit: (client: Connection) => void,
): Server {
  const accept = (socket: Socket): void => {
    const clientIp = clientIps.admit(socket);
    if (clientIp === undefined) return;
    const connection = createTcpConnection(socket, clientIp, boundary);
    clientIps.meterCpuTime(socket);
    if (clientIp.isWithinConnectionLimit()) admit(connection);
    else connection.close(closeCode.tryLater, limitMessages.connections);
  };
  return createServer({ noDelay: true }, (socket) =>
    boundary.contain(
      () => accept(socket),
      () => socket.destroy(),
    ),
  );
}
