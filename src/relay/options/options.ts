/** The configuration of the relay: its parsed options, and the settings that derive from them. */

import { err, ok, type Result } from "../../nara/base/result.ts";
import type { CertificateFiles } from "../admission/http-server.ts";
import { interfaceAddresses } from "../admission/request-rules.ts";
import type { Addressing } from "../mesh/addresses.ts";
import type { Environment } from "./given-options.ts";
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
  /** This server's host names according to `--host`, `--mesh-host` and `--mesh-domain`. */
  readonly ownHosts: readonly string[];
  /** Undefined if the server uses plain HTTP. */
  readonly certificateFiles: CertificateFiles | undefined;
  /** How the server allocates mesh addresses to its naras. */
  readonly mesh: Addressing;
}

const parser: OptionParser<typeof relayOptionTable, RelayOptions> = {
  table: relayOptionTable,
  unknownOption: (label) =>
    `the relay has no option ${label} (see nara-tab relay --help, or nara-tab --help for the full server)`,
  helpText: () =>
    [
      "Usage: nara-tab relay [options]",
      "Serves the page, the plaza (MQTT) and the mesh relay (HTTP). Stores nothing.",
      "",
      ...describeOptions(relayOptionTable, "summary"),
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

/** @param plazaTcp the port on which Go naras can reach the built-in broker, if there is one */
export function deriveRelayOptions(
  values: RelayValues,
  { addresses, isOnPlatform }: HostMachine,
  plazaTcp?: number,
): Result<RelayOptions> {
  const lanAddresses = values.lan ? lanAddressesOf(addresses) : [];
  if (values.lan && lanAddresses.length === 0)
    return err(
      "--lan requires a network connection, but this machine has no external IPv4 address",
    );
  const { publicUrl, tlsCert: certFile, tlsKey: keyFile } = values;
  const host = values.lan ? "0.0.0.0" : values.host;
  const meshHost = values.meshHost ?? meshHostOf(host, publicUrl) ?? lanAddresses[0];
  return ok({
    ...values,
    host,
    lanAddresses,
    meshHost,
    isAddressUnknown: isOnPlatform && publicUrl.length === 0,
    ownHosts: [host, meshHost, values.meshDomain].filter((name) => name !== undefined),
    certificateFiles: certFile && keyFile ? { certFile, keyFile } : undefined,
    plaza: values.plaza.map((url) => ({
      ...url,
      user: values.plazaUser ?? url.user,
      password: values.plazaPass ?? url.password,
    })),
    mesh: addressingFrom(values, plazaTcp),
  });
}

function addressingFrom(values: RelayValues, plazaTcp: number | undefined): Addressing {
  const { meshPort: port, meshDomain: domain, meshPorts: range } = values;
  if (domain !== undefined) return { mode: "hosts", domain, port };
  if (range !== undefined) return { mode: "ports", range };
  // Without mesh ports, Go naras cannot reach any address, so they must not learn one.
  const mayMeetGoNaras = values.plaza.length > 0 || plazaTcp !== undefined;
  return { mode: mayMeetGoNaras ? "private" : "inside" };
}

/**
 * Returns the host name of the first public URL, as the default for `--mesh-host`. Returns
 * undefined if the server is bound to loopback, because the mesh ports are then unreachable under
 * that name.
 */
function meshHostOf(host: string, [publicUrl]: readonly string[]): string | undefined {
  const isLocal = /^(127\.|::1$|localhost$)/.test(host);
  return publicUrl === undefined || isLocal ? undefined : new URL(publicUrl).hostname;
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
