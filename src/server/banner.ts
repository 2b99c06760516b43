/** The text that the server prints after its start. */
import encodeQR from "qr";
import type { Options } from "./options/options.ts";
import type { RunningServer } from "./server.ts";
import { findDomainChange } from "./web/domain-change.ts";

type BannerParts = Pick<RunningServer, "url" | "plazaAddresses" | "residents" | "webApis">;

export function banner(
  { url, plazaAddresses, residents, webApis }: BannerParts,
  options: Pick<Options, "host" | "publicUrl" | "origin" | "lanAddresses">,
): string {
  const { host, lanAddresses } = options;
  const [publicUrl] = options.publicUrl;
  const retired = findDomainChange(options)?.retired ?? [];
  const names = residents.length === 0 ? "nobody yet: you will be the first" : residents.join(", ");
  const where = ["0.0.0.0", "::"].includes(host) ? " on all networks" : "";
  const lines = [
    "",
    `The server is running${where}${publicUrl === undefined ? "." : ` at ${url}`}`,
    "",
    `Open ${publicUrl ?? url} and you are a nara.`,
    ...retired.map((origin) => `Visitors of ${origin} move there with their naras.`),
    "",
    ...linesForPhones(lanAddresses.map((address) => withHost(url, address))),
    `plaza      ${plazaAddresses.join("  ")}`,
    `residents  ${names}`,
    ...(webApis.length === 0 ? [] : [`web API    ${webApis.join("  ")}`]),
    "",
    "Press Ctrl+C to stop.",
    "",
  ];
  return lines.map((line) => line && `  ${line}`).join("\n");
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
