/**
 * A TCP proxy that emulates a slow network link. DevTools throttling is no substitute, because it
 * does not apply to the requests of a SharedWorker or a service worker.
 *
 * All connections share the bandwidth, with round-robin scheduling per packet. A new connection
 * first waits one round trip for its handshake. TLS, TCP slow start and packet loss are not
 * modelled.
 */
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

export interface LinkSpeed {
  /** The bandwidth in each direction. */
  readonly bitsPerS: number;
  readonly roundTripMs: number;
}

/** A slow mobile connection. */
export const slowSpeed: LinkSpeed = { bitsPerS: 1_600_000, roundTripMs: 150 };

export interface Link {
  readonly url: string;
  /**
   * Returns the HTTP bytes that have reached the browser, compressed and including headers.
   * WebSocket traffic is excluded.
   */
  httpBytes(): number;
  /** Returns the bytes that the WebSockets have carried in both directions, including handshakes. */
  webSocketBytes(): number;
  /** When the first request to open the plaza's WebSocket was sent, in Unix milliseconds. */
  plazaOpenedAtMs(): number | undefined;
  /** Changes the bandwidth in each direction. */
  setBandwidth(bitsPerS: number): void;
  close(): void;
}

const packetBytes = 1460;

export async function openLink(serverPort: number, speed: LinkSpeed): Promise<Link> {
  const [up, down] = [createDirection(speed), createDirection(speed)];
  let httpBytes = 0;
  let webSocketBytes = 0;
  let plazaOpenedAtMs: number | undefined;
  const sockets = new Set<Socket>();
  const proxy = createServer({ noDelay: true, allowHalfOpen: true }, (browser) => {
    const server = connect({ port: serverPort, host: "127.0.0.1", noDelay: true });
    let isWebSocket = false;
    for (const socket of [browser, server]) sockets.add(socket.on("error", () => {}));
    down.carry(server, browser, (packet) => {
      if (isWebSocket) webSocketBytes += packet.length;
      else httpBytes += packet.length;
    });
    setTimeout(() => {
      up.carry(browser, server, (packet) => {
        if (isWebSocket) webSocketBytes += packet.length;
      });
      browser.on("data", (data: Buffer) => {
        if (data.includes("GET /mqtt")) plazaOpenedAtMs ??= Date.now();
        isWebSocket ||= /^upgrade: websocket/im.test(data.toString("latin1"));
      });
    }, speed.roundTripMs);
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    httpBytes: () => httpBytes,
    webSocketBytes: () => webSocketBytes,
    plazaOpenedAtMs: () => plazaOpenedAtMs,
    setBandwidth(bitsPerS) {
      for (const direction of [up, down]) direction.setBandwidth(bitsPerS);
    },
    close() {
      proxy.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

interface Packet {
  readonly bytes: number;
  arrive(): void;
}

function createDirection({ bitsPerS, roundTripMs }: LinkSpeed) {
  /** Queued packets by sender. The order of the map is the round-robin order. */
  const queues = new Map<Socket, Packet[]>();
  /** The time at which the link finishes transmitting its current packet. */
  let freeAtMs = 0;

  /** Sends all packets that are due. There may be several, because timers can fire late. */
  const sendDue = (): void => {
    for (const [sender, queue] of queues) {
      const nowMs = performance.now();
      if (freeAtMs > nowMs) return void setTimeout(sendDue, freeAtMs - nowMs);
      const packet = queue.shift();
      queues.delete(sender);
      if (queue.length > 0) queues.set(sender, queue);
      if (packet === undefined) continue;
      freeAtMs += (8000 * packet.bytes) / bitsPerS;
      // All timers have the same delay, so packets arrive in order.
      setTimeout(packet.arrive, roundTripMs / 2);
    }
  };

  const send = (sender: Socket, packet: Packet): void => {
    const wasIdle = queues.size === 0;
    queues.set(sender, [...(queues.get(sender) ?? []), packet]);
    if (!wasIdle) return;
    freeAtMs = Math.max(freeAtMs, performance.now());
    sendDue();
  };

  return {
    setBandwidth(newBitsPerS: number): void {
      bitsPerS = newBitsPerS;
    },
    carry(from: Socket, to: Socket, onArrival: (packet: Buffer) => void): void {
      from.on("data", (data: Buffer) => {
        for (let start = 0; start < data.length; start += packetBytes) {
          const packet = data.subarray(start, start + packetBytes);
          const arrive = (): void => {
            onArrival(packet);
            to.write(packet);
          };
          send(from, { bytes: packet.length, arrive });
        }
      });
      for (const event of ["end", "error"]) {
        from.once(event, () => send(from, { bytes: 0, arrive: () => to.end() }));
      }
    },
  };
}
