/**
 * Parses and validates the server's options, derives the settings that depend on several of them,
 * and formats `--help`. The options themselves are declared in option-table.ts.
 */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { defaultPreferences, type NaraPreferences } from "../../nara/identity/preferences.ts";
import { interfaceAddresses } from "../../relay/admission/host-and-origin.ts";
import { isLoopbackHost } from "../../relay/base/network-address.ts";
import type { Environment } from "../../relay/options/environment.ts";
import { type GivenOptions, readProgramOptions } from "../../relay/options/given-options.ts";
import type { OptionValues } from "../../relay/options/option-row.ts";
import { deriveRelayOptions, type RelayOptions } from "../../relay/options/options.ts";
import {
  findConflict,
  type HostMachine,
  type OptionParser,
  type ParsedCommand,
  parseCommand,
  readValues,
  warningsAbout,
} from "../../relay/options/parse-options.ts";
import { helpText } from "./help.ts";
import { type OptionName, optionTable } from "./option-table.ts";

/**
 * The server's configuration: one camelCase field per option, such as `plazaTcp` for `--plaza-tcp`,
 * plus the derived settings.
 */
export type Options = Omit<Values, keyof DerivedOptions> & RelayOptions & DerivedOptions;

type Values = OptionValues<typeof optionTable>;

interface DerivedOptions {
  /**
   * The number of residents (naras that the server runs). Undefined means one per soul in the file
   * of `--souls`.
   */
  readonly residents: number | undefined;
  readonly preferences: NaraPreferences;
  /** Whether the operator has chosen the MQTT port, so that the server must not run without it. */
  readonly isPlazaTcpRequired: boolean;
  /** The MQTT port bypasses any login proxy, so it follows `--host` only if the operator has chosen it. */
  readonly plazaTcpHost: string;
  /** Undefined if all naras share one village. */
  readonly villageSize: number | undefined;
  /** Whether the operator has chosen the village size, so that plugins must not change it. */
  readonly isVillageSizeExplicit: boolean;
  /** Whether `--private` is given at all. Merely omitting it must not open a private server. */
  readonly isPrivacyExplicit: boolean;
  /** Undefined if the server stores nothing on its local disk. */
  readonly dataDir: string | undefined;
  /** The file of `--souls`, whose souls override the stored ones. Undefined in a cluster. */
  readonly soulsFile: string | undefined;
  /** Whether the operator has named the blocklist file, so that it must exist. */
  readonly isBlocklistRequired: boolean;
}

export type ServerCommand = ParsedCommand<Options>;

const parser: OptionParser<typeof optionTable, Options> = {
  table: optionTable,
  unknownOption: (label) => `unknown option ${label} (see \`nara-tab --help\`)`,
  helpText,
  combine: combineValues,
};

/**
 * Parses the options from all sources. An error is a one-line message that names the invalid
 * option.
 *
 * @param args the command-line arguments, without the program and the script
 * @param addresses the addresses of this machine's network interfaces, for `--lan` and `--tailnet`
 */
export function parseOptions(
  args: readonly string[],
  environment: Environment,
  addresses: HostMachine["addresses"] = interfaceAddresses(),
): Result<ServerCommand> {
  return parseCommand(parser, args, environment, addresses);
}

/**
 * Parses the camelCase options that a program has passed to `startServer`. Unlike the command, a
 * program has no default data folder.
 */
export function parseProgramOptions(options: object): Result<Options> {
  const given = readProgramOptions(optionTable, options);
  if (!given.ok) return given;
  const values = readValues(optionTable, given.value, false);
  if (!values.ok) return values;
  const machine = { addresses: interfaceAddresses(), isOnPlatform: false };
  const dataDir = given.value.has("data-dir") ? values.value.dataDir : undefined;
  return combineValues(given.value, { ...values.value, dataDir }, machine);
}

/** Returns what the log must say about the valid options of a program. */
export function warningsAboutProgramOptions(options: object): readonly string[] {
  const given = readProgramOptions(optionTable, options);
  return given.ok ? [...warningsAbout(optionTable, given.value)] : [];
}

