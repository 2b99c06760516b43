/** A TCP proxy whose connections can die without notice, as after a change of the network. */
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

export interface SilentProxy {
  readonly url: string;
  /** Forwards nothing any more, and closes nothing. */
  fallSilent(): void;
  /** Closes the dead connections. New ones work. */
  recover(): void;
  stop(): void;
}

export async function startSilentProxy(serverUrl: string): Promise<SilentProxy> {
  const sockets = new Set<Socket>();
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
    stop() {
      closeAll();
      proxy.close();
    },
  };
}
