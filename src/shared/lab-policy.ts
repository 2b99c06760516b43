/**
 * The lab's only inline script. Some static hosts serve a folder without its trailing slash, which
 * relative URLs need. A redirect would loop on hosts that remove the slash.
 */
export const trailingSlashScript = {
  source:
    'if (!/([/]|[.]html)$/.test(location.pathname)) history.replaceState(null, "", location.href.replace(/[?#]|$/, "/$&"))',
  hash: "sha256-nXzenIbSXMApniaxAjLCDT3o3Rnq0juljoaiP3dXEwo=",
};

/** The lab's Content Security Policy. It may load its own files, and may open no connection. */
export const labPolicy = [
  "default-src 'self'",
  `script-src 'self' '${trailingSlashScript.hash}'`,
  "connect-src 'none'",
  "img-src 'self' data:",
  // The colours of an aura are set in inline styles.
  "style-src-attr 'unsafe-inline'",
  "base-uri 'none'",
  "form-action 'none'",
  "object-src 'none'",
].join("; ");
