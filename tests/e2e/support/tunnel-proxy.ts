/**
 * A reverse proxy that can refuse tunnels and the sockets of guests. Playwright cannot route the
 * sockets of a worker.
 */
import { once } from "node:events";
import { createServer, request } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { type Duplex, pipeline } from "node:stream";
import { WebSocketServer } from "ws";

/** @param ownPath a path that the proxy answers itself */
export async function createTunnelProxy(target: string, ownPath?: string) {
  const { hostname, port } = new URL(target);
  const webSockets = new WebSocketServer({ noServer: true });
  const upgraded: Duplex[] = [];
  let refusal: readonly [code: number, reason: string] | undefined;

  const proxy = createServer((incoming, outgoing) => {
    const { url: path, method, headers } = incoming;
    if (path === ownPath) return void outgoing.end();
    const sent = request({ hostname, port, path, method, headers }, (response) =>
      response.pipe(outgoing.writeHead(response.statusCode ?? 502, response.headers)),
    );
    incoming.pipe(sent).on("error", () => outgoing.destroy());
  });
  proxy.on("upgrade", (incoming, socket, head) => {
    upgraded.push(socket);
    const closing = /^\/(tunnel\b|mqtt\/)/.test(incoming.url ?? "") && refusal;
    if (closing)
      return webSockets.handleUpgrade(incoming, socket, head, (tunnel) => tunnel.close(...closing));
    const fields = Object.entries(incoming.headers).map(([name, value]) => `${name}: ${value}\r\n`);
    const upstream = connect(Number(port), hostname);
    upstream.write(`GET ${incoming.url} HTTP/1.1\r\n${fields.join("")}\r\n`);
    pipeline(socket, upstream, socket, () => {});
  });
  await once(proxy.listen(0, hostname), "listening");

  const disconnect = (): void => {
    for (const socket of upgraded.splice(0)) socket.destroy();
  };
  return {
    url: `http://${hostname}:${(proxy.address() as AddressInfo).port}`,
    /** Closes all WebSockets, and closes new tunnels with this code and reason. */
    refuseWith(code: number, reason: string): void {
      refusal = [code, reason];
      disconnect();
    },
    forward(): void {
      refusal = undefined;
    },
    async [Symbol.asyncDispose]() {
      disconnect();
      proxy.close().closeAllConnections();
    },
  };
}
