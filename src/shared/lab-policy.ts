/** The lab's Content Security Policy. It may load its own files, and may open no connection. */
export const labPolicy = [
  "default-src 'self'",
  "connect-src 'none'",
  "img-src 'self' data:",
  // The colours of an aura are set in inline styles.
  "style-src-attr 'unsafe-inline'",
  "base-uri 'none'",
  "form-action 'none'",
  "object-src 'none'",
].join("; ");
