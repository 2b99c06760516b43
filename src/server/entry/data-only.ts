/** Headers that keep browsers from running or showing an answer. */
import type { ServerResponse } from "node:http";

export const dataOnlyHeaders = {
  "content-security-policy": "sandbox; default-src 'none'",
  "x-content-type-options": "nosniff",
  "cross-origin-resource-policy": "same-origin",
  "cache-control": "no-store",
} as const;

/** The same for answers that are written directly to a socket. */
export const dataOnlyHeaderLines = Object.entries(dataOnlyHeaders)
  .map(([name, value]) => `${name}: ${value}\r\n`)
  .join("");

/** For servers that send texts of strangers. Call it before anything is sent. */
export function forbidRendering(response: ServerResponse): void {
  for (const [name, value] of Object.entries(dataOnlyHeaders)) response.setHeader(name, value);
}
