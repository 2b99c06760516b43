/**
 * The element that names the build of an HTML page. CDNs and ad blockers rewrite HTML, so a hash
 * cannot tell a page from an error page or a login form. The marker can.
 */

/** Adds the marker as the last element, so that a truncated page has none. */
export const withBuildMarker = (html: string, buildId: number): string =>
  html.replace("</body>", `<meta name="nara-build" content="${buildId}" /></body>`);

/** Returns the page's build id, if any. A minifier may have reordered and unquoted the attributes. */
export function readBuildMarker(html: string): number | undefined {
  const marker = /<meta\s[^<>]*\bname=["']?nara-build\b[^<>]*>/i.exec(html)?.[0] ?? "";
  const id = /\bcontent=["']?(\d+)/i.exec(marker)?.[1];
  return id === undefined ? undefined : Number(id);
}
