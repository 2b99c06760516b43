/**
 * Link previews: Open Graph tags for messengers and search engines, and oEmbed for content editors.
 *
 * A view is a screen of the app with its own URL, such as a nara's profile.
 */

import { titles as titlesTexts } from "../../locales/en/common.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { addressOf, type View, viewAt } from "../../shared/addresses.ts";
import {
  asShownName,
  type NamedNara,
  publicName,
  type ShownName,
} from "../../shared/display-name.ts";
import { embedPathOf, shortKeyOf } from "../../shared/embed-paths.ts";
import { escapeHtml } from "../../shared/escape-html.ts";
import { cardPixels, defaultPicture } from "./cards.ts";

interface PreviewPicture {
  readonly path: string;
  readonly width: number;
  readonly height: number;
}

/**
 * Returns the view, but clears its subject (the variable part of the path) if that is not a valid
 * nara name. Otherwise anybody could craft a link whose preview shows arbitrary text.
 */
export const viewInPreview = ({ name, subject }: View): View => ({
  name,
  subject: subject !== undefined && isValidPeerName(subject) ? subject : undefined,
});

/**
 * Inserts a view's title and Open Graph tags (https://ogp.me) into the page. A nara's profile also
 * gets the nara's picture and an oEmbed discovery link.
 *
 * @param page the text of `index.html`
 * @param origin the server's public origin, because the tags need absolute URLs
 * @param shownName the display name of the view's subject
 */
export function withLinkPreview(
  page: string,
  view: View,
  origin: string,
  shownName: ShownName,
): string {
  const { name, subject } = viewInPreview(view);
  const title = titlesTexts.views[name](subject === undefined ? asShownName("nara") : shownName);
  const path = addressOf(name, subject);
  const address = origin + path;
  const isNara = name === "nara" && subject !== undefined;
  const picture = isNara ? cardOf(subject) : defaultPicture;
  const property = (name: string, content: string): string =>
    `<meta property="og:${name}" content="${escapeHtml(content)}" />`;
  const tags = [
    `<title>${escapeHtml(title)}</title>`,
    property("type", "website"),
    property("site_name", "nara"),
    property("title", title),
    `<meta property="og:description" content="${descriptionIn(page)}" />`,
    // Omit the URL if the view needs a subject, and that subject was removed as invalid.
    ...(viewAt(path) === undefined ? [] : [property("url", address)]),
    property("image", origin + picture.path),
    property("image:width", String(picture.width)),
    property("image:height", String(picture.height)),
    property("image:alt", title),
    `<meta name="twitter:card" content="summary_large_image" />`,
    ...(isNara ? [oembedLink(address, title, origin)] : []),
  ];
  return page.replace(/<title>.*?<\/title>/, () => tags.join("\n    "));
}

const cardOf = (name: string): PreviewPicture => ({
  path: embedPathOf("png", { name }),
  ...cardPixels,
});

function oembedLink(address: string, title: string, origin: string): string {
  const href = escapeHtml(`${origin}/oembed?url=${encodeURIComponent(address)}`);
  return `<link rel="alternate" type="application/json+oembed" title="${escapeHtml(title)}" href="${href}" />`;
}

/** Extracts the meta description from `index.html`, still HTML-escaped. */
const descriptionIn = (page: string): string =>
  /name="description"\s+content="([^"]*)"/.exec(page)?.[1] ?? "";

const iframeSize = { width: 320, height: 240 };

/**
 * Handles an oEmbed request (https://oembed.com), with which editors such as WordPress turn a
 * pasted link to a nara into an iframe.
 *
 * @param query `url`, `format`, `maxwidth` and `maxheight` (§2.2)
 * @param origin the server's public origin
 */
export async function handleOembed(
  query: URLSearchParams,
  origin: string,
  findNara: (name: string) => Promise<NamedNara | undefined>,
): Promise<Response> {
  const name = nameAt(query.get("url") ?? "", origin);
  if (name === undefined) return new Response("No nara has this address.\n", { status: 404 });
  if ((query.get("format") ?? "json") !== "json") {
    return new Response("Only the JSON format is supported.\n", { status: 501 });
  }
  const nara = await findNara(name);
  const title = publicName(nara ?? { name });
  // Editors store the response, so it must keep meaning this nara.
  const subject = { name: nara?.name ?? name, key: nara?.publicKey && shortKeyOf(nara.publicKey) };
  // The iframe fills the column. Editors that strip its style pass the column's width as `maxwidth`.
  const maxWidth = parsePixels(query.get("maxwidth"));
  const width = maxWidth ?? iframeSize.width;
  const style = maxWidth === undefined ? "width:100%" : "max-width:100%";
  const height = Math.min(
    parsePixels(query.get("maxheight")) ?? iframeSize.height,
    iframeSize.height,
  );
  return Response.json(
    {
      version: "1.0",
      type: "rich",
      title,
      provider_name: "nara",
      provider_url: origin,
      width,
      height,
      // WordPress hides an iframe that comes with a blockquote.
      html:
        `<iframe src="${escapeHtml(origin + embedPathOf("frame", { ...subject, link: "none" }))}" title="${escapeHtml(title)}" ` +
        `width="${width}" height="${height}" style="${style}" frameborder="0" ` +
        `sandbox="allow-scripts"></iframe>`,
      thumbnail_url: origin + embedPathOf("png", subject),
      thumbnail_width: cardPixels.width,
      thumbnail_height: cardPixels.height,
    },
    { headers: { "x-content-type-options": "nosniff" } },
  );
}

/** Returns the name of the nara whose profile is at this URL, or undefined for any other URL. */
function nameAt(address: string, origin: string): string | undefined {
  // Compare the host before parsing the URL, because parsing a long host name can take 150 ms.
  const [, host] = /^https?:\/\/([^/]*)\//i.exec(address) ?? [];
  if (host?.toLowerCase() !== new URL(origin).host || !URL.canParse(address)) return undefined;
  const view = viewAt(new URL(address).pathname);
  return view?.name === "nara" ? viewInPreview(view).subject : undefined;
}

const parsePixels = (text: string | null): number | undefined =>
  /^[1-9]\d{0,5}$/.test(text ?? "") ? Number(text) : undefined;
