/**
 * Gives naras their mesh addresses. Any unmodified nara can call those of the first three modes
 * (docs/reference/server.md, The mesh):
 *
 * | mode | address | listening |
 * |---|---|---|
 * | ports | `relay.example:7512` | one port each |
 * | prefix | `127.1.0.7` | one IP address each, port 7433 |
 * | hosts | `alice.relay.example:7433` | one port for all, told apart by `Host` |
 * | inside | `alice.nara-tab.invalid:7433` | none: only naras of this relay and its bus can call |
 */
import type { Server } from "node:http";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { isValidOwnName } from "../../nara/identity/names.ts";
import { closeCode } from "../entry/connection.ts";
import { listenOn } from "../entry/listen.ts";
import type { Source } from "../entry/source.ts";
import type { Ipv4Prefix, PortRange } from "./slots.ts";

export type Addressing =
  | { readonly mode: "ports"; readonly range: PortRange }
  | { readonly mode: "hosts"; readonly domain: string; readonly port: number }
  | { readonly mode: "prefix"; readonly prefix: Ipv4Prefix; readonly port: number }
  | { readonly mode: "inside" };

/** Why a nara gets no tunnel: the code and the reason with which its connection is closed. */
export type TunnelRefusal = readonly [code: number, reason: string];

export interface MeshAddresses {
  /** The address that this nara had before, if possible. Call it once at a time for each name. */
  take(name: string, source: Source): Promise<Outcome<string, TunnelRefusal>>;
  /** The nara has left. Others can have its address if they need it. */
  release(name: string): void;
  /** The name of the nara that has or just had this address, with or without port. */
  nameAt(authority: string): string | undefined;
  /** What all relays call this address on the bus. */
  onBus(authority: string): string;
  /** The nara's own IP address, if it has one from which its requests can reach `remote`. */
  localAddressOf(name: string, remote: string): string | undefined;
  count(): number;
  /** Accepts no more callers. */
  stop(): void;
}

/** No name server answers for `.invalid` (RFC 6761 §6.4), so calls from outside fail at once. */
export const insideDomain = "nara-tab.invalid";

/**
 * The modes `hosts` and `inside`.
 *
 * @param listener opens with the first nara. If that fails, the next one tries again
 */
export function createHostAddresses(
  domain: string,
  port: number,
  listener?: { readonly host: string; readonly server: Server },
): MeshAddresses {
  const names = new Set<string>();
  let listening: Promise<Outcome<number>> | undefined;
  return {
    async take(name) {
      if (!isValidOwnName(name)) {
        const why = `${name} cannot be part of a host: this relay needs a-z, 0-9 and -`;
        return refuse([closeCode.policy, why]);
      }
      if (listener !== undefined) {
        listening ??= listenOn(listener.server, {
          ...listener,
          port,
          optionToChange: "--mesh-port",
        });
        const opened = await listening;
        if (!opened.ok) listening = undefined;
        if (!opened.ok) return refuse([closeCode.noAddress, opened.refusal]);
      }
      names.add(name);
      return accept(`${name}.${domain}:${port}`);
    },
    release: (name) => void names.delete(name),
    nameAt(authority) {
      const [, name, host, givenPort = port] =
        /^([^.]+)\.([^:]+)(?::(\d+))?$/.exec(authority) ?? [];
      return host === domain && Number(givenPort) === port ? name : undefined;
    },
    // Each relay of a domain may have another port.
    onBus(authority) {
      const [host = ""] = authority.toLowerCase().split(":");
      return host.endsWith(`.${domain}`) ? host : authority;
    },
    localAddressOf: () => undefined,
    count: () => names.size,
    stop: () => void listener?.server.close(),
  };
}
