import {
  appHeaders,
  embedderPolicy,
  headersOfFile,
  inlineScriptOf,
} from "../../shared/app-headers.ts";
import { hasServer } from "../base/own-server.ts";

/** The types of the precached files (`globPatterns` in vite.config.ts), by extension. */
const contentTypes: Readonly<Record<string, string>> = {
  css: "text/css; charset=utf-8",
  html: "text/html; charset=utf-8",
  js: "text/javascript; charset=utf-8",
  svg: "image/svg+xml; charset=utf-8",
};

/**
 * Returns a response whose headers depend only on the build.
 * @param page the text of the build's index.html
 */
export async function createBuiltResponse(
  path: string,
  body: BodyInit | null,
  page: string,
): Promise<Response> {
  const extension = path.slice(path.lastIndexOf(".") + 1);
  // A static build has no headers of its own, and its host may allow framing.
  const ofApp = hasServer ? appHeaders(await hashOf(inlineScriptOf(page))) : {};
  const headers = new Headers(headersOfFile(path, ofApp));
  headers.set("content-type", contentTypes[extension] ?? "application/octet-stream");
  if (hasServer && extension === "js") headers.set(embedderPolicy.name, embedderPolicy.value);
  return new Response(body, { headers });
}

async function hashOf(text: string): Promise<string> {
  const digest = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(text));
  return btoa(String.fromCharCode(...new Uint8Array(digest)));
}
