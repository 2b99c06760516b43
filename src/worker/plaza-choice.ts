/** Checks the address of a chosen plaza, and gives the addresses of the page's own server. */
import { parsePlazaUrl } from "../adapters/plaza/plaza-url.ts";
import { socketUrl } from "../adapters/server-connection.ts";
import { accept, type Outcome, refuse } from "../nara/base/outcome.ts";
import { type Texts, withDetail } from "../nara/base/texts.ts";
import { hasServer } from "./static-host.ts";

/** A nara server has a plaza and a relay at these paths. */
const plazaPath = `${import.meta.env.BASE_URL}mqtt`;
const relayPath = `${import.meta.env.BASE_URL}tunnel`;

/**
 * Checks the address of a broker that a person typed. "" stands for the server of the page.
 *
 * @param pageOrigin web origin of the page. Pages with https can open only `wss://`, or `ws://` to
 *   the same machine (mixed content).
 */
export function checkPlazaUrl(typed: string, pageOrigin: string, texts: Texts): Outcome<string> {
  const text = typed.trim();
  if (text === "") return accept("");
  const parsed = parsePlazaUrl(text, ["wss", "ws"]);
  if (!parsed.ok) return refuse(withDetail(texts, texts.host.badAddress, parsed.refusal));
  const { scheme, host, address } = parsed.value;
  if (text.includes("#")) return refuse(texts.host.hashInAddress(address));
  if (pageOrigin.startsWith("https:") && scheme === "ws" && !isLoopback(host)) {
    return refuse(texts.host.insecureAddress(address));
  }
  return accept(text);
}

/** The addresses to which a nara connects. The relay is "" for none. */
export interface NaraAddresses {
  /** "" for the one that a static host names in its `config.json`. */
  readonly plazaUrl: string;
  /** That of the server that serves the pages (docs/reference/tunnel.md §1). A static host has none. */
  readonly relayUrl: string;
}

export const plazaAddresses = (plazaUrl: string, pageOrigin: string): NaraAddresses => ({
  plazaUrl: plazaUrl || (hasServer ? socketUrl(plazaPath, pageOrigin) : ""),
  relayUrl: hasServer ? socketUrl(relayPath, pageOrigin) : "",
});

/** Without a relay, nothing that is said in the village of a website leaves it. */
export const villageAddresses = (village: string, pageOrigin: string): NaraAddresses => ({
  plazaUrl: socketUrl(`${plazaPath}/${encodeURIComponent(village)}`, pageOrigin),
  relayUrl: "",
});

/** Hosts that browsers trust without TLS (W3C Secure Contexts, §3.1). */
function isLoopback(host: string): boolean {
  return (
    host === "localhost" ||
    host.endsWith(".localhost") ||
    host === "::1" ||
    /^127(\.\d{1,3}){3}$/.test(host)
  );
}
