/** Finds out which website embeds an iframe. */

export const webOriginOf = (url: string): string | undefined =>
  /^https?:\/\//.test(url) && URL.canParse(url) ? new URL(url).origin : undefined;

/**
 * Returns the origin of the embedding page, if the browser reveals it. Safari's Private Browsing
 * empties a cross-site referrer, and older versions of Firefox lack `ancestorOrigins`.
 */
export const embedderOrigin = ({ document, location }: Window): string | undefined =>
  webOriginOf(location.ancestorOrigins?.[0] ?? "") ?? webOriginOf(document.referrer);

/** Returns the host name of the embedding page. */
export function siteOfFrame(frame: Window): string | undefined {
  const origin = embedderOrigin(frame);
  return origin && new URL(origin).hostname;
}
