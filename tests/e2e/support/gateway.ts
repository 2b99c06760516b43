/** Stands between browser and server, and spoils answers. Unlike Playwright, it also sees workers. */
import { once } from "node:events";
import { createServer, request, type ServerResponse } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { pipeline } from "node:stream";

export type Fault = (answer: ServerResponse) => void;

const forAYear = { "cache-control": "max-age=31536000" };
export const faults = {
  "a lost connection": (answer) => answer.destroy(),
  "no answer": () => {},
  "a foreign page": (answer) =>
    answer.writeHead(200, { ...forAYear, "content-type": "text/html" }).end("<h1>Log in</h1>"),
  "half a script": (answer) =>
    answer.writeHead(200, { ...forAYear, "content-type": "text/javascript" }).end("const a = {"),
} satisfies Record<string, Fault>;

export interface Gateway {
  readonly url: string;
  /** How many answers were spoiled. */
  spoiled(): number;
  spoil(paths: RegExp, fault: Fault, times?: number): void;
  repair(): void;
  forwardTo(serverUrl: string): void;
  /** New tunnels get a challenge with a version that no page speaks. */
  changeTunnelVersion(): void;
  stop(): void;
}

export async function startGateway(serverUrl: string): Promise<Gateway> {
  const host = "127.0.0.1";
  let { port } = new URL(serverUrl);
  let rule: { paths: RegExp; fault: Fault; times: number } | undefined;
  let spoiled = 0;
  let hasOtherTunnelVersion = false;
  const gateway = createServer((asked, answer) => {
    const { url: path = "", method, headers } = asked;
    if (rule?.paths.test(path) && rule.times-- > 0) {
      spoiled++;
      return rule.fault(answer);
    }
    const forwarded = request({ host, port, path, method, headers }, (got) =>
      pipeline(got, answer.writeHead(got.statusCode ?? 502, got.headers), () => {}),
    );
    asked.pipe(forwarded).on("error", () => answer.destroy());
  });
  gateway.on("upgrade", ({ url, headers }, browser) => {
    const server = connect(Number(port), host);
    const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
    server.write(`GET ${url} HTTP/1.1\r\n${lines.join("")}\r\n`);
    server.on("data", (bytes: Buffer) => {
      const at = hasOtherTunnelVersion ? bytes.indexOf('"versions":[') : -1;
      if (at >= 0) bytes.write('"versions":[0', at);
    });
    pipeline(browser, server, browser, () => {});
  });
  await once(gateway.listen(0, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${(gateway.address() as AddressInfo).port}`,
    spoiled: () => spoiled,
    spoil: (paths, fault, times = Infinity) => {
      rule = { paths, fault, times };
    },
    repair: () => {
      rule = undefined;
    },
    forwardTo: (url) => {
      port = new URL(url).port;
    },
    changeTunnelVersion: () => {
      hasOtherTunnelVersion = true;
    },
    stop: () => gateway.close().closeAllConnections(),
  };
}
