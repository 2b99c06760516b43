/** The addresses of a running relay or server, and the text that announces them after startup. */

import encodeQR from "qr";
import { hostAndPort } from "../admission/http-server.ts";
import { jsonLine } from "../base/log.ts";
import { publicAddressOf } from "../mesh/addresses.ts";
import type { RelayOptions } from "../options/options.ts";
import type { CompleteAdvice } from "./advice.ts";

export interface RelayAddresses {
  /** The URL to open in a browser. */
  readonly url: string;
  /** The MQTT URLs at which other clients can reach the plaza. */
  readonly plazaAddresses: readonly string[];
}

export interface ListeningRelay extends RelayAddresses {
  /** Shuts down gracefully: publishes the pending last wills, and closes all connections. */
  stop(): Promise<void>;
}

export interface BannerDetails {
  /** Replaces the line that says where to become a nara. */
  readonly opening?: string | undefined;
  readonly program: "relay" | "server";
  /** Further lines of the text format. */
  readonly lines?: readonly string[];
  /** Further fields of the JSON format. */
  readonly fields?: object;
}

/**
 * @param port the HTTP port that was opened
 * @param brokers the MQTT URLs of the plaza, apart from the WebSocket on that port
 */
export function addressesOf(
  { host, lanAddresses, certificateFiles }: RelayOptions,
  port: number,
  brokers: readonly string[],
): RelayAddresses {
  const secure = certificateFiles === undefined ? "" : "s";
  return {
    url: `http${secure}://${hostAndPort(host, port)}/`,
    plazaAddresses: [
      `ws${secure}://${hostAndPort(lanAddresses[0] ?? host, port)}/mqtt`,
      ...brokers,
    ],
  };
}

/** Returns the text that is printed after startup. */
export function banner(
  { url, plazaAddresses }: RelayAddresses,
  options: Pick<RelayOptions, "host" | "publicUrl" | "lanAddresses" | "logFormat" | "endpoint">,
  { program, lines = [], fields, opening }: BannerDetails,
  completeAdvice: CompleteAdvice,
): string {
  const running = `The ${program} is running`;
  const mesh = options.endpoint
    ? `${publicAddressOf("NAME", options.endpoint)} (not known yet whether outside naras reach it)`
    : completeAdvice(
        "private (to include outside naras, see --tailnet and --mesh-host in `nara-tab --help`)",
      );
  if (options.logFormat === "json")
    return jsonLine(
      { level: "info", service: "server", text: `${running}.` },
      { url, plazaAddresses, mesh, ...fields },
    );
  const [publicUrl] = options.publicUrl;
  const where = ["0.0.0.0", "::"].includes(options.host) ? " on all interfaces" : "";
  return [
    "",
    `${running}${where}${publicUrl === undefined ? "." : ` at ${url}`}`,
    "",
    opening ?? `Open ${publicUrl ?? url} and you are a nara.`,
    `To see how naras gossip and forget, try the lab: ${new URL("lab/", publicUrl ?? url)}`,
    "",
    ...linesForPhones(options.lanAddresses.map((address) => withHost(url, address))),
    `plaza      ${plazaAddresses.join("  ")}`,
    `mesh       ${mesh}`,
    ...lines,
    "",
    "Press Ctrl+C to stop.",
    "",
  ]
    .map((line) => line && `  ${line}`)
    .join("\n");
}

function linesForPhones([url, ...others]: readonly string[]): readonly string[] {
  if (url === undefined) return [];
  return [
    `On a phone in the same network, scan this code or open ${url}`,
    ...(others.length === 0 ? [] : [`If that does not open, try ${others.join(" or ")}`]),
    "",
    ...encodeQR(url, "ascii").split("\n"),
    ...(url.startsWith("https:")
      ? []
      : ["Installing the app, using it offline and scanning codes in it need HTTPS.", ""]),
  ];
}

function withHost(url: string, host: string): string {
  const changed = new URL(url);
  changed.hostname = host;
  return changed.href;
}
