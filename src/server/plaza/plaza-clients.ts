/** All clients of the plaza: limits how many there are, and starts and ends their sessions. */
import { randomBytes } from "node:crypto";
import { createSystemClock } from "../../adapters/clock.ts";
import { createClientCounter } from "../entry/client-counter.ts";
import {
  type ClientCountLimits,
  type PlazaClientLimits,
  plazaClientCounts,
  plazaClientLimits,
} from "../limits.ts";
import { createSharedBudgets } from "../relay/budgets.ts";
import { type ClientConnection, type CloseReason, closeCode } from "./client-connection.ts";
import {
  type ClientLoad,
  type ClientSession,
  startClientSession,
  type UpstreamConnection,
} from "./client-session.ts";
import type { Credentials } from "./packet-filter.ts";
import { createSenderNameBudgets } from "./sender-names.ts";
import type { SharedLimits } from "./shared-limits.ts";

export interface PlazaClients {
  admit(client: ClientConnection): void;
  /** Clients that are connected now. */
  count(): number;
  /** The sender names in these clients' messages. They are not verified. */
  senderNames(): readonly string[];
  /** Disconnects all clients. Clients that connect later are refused with the same reason. */
  closeAll(closeReason: CloseReason): void;
}

export interface PlazaClientsParts {
  readonly credentials: Credentials;
  readonly slowReader: "cut" | "wait";
  readonly sharedLimits: SharedLimits;
  readonly limits?: PlazaClientLimits | undefined;
  readonly clientCounts?: ClientCountLimits | undefined;
  openBroker(clientId: string, load: ClientLoad, client: ClientConnection): UpstreamConnection;
  /** How many naras get a copy of each message through this server. */
  countReaders(): number;
}

const plazaIsFull: CloseReason = { code: closeCode.tryLater, reason: "the plaza is full" };

export function createPlazaClients(parts: PlazaClientsParts): PlazaClients {
  const counter = createClientCounter(parts.clientCounts ?? plazaClientCounts);
  const limits = parts.limits ?? plazaClientLimits;
  const clock = createSystemClock();
  const nowMs = (): number => clock.monotonicMs();
  /** Each session, with the sender names in its client's messages. */
  const sessions = new Map<ClientSession, readonly string[]>();
  const { packetsOfSources, bytesOfSources, limitUnfinished, limitSlowReader, log } =
    parts.sharedLimits;
  const throttle = parts.sharedLimits.throttle.addPlaza(
    limits.publishing.ofAll,
    parts.countReaders,
  );
  const senderNames = createSenderNameBudgets(limits.senderNames, nowMs);
  const eventRequests = createSharedBudgets(limits.eventRequestsPerNara, nowMs);
  let closedFor: CloseReason | undefined;

  return {
    admit: (client) => {
      if (closedFor !== undefined) return client.close(closedFor);
      const warnOfLackOfRoom = (): void =>
        log({
          level: "warn",
          service: "plaza",
          text: `no room for another client from ${client.source.address}`,
        });
      const release = counter.add(client.source, () => {
        warnOfLackOfRoom();
        session.end(plazaIsFull);
      });
      if (release === undefined) {
        warnOfLackOfRoom();
        return client.close(plazaIsFull);
      }
      const names: string[] = [];
      const session = startClientSession({
        client,
        limits,
        credentials: parts.credentials,
        slowReader: parts.slowReader,
        nowMs,
        throttle,
        limitSlowReader,
        limitUnfinished,
        countPacketOfSource: () => packetsOfSources.take(client.source),
        countBytesOfSource: (bytes) => bytesOfSources.take(client.source, bytes),
        mayUseName: (name) => {
          const isAllowed = senderNames.mayUseName(client.source, name);
          if (isAllowed) names.push(name);
          return isAllowed;
        },
        mayRequestEvents: (name) => eventRequests.take(name, client.source),
        createClientName: () => `visitor-${randomBytes(6).toString("hex")}`,
        openBroker: (clientId, load) => {
          log({ level: "info", service: "plaza", text: `${clientId} connected` });
          client.stream.once("close", () => {
            log({ level: "info", service: "plaza", text: `${clientId} disconnected` });
          });
          return parts.openBroker(clientId, load, client);
        },
        onDropped: (clientId, what) =>
          log({ level: "warn", service: "plaza", text: `dropped from ${clientId}: ${what}` }),
        onDisconnected: (clientId, why) => {
          const name = clientId ?? client.source.address;
          log({ level: "warn", service: "plaza", text: `cut off ${name}: ${why}` });
        },
        onEnded: () => {
          sessions.delete(session);
          release();
        },
      });
      sessions.set(session, names);
    },
    count: () => sessions.size,
    senderNames: () => [...sessions.values()].flat(),
    closeAll: (closeReason) => {
      closedFor = closeReason;
      for (const session of sessions.keys()) session.end(closeReason);
    },
  };
}
