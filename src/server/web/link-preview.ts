/** What messengers, search engines and editors show instead of a link: title, description and picture. */

import { titles as titlesTexts } from "../../locales/en/common.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { addressOf, type View, viewAt } from "../../shared/addresses.ts";
import { escapeHtml } from "../../shared/escape-html.ts";
import { shortName } from "../../shared/short-name.ts";
import { cardPixels } from "./draw-card.ts";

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
 * a link with which editors embed it (oembed.ts).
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
