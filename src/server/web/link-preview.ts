/** What messengers, search engines and editors show instead of a link: title, description and picture. */
import { titles as titlesTexts } from "../../locales/en/common.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { addressOf, type View, viewAt } from "../../shared/addresses.ts";
import { escapeHtml } from "../../shared/escape-html.ts";
import { shortName } from "../../shared/short-name.ts";
import { cardPixels } from "./cards.ts";

interface PreviewPicture {
  readonly path: string;
  readonly width: number;
  readonly height: number;
}

const generalPicture: PreviewPicture = {
  path: "/install/link-preview.jpg",
  width: 1200,
  height: 630,
};

/**
 * The view without a subject that cannot be a name. Anybody can write any text into an address, and all of
 * these texts have the same preview.
 */
export const viewInPreview = ({ name, subject }: View): View => ({
  name,
  subject: isValidPeerName(subject) ? subject : "",
});

/**
 * Writes the preview of a view into the page (https://ogp.me). The page of a nara has its picture, and
 * a link with which editors embed it.
 *
 * @param page the text of `index.html`.
 * @param view its subject is shown only if it can be the name of a nara.
 * @param origin where browsers find this server, because the preview needs complete addresses.
 */
export function withLinkPreview(page: string, view: View, origin: string): string {
  const { name, subject } = viewInPreview(view);
  const title = titlesTexts.views[name](shortName(subject) || "nara");
  const path = addressOf(name, subject);
  const address = origin + path;
  const isNara = name === "nara" && subject !== "";
  const picture = isNara ? cardOf(subject) : generalPicture;
  const property = (name: string, content: string): string =>
    `<meta property="og:${name}" content="${escapeHtml(content)}" />`;
  const tags = [
    `<title>${escapeHtml(title)}</title>`,
    property("type", "website"),
    property("site_name", "nara"),
    property("title", title),
    `<meta property="og:description" content="${descriptionIn(page)}" />`,
    // Without the subject that it needs, a view has no address.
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
  path: `/card/${encodeURIComponent(name)}.png`,
  ...cardPixels,
});

function oembedLink(address: string, title: string, origin: string): string {
  const href = escapeHtml(`${origin}/oembed?url=${encodeURIComponent(address)}`);
  return `<link rel="alternate" type="application/json+oembed" title="${escapeHtml(title)}" href="${href}" />`;
}

/** The description of the whole page, as it is written in `index.html`. */
const descriptionIn = (page: string): string =>
  /name="description"\s+content="([^"]*)"/.exec(page)?.[1] ?? "";

const frame = { width: 320, height: 240 };

/**
 * Tells editors such as WordPress how to embed the nara behind a pasted link (https://oembed.com). They
 * find this address in the page of the nara.
 *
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
