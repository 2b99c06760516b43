/**
 * A third-party website that embeds naras. It runs on `localhost` and the server on 127.0.0.1, so
 * browsers treat them as different sites.
 */
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";

export interface Website {
  readonly url: string;
  /** The HTML that is inserted into the body of the website's page. */
  html: string;
  /** The Content-Security-Policy header, or "" for none. */
  policy: string;
  stop(): void;
}

export async function startWebsite(): Promise<Website> {
  const server = createServer((_, response) => {
    response.setHeader("content-type", "text/html; charset=utf-8");
    response.setHeader("content-security-policy", website.policy);
    response.end(`<!doctype html><title>A blog</title><p>Hello</p>${website.html}`);
  });
  await new Promise<void>((resolve) => void server.listen(0, "127.0.0.1", resolve));
  const website: Website = {
    url: `http://localhost:${(server.address() as AddressInfo).port}`,
    html: "",
    policy: "",
    stop() {
      server.closeAllConnections();
      server.close();
    },
  };
  return website;
}
