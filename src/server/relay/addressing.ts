/**
 * Gives naras with a tunnel their addresses. Any unmodified nara can call those of the first three modes
 * (docs/reference/server.md, The mesh):
 *
 * | mode | address | listening |
 * |---|---|---|
 * | ports | `relay.example:7512` | one port each |
 * | hosts | `alice.relay.example:7433` | one port for all, told apart by `Host` |
 * | prefix | `127.1.0.7` | one IP address each, port 7433 |
 * | inside | `alice.nara-tab.invalid:7433` | none: only naras of this relay and its bus can call |
 */
import type { Server } from "node:http";
import type { Clock } from "../../nara/base/ports.ts";
import { meshPort } from "../../nara/mesh/wire/address.ts";
import { quarterPerSource } from "../entry/connections.ts";
import type { EntryRules } from "../entry/entry-rules.ts";
import type { ClientCountLimits } from "../limits.ts";
import { type Addresses, createSlotAddresses } from "./addresses.ts";
import { createHostAddresses } from "./host-addresses.ts";
import { createIngress, type IngressParts } from "./ingress.ts";
import { egressLimits, type MeshLimits } from "./limits.ts";
import type { Metrics } from "./metrics.ts";
import type { Names } from "./names.ts";
import type { RequestBudgets } from "./request-budgets.ts";
import { type Ipv4Prefix, type PortRange, portSlots, prefixSlots } from "./slots.ts";
import type { TargetNara } from "./target-nara.ts";

export type Addressing =
  | { readonly mode: "ports"; readonly range: PortRange }
  | { readonly mode: "hosts"; readonly domain: string; readonly port: number }
  | { readonly mode: "prefix"; readonly prefix: Ipv4Prefix; readonly port: number }
  | { readonly mode: "inside" };

/** No name server answers for `.invalid` (RFC 6761 §6.4), so calls from outside fail at once. */
const insideDomain = "nara-tab.invalid";

export interface AddressingParts {
  readonly addressing: Addressing;
  /** The host to listen on. Not used for prefixes. */
  readonly host: string;
  /** The host by which others call this machine. Undefined: the one on which the server listens. */
  readonly meshHost: string | undefined;
  readonly clock: Clock;
  readonly limits: MeshLimits;
  readonly metrics: Metrics;
  readonly names: Names;
  readonly entries: EntryRules;
  readonly requestBudgets: RequestBudgets;
  /** Finds a nara of another relay by its name. */
  findAtOtherRelay(name: string): TargetNara | undefined;
  /** Called when a nara has lost its address to a nara from a source with fewer addresses. */
  onAddressLost(name: string): void;
}

export function createAddresses(parts: AddressingParts): Addresses {
  const { addressing, host, clock, names, limits, metrics, entries } = parts;
  const nowMs = (): number => clock.monotonicMs();
  const shareConnectionLimit = entries.limitConnections(
    // Another relay opens a new connection for each request.
    { ...quarterPerSource(limits.maxCallersOfAll), newPerAddress: egressLimits.toAddress },
    "too many callers of all naras",
  );
  const openIngress = (
    callers: ClientCountLimits,
    { naraAt, refusalOf }: Pick<IngressParts, "naraAt" | "refusalOf">,
  ): Server => {
    const server = createIngress({
      naraAt,
      refusalOf,
      limits,
      metrics,
      nowMs,
      requestBudgets: parts.requestBudgets,
      sourceOf: entries.sourceOf,
    });
    entries.limitConnections(callers, "too many callers")(server);
    shareConnectionLimit(server);
    entries.limitParser(server);
    return server;
  };
  const byName = { host, clock, findAtOtherRelay: parts.findAtOtherRelay };
  if (addressing.mode === "inside") {
    return createHostAddresses({ ...byName, domain: insideDomain, port: meshPort });
  }
  if (addressing.mode === "hosts") {
    const { domain, port } = addressing;
    return createHostAddresses({
      ...byName,
      domain,
      port,
      createIngress: (naraAt) =>
        openIngress(quarterPerSource(limits.maxClients), {
          naraAt,
          // `naraAt` checks the host.
          refusalOf: entries.refusalOfWebsite,
        }),
    });
  }
  const slots =
    addressing.mode === "ports"
      ? portSlots(addressing.range, host, parts.meshHost ?? hostOfListening(host))
      : prefixSlots(addressing.prefix, addressing.port);
  const callers = {
    maxClients: limits.maxCallers,
    maxClientsPerAddress: limits.maxCallersPerAddress,
  };
  return createSlotAddresses({
    slots,
    clock,
    names,
    onAddressLost: parts.onAddressLost,
    createIngress: (targetNara) =>
      openIngress(callers, { naraAt: () => targetNara, refusalOf: entries.refusalOf }),
  });
}

const hostOfListening = (host: string): string => {
  if (host === "0.0.0.0" || host === "::") return "localhost";
  return host.includes(":") ? `[${host}]` : host;
};