/** Checks that the values are compatible, and adds the derived settings. */
function combineValues(given: GivenOptions, values: Values, machine: HostMachine): Result<Options> {
  const conflict =
    findConflict(optionTable, given) ??
    findServerConflict(given, values) ??
    findOtherDoor(given, values) ??
    findOverlookedData(given, values);
  if (conflict !== undefined) return err(conflict);
  const relay = deriveRelayOptions(values, machine);
  return relay.ok ? ok(optionsFrom(given, { ...values, ...relay.value })) : relay;
}

function findServerConflict(given: GivenOptions, values: Values): string | undefined {
  const labelOf = (name: OptionName): string | undefined => given.get(name)?.label;
  if (values.api !== undefined && values.residents === 0) {
    return `${labelOf("api")} requires at least one resident. It cannot be used with --residents 0`;
  }
  return given.has("plaza") && given.has("plaza-tcp") && values.plazaTcp !== undefined
    ? `${labelOf("plaza-tcp")} applies only to the built-in broker. It cannot be used with --plaza`
    : undefined;
}

/** Refuses the options through which an outsider could reach a private server's village. */
function findOtherDoor(given: GivenOptions, values: Values): string | undefined {
  const doors: readonly (readonly [OptionName, unknown, string])[] = [
    ["plaza", values.plaza.length > 0, "anybody on that broker could listen"],
    ["plaza-tcp", values.plazaTcp !== undefined, "MQTT clients prove no membership"],
    ["tailnet", true, "outside naras could call its members"],
    ["mesh-host", true, "outside naras could call its members"],
    ["api", values.api !== undefined, "the web API shows the village to anybody"],
    ["embed-on", values.embedOn.length > 0, "embeds show members to anybody"],
    [
      "data-dir",
      values.dataDir === undefined && values.nats.length === 0,
      "a restart would forget the members",
    ],
  ];
  const [name, , reason] = doors.find(([option, opens]) => given.has(option) && opens) ?? [];
  return values.private && name
    ? `${given.get(name)?.label} cannot be used with --private, because ${reason}`
    : undefined;
}

/**
 * Returns an error message if there is a data folder next to the souls file, but no option says
 * where the data is. The server would otherwise start without its users' data.
 */
function findOverlookedData(given: GivenOptions, { souls, nats }: Values): string | undefined {
  if (souls === undefined || given.has("data-dir") || nats.length > 0) return undefined;
  const folder = `${souls}.data`;
  return existsSync(folder)
    ? `${folder} exists, but --souls does not select the data folder. To use that data, name it in \`--data-dir FOLDER\``
    : undefined;
}

function optionsFrom(given: GivenOptions, values: Values & RelayOptions): Options {
  const { souls } = values;
  const isInCluster = values.nats.length > 0;
  const dataDir = isInCluster ? undefined : values.dataDir;
  return {
    ...values,
    plazaTcp: values.plaza.length === 0 && !values.private ? values.plazaTcp : undefined,
    isPlazaTcpRequired: given.has("plaza-tcp"),
    plazaTcpHost: given.has("plaza-tcp") || isLoopbackHost(values.host) ? values.host : "127.0.0.1",
    // Villages require the built-in broker, because this server cannot partition an external
    // broker.
    villageSize: values.plaza.length === 0 ? values.villageSize : undefined,
    isPrivacyExplicit: given.has("private"),
    isVillageSizeExplicit: given.has("village-size"),
    residents: souls !== undefined && !given.has("residents") ? undefined : values.residents,
    preferences: {
      ...defaultPreferences,
      readOnly: values.readOnly,
      quietHours: values.quietHours ?? null,
    },
    dataDir,
    persistResidents: values.persistResidents && (isInCluster || dataDir !== undefined),
    soulsFile: isInCluster ? undefined : souls,
    isBlocklistRequired: given.has("blocklist"),
    blocklist: values.blocklist ?? (dataDir && join(dataDir, "blocklist")),
  };
}
