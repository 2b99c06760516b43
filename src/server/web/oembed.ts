/**
 * Tells editors such as WordPress how to embed the nara behind a pasted link (https://oembed.com). They
 * find this address in the page of the nara (link-preview.ts).
 */

import { isValidPeerName } from "../../nara/identity/names.ts";
import { viewAt } from "../../shared/addresses.ts";
import { escapeHtml } from "../../shared/escape-html.ts";
import { shortName } from "../../shared/short-name.ts";
import { cardPixels } from "./draw-card.ts";

const frame = { width: 320, height: 240 };

/**
 * @param query `url`, `format`, `maxwidth` and `maxheight` (§2.2).
 * @param origin where browsers find this server.
 */
export function answerOembed(query: URLSearchParams, origin: string): Response {
  const name = nameAt(query.get("url") ?? "", origin);
  if (name === undefined) return new Response("No nara has this address.\n", { status: 404 });
  if ((query.get("format") ?? "json") !== "json") {
    return new Response("This server answers only in JSON.\n", { status: 501 });
  }
  const path = encodeURIComponent(name);
  const width = atMost(query.get("maxwidth"), frame.width);
  const height = atMost(query.get("maxheight"), frame.height);
  return Response.json(
    {
      version: "1.0",
      type: "rich",
      title: shortName(name),
      provider_name: "nara",
      provider_url: origin,
      width,
      height,
      // WordPress removes other attributes than these, and hides a frame that has a quote beside it.
      html:
        `<iframe src="${escapeHtml(`${origin}/embed/${path}`)}" title="${escapeHtml(shortName(name))}" ` +
        `width="${width}" height="${height}" frameborder="0" ` +
        `sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox"></iframe>`,
      thumbnail_url: `${origin}/card/${path}.png`,
      thumbnail_width: cardPixels.width,
      thumbnail_height: cardPixels.height,
    },
    { headers: { "x-content-type-options": "nosniff" } },
  );
}

/** The name of the nara whose page has this address. Undefined for all other addresses. */
function nameAt(address: string, origin: string): string | undefined {
  // The host is compared first, because parsing a long one can take 150 ms.
  const [, host] = /^https?:\/\/([^/]*)\//i.exec(address) ?? [];
  if (host?.toLowerCase() !== new URL(origin).host || !URL.canParse(address)) return undefined;
  const view = viewAt(new URL(address).pathname);
  if (view?.name !== "nara") return undefined;
  return isValidPeerName(view.subject) ? view.subject : undefined;
}

const atMost = (limit: string | null, wanted: number): number =>
  /^[1-9]\d{0,5}$/.test(limit ?? "") ? Math.min(Number(limit), wanted) : wanted;
