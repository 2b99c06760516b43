/**
 * Host mode: all naras share one listener. The `Host` header, like `alice.relay.example:7433`,
 * names the nara.
 */
import type { Server } from "node:http";
import { accept, refuse } from "../../nara/base/outcome.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { isValidOwnName } from "../../nara/identity/names.ts";
import { addressKeptMs } from "../../tunnel/handshake.ts";
import { listenOn } from "../entry/listen.ts";
import type { Addresses } from "./addresses.ts";
import type { TargetNara } from "./target-nara.ts";

export interface HostAddressesParts {
  /** The domain after the nara's name, like `relay.example`. */
  readonly domain: string;
  /** The address to listen on. */
  readonly host: string;
  readonly port: number;
  readonly clock: Clock;
  /** Finds a nara by its name at another relay with the same domain. */
  findAtOtherRelay(name: string): TargetNara | undefined;
  /** The server does not listen yet. Without this function, no port is opened. */
  createIngress?(naraAt: (authority: string) => TargetNara | undefined): Server;
}

interface HostLease {
  readonly targetNara: TargetNara;
  stopExpiry: Cancel;
}

/** The listener opens with the first tunnel. If that fails, the next tunnel tries again. */
export function createHostAddresses(parts: HostAddressesParts): Addresses {
  const { domain, port, clock } = parts;
  const leases = new Map<string, HostLease>();
  let listening: Promise<Server | string | undefined> | undefined;
  let stopped = false;

  /** The nara's name in an authority. Undefined when the host is not in our domain. */
  const nameIn = (authority: string): string | undefined => {
    const [, host = "", givenPort] = /^([^:]+)(?::(\d+))?$/.exec(authority) ?? [];
    if (!host.endsWith(`.${domain}`) || (givenPort !== undefined && Number(givenPort) !== port)) {
      return undefined;
    }
    return host.slice(0, -domain.length - 1);
  };
  const find = (authority: string): TargetNara | undefined => {
    const name = nameIn(authority);
    return name === undefined
      ? undefined
      : (leases.get(name)?.targetNara ?? parts.findAtOtherRelay(name));
  };
  const open = async (): Promise<Server | string | undefined> => {
    const server = parts.createIngress?.(find);
    if (server === undefined) return undefined;
    const opened = await listenOn(server, {
      host: parts.host,
      port,
      optionToChange: "--mesh-port",
    });
    if (opened.ok && !stopped) return server;
    server.close();
    listening = undefined;
    return opened.ok ? "the relay is going away" : opened.refusal;
  };
  const withServer = async (use: (server: Server) => void): Promise<void> => {
    const server = await listening;
    if (typeof server === "object") use(server);
  };

  return {
    take: async (targetNara) => {
      const { name } = targetNara;
      if (!isValidOwnName(name)) {
        const why = `${name} cannot be part of a host: this relay needs a-z, 0-9 and -`;
        return refuse({ why, retry: false, counted: "no free address" });
      }
      leases.get(name)?.stopExpiry();
      listening ??= open();
      const server = await listening;
      if (typeof server === "string") {
        return refuse({ why: server, retry: true, counted: "no free address" });
      }
      leases.set(name, { targetNara, stopExpiry: () => {} });
      return accept(`${name}.${domain}:${port}`);
    },
    releaseLater: (name) => {
      const lease = leases.get(name);
      if (lease === undefined || stopped) return;
      lease.stopExpiry();
      lease.stopExpiry = clock.after(addressKeptMs, () => leases.delete(name));
    },
    find,
    authoritiesOf: (name) => [`${name}.${domain}:${port}`],
    localAddressOf: () => undefined,
    count: () => leases.size,
    stop: async () => {
      stopped = true;
      for (const { stopExpiry } of leases.values()) stopExpiry();
      await withServer((server) => {
        server.close();
        server.closeIdleConnections();
      });
    },
    closeAll: () => {
      leases.clear();
      void withServer((server) => server.closeAllConnections());
    },
  };
}
