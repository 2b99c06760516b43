import { createServer, Socket } from "node:net";
import { expect, test } from "vitest";
import { maxUnfinishedHandshakes } from "../limits.ts";
import { createConnectionLimit, quarterPerSource } from "./connections.ts";
import { createSourceOf } from "./sources.ts";
import { limitTlsHandshakes } from "./tls-handshakes.ts";

function stage() {
  const begun: Socket[] = [];
  const server = createServer((socket) => void begun.push(socket));
  const sourceOf = createSourceOf([]);
  limitTlsHandshakes(server, sourceOf);
  createConnectionLimit({ limits: quarterPerSource(1_000), sourceOf, onRefused: () => {} })(server);
  const accept = (remoteAddress?: string): Socket => {
    const socket = new Socket();
    Object.defineProperties(socket, {
      remoteAddress: { value: remoteAddress },
      remotePort: { value: 50_000 },
    });
    server.emit("connection", socket);
    return socket;
  };
  return { begun, accept };
}

const closed = (socket: Socket): Promise<void> =>
  new Promise((resolve) => void socket.once("close", () => resolve()).destroy());

test("connections that are reset and opened again from the same port do not use up the handshakes of their source", async () => {
  const { begun, accept } = stage();
  // The server has not noticed yet that the client has reset them.
  const sockets = Array.from({ length: 2 * maxUnfinishedHandshakes }, () => accept("192.0.2.1"));
  expect(begun).toHaveLength(maxUnfinishedHandshakes);
  await Promise.all(sockets.map(closed));
  const next = accept("192.0.2.1");
  expect(begun.at(-1)).toBe(next);
  await closed(next);
});

test("a connection that was reset before the server accepts it is closed", () => {
  const { begun, accept } = stage();
  expect(accept(undefined).destroyed).toBe(true);
  expect(begun).toEqual([]);
});
