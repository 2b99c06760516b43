/** The text of `--help`. docs/reference/options.md is generated from the same groups. */
import { variableOf } from "../../relay/options/environment.ts";
import { usage } from "../../relay/options/given-options.ts";
import type { OptionRow } from "../../relay/options/option-row.ts";
import { type OptionName, optionTable } from "./option-table.ts";

/** Every option belongs to one group. */
export const optionGroups: Readonly<Record<string, readonly OptionName[]>> = {
  "Common options": ["port", "host", "lan", "public-url", "data-dir", "config", "version", "help"],
  "HTTPS and other websites": ["tls-cert", "tls-key", "trust-proxy", "origin", "embed-on"],
  "The plaza": ["plaza", "plaza-user", "plaza-pass", "plaza-insecure", "plaza-tcp"],
  "The mesh": ["tailnet", "mesh-host", "mesh-port", "allow-egress"],
  Users: [
    "private",
    "founding",
    "max-users",
    "village-size",
    "sync",
    "strangers",
    "blocklist",
    "contact",
    "terms-url",
  ],
  Residents: ["residents", "souls", "plugin", "passive-residents", "quiet-hours", "read-only"],
  "The residents' events": [
    "memory-mode",
    "transport",
    "persist-residents",
    "import-events",
    "export-events",
  ],
  Monitoring: ["verbose", "log-format", "metrics", "api"],
  Clusters: ["nats", "nats-user", "nats-password", "nats-token", "nats-nkey", "nats-creds"],
  "TLS for clusters": ["nats-tlsca", "nats-tlscert", "nats-tlskey", "nats-tlsfirst"],
};

const lineWidth = 80;
const termWidth = 30;

/** Formats a term with its description in a second column. A long term gets a line of its own. */
export function formatHelpEntry(term: string, description: string): string {
  const lines =
    description.match(new RegExp(`\\S.{0,${lineWidth - termWidth - 1}}(?= |$)|\\S+`, "g")) ?? [];
  const lineBreak = `\n${" ".repeat(termWidth)}`;
  const head = `  ${term}  `.padEnd(termWidth);
  return (head.length > termWidth ? head.trimEnd() + lineBreak : head) + lines.join(lineBreak);
}

function describeOption(name: OptionName): string {
  const row: OptionRow = optionTable[name];
  const suffix = row.defaultValue ? ` (default: ${row.defaultValue})` : "";
  return formatHelpEntry(usage(name, row), row.help + suffix);
}

export const helpText = (): string =>
  [
    "Usage: nara-tab [options]",
    "       nara-tab relay [options]  (only the relay; see nara-tab relay --help)",
    "       nara-tab doctor URL       (check a server; see nara-tab doctor --help)",
    "       nara-tab health           (check liveness; see nara-tab health --help)",
    "       nara-tab COMMAND          (administer a server; see the last section)",
    'In a source checkout, type "npm start --" in place of "nara-tab".',
    "",
    "Serves the nara web app, an MQTT broker (the plaza) and a relay for HTTP between",
    "naras (the mesh). Users are divided into villages. Each village has a few naras",
    "run by the server (its residents).",
    "",
    "Examples:",
    "  Try it on your phone:",
    "    nara-tab --lan",
    "  Run behind a reverse proxy:",
    "    nara-tab --public-url https://nara.example --trust-proxy loopback",
    "  Join Go naras:",
    "    nara-tab --plaza mqtts://broker.example:8883 --tailnet",
    ...Object.entries(optionGroups).flatMap(([title, names]) => [
      "",
      `${title}:`,
      ...names.map(describeOption),
    ]),
    "",
    `Every option can be set as an environment variable, such as ${variableOf("plaza-user")}`,
    "for --plaza-user. The command line overrides the environment, which overrides",
    "the configuration file. If the variable PORT is set, the server listens on that",
    "port, on all interfaces. With PORT or --nats, --plaza-tcp defaults to off.",
  ].join("\n");
