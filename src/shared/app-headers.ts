/**
 * The security headers of the app's files. The server sends them, and the service worker stores
 * them with its copies, in place of the headers that have come through the operator's proxies.
 */

/** Returns the text of a page's only inline script (retry-failed-assets.ts). */
export const inlineScriptOf = (html: string): string =>
  /<script>(.*?)<\/script>/s.exec(html)?.[1] ?? "";

/**
 * Returns the headers of the app, which no other page may frame. They omit HSTS, because it would
 * affect the operator's whole domain.
 * @param scriptHash the SHA-256 hash of the page's inline script, in base64
 */
export const appHeaders = (scriptHash: string): Readonly<Record<string, string>> => ({
  "content-security-policy": [
    "default-src 'self'",
    `script-src 'self' 'sha256-${scriptHash}'`,
    // Users can connect to any MQTT broker.
    "connect-src 'self' ws: wss:",
    "img-src 'self' data:",
    "style-src 'self'",
    // The colours of an aura are set in inline styles.
    "style-src-attr 'unsafe-inline'",
    "worker-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "object-src 'none'",
    "frame-ancestors 'none'",
  ].join("; "),
  "cross-origin-opener-policy": "same-origin",
  "cross-origin-resource-policy": "same-origin",
  // The camera is needed to scan the QR code for linking a device.
  "permissions-policy": "camera=(self), geolocation=(), microphone=()",
  "referrer-policy": "no-referrer",
  "x-content-type-options": "nosniff",
  "x-dns-prefetch-control": "off",
  "x-download-options": "noopen",
  "x-permitted-cross-domain-policies": "none",
  "x-xss-protection": "0",
});

/**
 * Scripts need this header too, because an iframe with a Cross-Origin-Embedder-Policy may only start
 * workers whose script has one.
 */
export const embedderPolicy = { name: "cross-origin-embedder-policy", value: "require-corp" };

/**
 * Returns those of `appHeaders` that a file gets. Browsers ignore most on a module or a style sheet,
 * where they would only add 600 bytes. Workers obey them, and are therefore not under `/assets/`.
 */
export function headersOfFile(
  path: string,
  headers: Readonly<Record<string, string>>,
): [name: string, value: string][] {
  const isAsset = /^\/assets\/[^/]+\.(js|css)$/.test(path);
  return Object.entries(headers).filter(
    ([name]) => !isAsset || /resource-policy|referrer|type-options/.test(name),
  );
}
