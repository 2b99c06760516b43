import { spawn } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import "../bench/attacks/watch-attack.ts";

test("the record of an attack has the connections that failed, and the servers' logs", async ({
  task,
}) => {
  const server = createServer((socket) => socket.end()).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const { address: host, port } = server.address() as AddressInfo;

  await once(connect({ host, port }).resume(), "close");
  // The local port is taken, so this one never leaves.
  await once(connect({ host, port, localAddress: host, localPort: port }), "error");
  await once(spawn(process.execPath, ["-e", 'console.error("broken")']), "close");

  expect(task.meta.attack).toEqual({ connections: 2, unsent: 1, log: "broken\n" });
});
