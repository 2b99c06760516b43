/**
 * A reverse proxy between the browser and the server, for fault injection. Unlike Playwright's
 * routing, it also intercepts the requests of workers.
 */
import { once } from "node:events";
import { createServer, type IncomingHttpHeaders, request, type ServerResponse } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { pipeline } from "node:stream";

export type Fault = (response: ServerResponse) => void;

const forAYear = { "cache-control": "max-age=31536000" };
export const faults = {
  "a lost connection": (response) => response.destroy(),
  "no response": () => {},
  "a captive portal page": (response) =>
    response.writeHead(200, { ...forAYear, "content-type": "text/html" }).end("<h1>Log in</h1>"),
  "a truncated script": (response) =>
    response.writeHead(200, { ...forAYear, "content-type": "text/javascript" }).end("const a = {"),
} satisfies Record<string, Fault>;

export interface Gateway {
  readonly url: string;
  /** Returns how many responses have been replaced by a fault. */
  faultCount(): number;
  /** Returns whether a nara has opened a WebSocket to the plaza. */
  hasReachedPlaza(): boolean;
  /**
   * Replaces the responses for matching paths by `fault`, at most `times` times. Overrides the
   * previous rule.
   */
  injectFault(paths: RegExp, fault: Fault, times?: number): void;
  clearFault(): void;
  forwardTo(serverUrl: string): void;
  /** Sets these headers on every forwarded response. Overrides the previous call. */
  setHeaders(headers: Readonly<Record<string, string>>): void;
  /**
   * Rewrites the challenge of new tunnels, so that it offers a protocol version that no page
   * supports.
   */
  changeTunnelVersion(): void;
  stop(): void;
}

/** @param rewrite changes the headers of each request */
export async function startGateway(
  serverUrl: string,
  rewrite = (headers: IncomingHttpHeaders) => headers,
): Promise<Gateway> {
  const host = "127.0.0.1";
  let { port } = new URL(serverUrl);
  let rule: { paths: RegExp; fault: Fault; times: number } | undefined;
  let ownHeaders = {};
  let faultCount = 0;
  let hasReachedPlaza = false;
  let hasOtherTunnelVersion = false;
  const gateway = createServer((incoming, response) => {
    const { url: path = "", method, headers } = incoming;
    if (rule?.paths.test(path) && rule.times-- > 0) {
      faultCount++;
      return rule.fault(response);
    }
    const forwarded = request({ host, port, path, method, headers: rewrite(headers) }, (upstream) =>
      pipeline(
        upstream,
        response.writeHead(upstream.statusCode ?? 502, { ...upstream.headers, ...ownHeaders }),
        () => {},
      ),
    );
    incoming.pipe(forwarded).on("error", () => response.destroy());
  });
  gateway.on("upgrade", ({ url, headers }, browser) => {
    hasReachedPlaza ||= headers["sec-websocket-protocol"]?.includes("mqtt") ?? false;
    const server = connect(Number(port), host);
    const lines = Object.entries(rewrite(headers)).map(([name, value]) => `${name}: ${value}\r\n`);
    server.write(`GET ${url} HTTP/1.1\r\n${lines.join("")}\r\n`);
    server.on("data", (bytes: Buffer) => {
      const offset = hasOtherTunnelVersion ? bytes.indexOf('"versions":[') : -1;
      if (offset >= 0) bytes.write('"versions":[0', offset);
    });
    pipeline(browser, server, browser, () => {});
  });
  await once(gateway.listen(0, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${(gateway.address() as AddressInfo).port}`,
    hasReachedPlaza: () => hasReachedPlaza,
    faultCount: () => faultCount,
    injectFault: (paths, fault, times = Infinity) => {
      rule = { paths, fault, times };
    },
    clearFault: () => {
      rule = undefined;
    },
    forwardTo: (url) => {
      port = new URL(url).port;
    },
    setHeaders: (headers) => {
      ownHeaders = headers;
    },
    changeTunnelVersion: () => {
      hasOtherTunnelVersion = true;
    },
    stop: () => gateway.close().closeAllConnections(),
  };
}
