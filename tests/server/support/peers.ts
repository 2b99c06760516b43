/** Fake external peers, to which the relay sends the requests of its naras. */
import { once } from "node:events";
import { createServer as createHttpServer, type RequestListener } from "node:http";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { pingResponseOf } from "./relay.ts";

async function listen(server: Server, host = "127.0.0.1") {
  const sockets = new Set<Socket>();
  server.on("connection", (socket) => {
    sockets.add(socket);
    socket.on("error", () => {}).once("close", () => sockets.delete(socket));
  });
  await once(server.listen(0, host), "listening");
  const { port } = server.address() as AddressInfo;
  const stop = (): void => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  return { port, address: `${host}:${port}`, sockets, stop };
}

/**
 * Starts an HTTP server that responds like a nara. `requests` records the `Host` and path of each
 * request.
 */
export async function startHttpPeer(
  respond: RequestListener = (_, response) => response.end("hello"),
  pingResponseAt: (host: string) => string = () => pingResponseOf("peer"),
) {
  const requests: string[] = [];
  const server = createHttpServer((request, response) => {
    requests.push(`${request.headers.host} ${request.url}`);
    if (request.url === "/ping") response.end(pingResponseAt(request.headers.host ?? ""));
    else respond(request, response);
  });
  return { ...(await listen(server)), requests };
}

/**
 * Starts a TCP server that responds to `/ping` like a nara, and hands every other connection to
 * `respond`.
 */
export async function startRawPeer(
  respond: (socket: Socket) => void,
  ping = `HTTP/1.1 200 OK\r\n\r\n${pingResponseOf("peer")}`,
  host?: string,
) {
  const received: string[] = [];
  const server = createServer({ noDelay: true }, (socket) => {
    socket.on("data", (bytes) => received.push(bytes.toString("latin1")));
    socket.once("data", (first) => {
      if (String(first).startsWith("GET /ping ")) socket.end(ping);
      else respond(socket);
    });
  });
  return { ...(await listen(server, host)), received };
}
