/**
 * Connects pages to an external MQTT broker. The server logs in at that broker with the operator's user
 * and password. They never appear in a page or in the log.
 */
import { openBrokerStream } from "../../adapters/plaza/broker-stream.ts";
import { withNewClientIds } from "../../adapters/plaza/client-ids.ts";
import { createNodePlaza } from "../../adapters/plaza/mqtt-node.ts";
import type { PlazaUrl } from "../../adapters/plaza/plaza-url.ts";
import { noBrokerCode, reasonOf } from "../../adapters/plaza/reasons.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Plaza } from "../../nara/base/ports.ts";
import { english } from "../../nara/base/texts.ts";
import type { ClientCountLimits, PlazaClientLimits } from "../limits.ts";
import { closeCode } from "./client-connection.ts";
import type { UpstreamConnection } from "./client-session.ts";
import { type Credentials, connack } from "./packet-filter.ts";
import { createPlazaClients, type PlazaClients } from "./plaza-clients.ts";
import type { SharedLimits } from "./shared-limits.ts";

/** Type and flags of CONNACK. Its fourth byte is the return code (MQTT 3.1.1 §3.2). */
const connackByte = 0x20;
/** CONNACK return code of MQTT 3.1.1 §3.2.2.3. */
const serverUnavailable = 3;

export interface PlazaProxy extends Pick<PlazaClients, "admit" | "count" | "senderNames"> {
  /** Connects once with the operator's credentials. A refusal is a sentence for people. */
  testConnection(): Promise<Outcome<true>>;
  /** The same plaza for naras of this process, which connect to it directly. */
  readonly plaza: Plaza;
  stop(): void;
}

export interface PlazaProxyParts {
  readonly url: PlazaUrl;
  readonly credentials: Credentials;
  /** Accept any certificate. */
  readonly insecure: boolean;
  readonly sharedLimits: SharedLimits;
  readonly limits?: PlazaClientLimits | undefined;
  readonly clientCounts?: ClientCountLimits | undefined;
}

export function createPlazaProxy(parts: PlazaProxyParts): Outcome<PlazaProxy> {
  const { url, credentials, insecure, sharedLimits } = parts;
  const created = createNodePlaza({
    url: url.address,
    ...credentials,
    rejectUnauthorized: !insecure,
  });
  if (!created.ok) return created;
  const plaza = withNewClientIds(created.value);

  const { log } = sharedLimits;
  const openBroker = (clientId: string): UpstreamConnection => {
    const { stream, reason } = openBrokerStream(url, insecure);
    let answered = false;
    let refusedWith = 0;
    stream.once("data", (chunk: Buffer) => {
      answered = true;
      if (chunk[0] === connackByte) refusedWith = chunk[3] ?? 0;
    });
    return {
      stream,
      whyClosed: () => {
        if (refusedWith !== 0) {
          const why = reasonOf({ code: refusedWith });
          log({ level: "warn", service: "plaza", text: `${clientId} was refused: ${why}` });
          return { closeReason: { code: closeCode.policy, reason: why } };
        }
        const why = reason() ?? english.unreachable.lost("");
        const level = answered ? "info" : "warn";
        log({
          level,
          service: "plaza",
          text: `${clientId} lost its connection to the broker: ${why}`,
        });
        if (answered) return { closeReason: { code: closeCode.restart, reason: why } };
        return {
          closeReason: { code: noBrokerCode, reason: why },
          packet: connack(serverUnavailable),
        };
      },
    };
  };

  const clients = createPlazaClients({
    credentials,
    slowReader: "wait",
    sharedLimits,
    limits: parts.limits,
    clientCounts: parts.clientCounts,
    openBroker,
    countReaders: () => clients.count(),
  });

  return accept({
    plaza,
    admit: clients.admit,
    count: clients.count,
    senderNames: clients.senderNames,
    testConnection: () => testConnection(plaza),
    stop: () =>
      clients.closeAll({ code: closeCode.goingAway, reason: "the plaza's server is going away" }),
  });
}

function testConnection(plaza: Plaza): Promise<Outcome<true>> {
  return new Promise((resolve) => {
    const link = plaza.connect({
      clientId: "nara-tab",
      onOpen: () => {
        resolve(accept(true));
        void link.close();
      },
      onFrame: () => {},
      onClosed: ({ reason }) => resolve(refuse(reason)),
    });
  });
}
