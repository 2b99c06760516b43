/** The configuration of the relay: its parsed options, and the settings that derive from them. */

import { isIP, isIPv4 } from "node:net";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { interfaceAddresses } from "../admission/host-and-origin.ts";
import type { CertificateFiles } from "../admission/http-server.ts";
import {
  isInRanges,
  isLoopbackHost,
  isPublic,
  tailnetIpv6Ranges,
  tailnetRanges,
} from "../base/network-address.ts";
import type { RelayEndpoint } from "../mesh/addresses.ts";
import type { Environment } from "./environment.ts";
import type { OptionValues } from "./option-row.ts";
import { relayOptionTable } from "./option-table.ts";
import {
  describeOptions,
  findConflict,
  type HostMachine,
  type MachineAddress,
  type OptionParser,
  type ParsedCommand,
  parseCommand,
} from "./parse-options.ts";

type RelayValues = OptionValues<typeof relayOptionTable>;

/** One camelCase field per option, such as `meshHost` for `--mesh-host`, plus derived settings. */
export interface RelayOptions extends RelayValues {
  /**
   * With `--lan`, this machine's IPv4 addresses, the most likely LAN address first. Otherwise
   * empty.
   */
  readonly lanAddresses: readonly string[];
  /**
   * Whether the public URL is unknown, because the server runs on a hosting platform (`PORT` is
   * set) without `--public-url`.
   */
  readonly isAddressUnknown: boolean;
  /** This server's host names according to `--host` and `--mesh-host`. */
  readonly ownHosts: readonly string[];
  /** Undefined if the server uses plain HTTP. */
  readonly certificateFiles: CertificateFiles | undefined;
  /** Where outside naras reach this server. Undefined if the mesh is private. */
  readonly endpoint: RelayEndpoint | undefined;
  /** The local address on which that endpoint listens. It is independent of `--host`. */
  readonly meshBindHost: string;
}

const parser: OptionParser<typeof relayOptionTable, RelayOptions> = {
  table: relayOptionTable,
  unknownOption: (label) =>
    `the relay has no option ${label} (see \`nara-tab relay --help\`, or \`nara-tab --help\` for the full server)`,
  helpText: () =>
    [
      "Usage: nara-tab relay [options]",
      "Serves the page, the plaza (MQTT) and the mesh relay (HTTP). Stores nothing.",
      "",
      ...describeOptions(relayOptionTable),
    ].join("\n"),
  combine(given, values, machine) {
    const conflict = findConflict(relayOptionTable, given);
    return conflict === undefined ? deriveRelayOptions(values, machine) : err(conflict);
  },
};

/** @param args the command-line arguments that follow `relay` */
export const parseRelayOptions = (
  args: readonly string[],
  environment: Environment,
): Result<ParsedCommand<RelayOptions>> =>
  parseCommand(parser, args, environment, interfaceAddresses());

export function deriveRelayOptions(
  values: RelayValues,
  { addresses, isOnPlatform }: HostMachine,
): Result<RelayOptions> {
  if (addresses === undefined && values.lan)
    return err(`--lan ${noInterfacesError}. Use --host with this machine's address instead`);
  if (addresses === undefined && values.tailnet)
    return err(`--tailnet ${noInterfacesError}. Use --mesh-host and --allow-egress instead`);
  const lanAddresses = values.lan ? lanAddressesOf(addresses ?? []) : [];
  if (values.lan && lanAddresses.length === 0)
    return err(
      "--lan requires a network connection, but this machine has no external IPv4 address",
    );
  const { publicUrl, tlsCert: certFile, tlsKey: keyFile } = values;
  const host = values.lan ? "0.0.0.0" : values.host;
  const meshHost = values.tailnet ? findTailnetAddress(addresses ?? []) : values.meshHost;
  if (values.tailnet && meshHost === undefined) return err(noTailnetError);
  return ok({
    ...values,
    host,
    lanAddresses,
    meshHost,
    isAddressUnknown: isOnPlatform && publicUrl.length === 0,
    ownHosts: [host, meshHost].filter((name) => name !== undefined),
    certificateFiles: certFile && keyFile ? { certFile, keyFile } : undefined,
    plaza: values.plaza.map((url) => ({
      ...url,
      user: values.plazaUser ?? url.user,
      password: values.plazaPass ?? url.password,
    })),
    endpoint: meshHost === undefined ? undefined : { host: meshHost, port: values.meshPort },
    meshBindHost: bindHostOf(meshHost ?? host, addresses),
  });
}

const noInterfacesError = "needs the network interfaces, but the system refuses to list them";

const noTailnetError =
  '--tailnet found no tailnet interface on this machine. Start tailscaled, and run "tailscale up". ' +
  "Userspace mode (--tun=userspace-networking) is not supported. " +
  "In Docker, use --network host, or the network of a Tailscale container with TS_USERSPACE=false";

/**
 * Returns this machine's IPv4 address in a tailnet. Providers and other VPNs use the same range, so
 * the interface must also have Tailscale's name, or one of its IPv6 addresses.
 */
function findTailnetAddress(addresses: readonly MachineAddress[]): string | undefined {
  const isTailscale = (name: string): boolean =>
    /^tailscale/i.test(name) ||
    addresses.some((other) => other.name === name && isInRanges(other.address, tailnetIpv6Ranges));
  return addresses.find(
    ({ name, address }) => isInRanges(address, tailnetRanges) && isTailscale(name),
  )?.address;
}

/** A DNS name, or the public address of a NAT, may lead to any interface. */
function bindHostOf(meshHost: string, addresses: HostMachine["addresses"]): string {
  if (isLoopbackHost(meshHost)) return isIPv4(meshHost) ? meshHost : "127.0.0.1";
  // Without the list, only a public IPv4 address is assumed to be a NAT's. Otherwise a mesh that is
  // meant for a private network would be open on all interfaces.
  const isOwn =
    addresses?.some(({ address }) => address === meshHost) ??
    (isIP(meshHost) !== 0 && !(isIPv4(meshHost) && isPublic(meshHost)));
  return isOwn ? meshHost : "0.0.0.0";
}

/**
 * Address ranges in order of preference. Home routers use 192.168 or 10, whereas 172 is usually a
 * Docker bridge or a virtual machine.
 */
const preferredRanges = [/^192\.168\./, /^10\./, /^172\./, /./];

/** Returns the external IPv4 addresses, the most likely LAN address first. */
function lanAddressesOf(addresses: readonly MachineAddress[]): readonly string[] {
  const rankOf = (address: string): number =>
    preferredRanges.findIndex((range) => range.test(address));
  return addresses
    .filter(({ family, internal }) => family === "IPv4" && !internal)
    .map(({ address }) => address)
    .toSorted((a, b) => rankOf(a) - rankOf(b));
}
