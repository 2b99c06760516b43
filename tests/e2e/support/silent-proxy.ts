/**
 * A TCP proxy that simulates half-open connections, such as those left after a change of network.
 */
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

export interface SilentProxy {
  readonly url: string;
  /** Drops all traffic from now on, without closing any connection. */
  fallSilent(): void;
  /** Closes the half-open connections, and forwards new connections normally. */
  recover(): void;
  /** Returns what clients have sent since the last call. */
  takeRequests(): string;
  stop(): void;
}

export async function startSilentProxy(serverUrl: string): Promise<SilentProxy> {
  const sockets = new Set<Socket>();
  const requests: Buffer[] = [];
  let isSilent = false;
  const forward = (from: Socket, to: Socket): void => {
    sockets.add(from);
    from.on("data", (bytes) => isSilent || to.write(bytes));
    from.on("close", () => isSilent || to.end());
    from.on("error", () => {});
  };
  const closeAll = (): void => {
    for (const socket of sockets) socket.destroy();
  };
  const proxy = createServer((client) => {
    const server = connect(Number(new URL(serverUrl).port), "127.0.0.1");
    client.on("data", (bytes: Buffer) => requests.push(bytes));
    forward(client, server);
    forward(server, client);
  });
  await new Promise<void>((resolve) => void proxy.listen(0, "127.0.0.1", resolve));
  return {
    url: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    fallSilent() {
      isSilent = true;
    },
    recover() {
      closeAll();
      isSilent = false;
    },
    takeRequests: () => Buffer.concat(requests.splice(0)).toString("latin1"),
    stop() {
      closeAll();
      proxy.close();
    },
  };
}
