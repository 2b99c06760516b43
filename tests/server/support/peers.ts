/** Servers outside the relay, which its naras call. */
import { once } from "node:events";
import { createServer as createHttpServer, type RequestListener } from "node:http";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { pingAnswerOf } from "./relay.ts";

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

/** `asked` has the `Host` and the path of each request. */
export async function startHttpPeer(
  answer: RequestListener = (_, response) => response.end("hello"),
  pingAnswerAt: (host: string) => string = () => pingAnswerOf("peer"),
) {
  const asked: string[] = [];
  const server = createHttpServer((request, response) => {
    asked.push(`${request.headers.host} ${request.url}`);
    if (request.url === "/ping") response.end(pingAnswerAt(request.headers.host ?? ""));
    else answer(request, response);
  });
  return { ...(await listen(server)), asked };
}

/** Answers `/ping` like a nara, and leaves the connection of each other request to `answer`. */
export async function startRawPeer(
  answer: (socket: Socket) => void,
  ping = `HTTP/1.1 200 OK\r\n\r\n${pingAnswerOf("peer")}`,
  host?: string,
) {
  const heard: string[] = [];
  const server = createServer({ noDelay: true }, (socket) => {
    socket.on("data", (bytes) => heard.push(bytes.toString("latin1")));
    socket.once("data", (first) => {
      if (String(first).startsWith("GET /ping ")) socket.end(ping);
      else answer(socket);
    });
  });
  return { ...(await listen(server, host)), heard };
}
