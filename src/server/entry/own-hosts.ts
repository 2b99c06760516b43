/** The host names and IP addresses of this server. */
import { isIP } from "node:net";
import { hostname, type NetworkInterfaceInfo, networkInterfaces } from "node:os";
import { parseAuthority } from "../base/authority.ts";

export interface OwnHosts {
  /** @param host as `readHost` writes it. */
  has(host: string): boolean;
}

/** Read each time, because a laptop gets a new address in every network. */
export interface MachineNames {
  name(): string;
  addresses(): readonly string[];
}

/**
 * Contains `localhost`, the hosts in the options, and this machine's name and addresses.
 *
 * @param named the hosts in `--host`, `--mesh-host`, `--public-url` and similar options.
 */
export function createOwnHosts(
  named: readonly string[],
  machine: MachineNames = thisMachine,
): OwnHosts {
  const fixed = new Set(["localhost", ...named].map(normalized));
  return {
    has: (host) => {
      if (fixed.has(host)) return true;
      if (isIP(host) !== 0) {
        return machine.addresses().some((address) => normalized(address) === host);
      }
      // Others in the same network also call a machine `name.local` (RFC 6762 §3).
      const name = normalized(machine.name());
      const first = name.split(".")[0] ?? name;
      return host !== "" && [name, first, `${first}.local`].includes(host);
    },
  };
}

const thisMachine: MachineNames = {
  name: hostname,
  addresses: () => interfaceAddresses().map(({ address }) => address.replace(/%.*$/, "")),
};

/** All addresses of this machine's network interfaces. */
export const interfaceAddresses = (): readonly NetworkInterfaceInfo[] =>
  Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);

const normalized = (host: string): string =>
  readHost(isIP(host) === 6 ? `[${host}]` : host)?.host ?? "";

export interface HostAndPort {
  /** In lower case, without brackets and trailing dot. IP addresses are written in one way. */
  readonly host: string;
  readonly port: number;
}

/**
 * Reads a `Host` header, or the host of an origin. Undefined when it is not a valid host.
 *
 * @param scheme decides the port when none is given.
 */
export function readHost(
  text: string,
  scheme: "http:" | "https:" = "http:",
): HostAndPort | undefined {
  const authority = parseAuthority(text, scheme);
  const host = authority?.host.replace(/\.$/, "") ?? "";
  return authority === undefined || host === "" ? undefined : { host, port: authority.port };
}
