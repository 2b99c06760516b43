/**
 * Generates attack traffic against a server that this benchmark started
 * (docs/explanation/threat-model.md). All connections use loopback addresses and a limited rate.
 * Most connections pick a random address in 127.0.0.0/8, to simulate many attackers.
 */
import { randomBytes } from "node:crypto";
import { Agent, request } from "node:http";
import { connect, type Socket } from "node:net";
import mqttPacket from "mqtt-packet";
import { WebSocket } from "ws";
import { createSystemClock } from "../../src/adapters/clock.ts";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { createTunnelClient } from "../../src/adapters/mesh/tunnel-client.ts";
import { createSystemRandom } from "../../src/adapters/random.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { encodeSyncEvent, newSyncEvent, signSyncEvent } from "../../src/nara/events/sync-event.ts";
import { signRequest } from "../../src/nara/mesh/wire/auth.ts";
import { authorizationOf } from "../../src/relay/mesh/addresses.ts";

export interface AttackTarget {
  readonly httpPort: number;
  readonly mqttPort: number;
  /** The addresses of the naras that are reachable over the mesh. */
  readonly meshAddresses: readonly string[];
  /** Names of the naras that are online. */
  readonly names: readonly string[];
}

export interface RunningAttacks {
  /** Returns the number of attempts, by attack name. */
  counts(): Readonly<Record<string, number>>;
  /** Returns descriptions of the attacks that succeeded. */
  successes(): readonly string[];
  stop(): void;
}

const clock = createSystemClock();
const crypto = createNobleCrypto();
/** The slow attacks open no further connections while more than this many are open. */
const maxOpenConnections = 1_500;

export function startAttacks(target: AttackTarget): RunningAttacks {
  const counts: Record<string, number> = {};
  const successes: string[] = [];
  const open = new Set<{ destroy(): void }>();
  const timers: NodeJS.Timeout[] = [];
  let isStopped = false;

  const repeat = (name: string, intervalMs: number, attack: () => void): void => {
    counts[name] = 0;
    timers.push(
      setInterval(() => {
        counts[name] = (counts[name] ?? 0) + 1;
        attack();
      }, intervalMs),
    );
  };
  const openConnection = (port: number, localAddress = attackerAddress()): Socket => {
    const socket = connect({
      port,
      host: "127.0.0.1",
      localAddress,
      allowHalfOpen: true,
    });
    socket.setNoDelay(true);
    socket.on("error", () => {});
    socket.resume();
    open.add(socket);
    socket.once("close", () => open.delete(socket));
    return socket;
  };
  /** Sends single bytes until the server closes the connection. */
  const sendByteByByte = (socket: Socket): void => {
    const timer = setInterval(() => {
      if (isStopped || socket.destroyed || !socket.writable) return clearInterval(timer);
      for (let index = 0; index < 50; index++) socket.write("x");
    }, 20);
  };

  repeat("an MQTT packet in one-byte chunks", 200, () => {
    if (open.size > maxOpenConnections) return;
    const socket = openConnection(target.mqttPort);
    socket.write(connectAs(`drip-${randomBytes(4).toString("hex")}`));
    // The fixed header of a 256 KB PUBLISH packet. The rest follows byte by byte.
    socket.write(Buffer.from([0x30, 0x80, 0x80, 0x10]));
    sendByteByByte(socket);
  });
  repeat("a request body in one-byte chunks", 500, () => {
    if (open.size > maxOpenConnections) return;
    const { port, username } = new URL(`http://${randomItem(target.meshAddresses)}`);
    const socket = openConnection(Number(port));
    socket.write(
      `POST /gossip/zine HTTP/1.1\r\nHost: localhost\r\nAuthorization: ${authorizationOf(username)}\r\nContent-Length: 4000000\r\n\r\n`,
    );
    sendByteByByte(socket);
  });
  repeat("a half-open upgrade", 50, () => {
    if (open.size > maxOpenConnections) return;
    openConnection(target.httpPort).end(
      "GET /nowhere HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n" +
        "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n",
    );
  });
  repeat("a cross-origin WebSocket", 200, () => {
    for (const path of ["/mqtt", "/tunnel"]) {
      const socket = new WebSocket(`ws://127.0.0.1:${target.httpPort}${path}`, {
        headers: { host: "evil.example", origin: "http://evil.example" },
        localAddress: attackerAddress(),
      });
      socket.on("error", () => {});
      socket.on("message", () =>
        successes.push(`a cross-origin WebSocket received a message at ${path}`),
      );
      setTimeout(() => socket.terminate(), 3_000);
    }
  });
  repeat("a connection with the client id of another nara", 300, () => {
    const socket = openConnection(target.mqttPort);
    socket.write(connectAs(randomItem(target.names)));
    setTimeout(() => socket.destroy(), 2_000);
  });

  const flooder = "127.67.0.1";
  const manyTimes = (bytes: Buffer | string): Buffer => Buffer.alloc(20_000 * bytes.length, bytes);
  const message = { cmd: "publish", topic: "nara/plaza/social", payload: "{}" } as const;
  const messages = manyTimes(mqttPacket.generate({ ...message, ...plainDelivery }));
  const requests = manyTimes("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");
  repeat("a flood of messages and requests from one client IP", 500, () => {
    const [toPlaza, toPage] = [target.mqttPort, target.httpPort].map((port) =>
      openConnection(port, flooder),
    );
    toPlaza?.end(Buffer.concat([connectAs("flooder"), messages]));
    toPage?.end(requests);
  });

  const agent = new Agent({ keepAlive: true, maxSockets: 20 });
  repeat("a request for all events from a Sybil identity", 20, () => {
    const name = `free-${randomBytes(5).toString("hex")}`;
    const keyPair = crypto.keyPair(randomBytes(32));
    const [method, path] = ["POST", "/events/sync"];
    const body = JSON.stringify({ from: name, mode: "sample", sample_size: 5000 });
    const headers = signRequest({ name, keyPair }, clock.nowNs(), { method, path });
    const outgoing = request(`http://${randomItem(target.meshAddresses)}`, {
      agent,
      method,
      path,
      headers: { ...Object.fromEntries(headers), "content-length": body.length },
    });
    outgoing.on("error", () => {});
    outgoing.on("response", (response) => response.resume());
    outgoing.end(body);
  });

  const hostile = createHostileNara(target, successes);
  repeat("an SSRF request to the server's own network", 1_000, hostile.attack);

  return {
    counts: () => counts,
    successes: () => successes,
    stop: () => {
      isStopped = true;
      for (const timer of timers) clearInterval(timer);
      for (const connection of open) connection.destroy();
      agent.destroy();
      hostile.stop();
    },
  };
}

/**
 * Creates a hostile nara with a tunnel, which tries two attacks:
 * - SSRF: it announces the server's HTTP port as its mesh address, and sends a request to that
 *   address through the relay.
 * - XSS: it responds to mesh requests with an HTML page, which the relay must not serve.
 */
function createHostileNara({ httpPort, mqttPort }: AttackTarget, successes: string[]) {
  const name = "hostile";
  const keyPair = crypto.keyPair(randomBytes(32));
  const publicKey = Buffer.from(keyPair.publicKey).toString("base64");
  const client = createTunnelClient({
    url: `ws://127.0.0.1:${httpPort}/tunnel`,
    identity: { name, id: "A1ice", keyPair },
    clock,
    random: createSystemRandom(),
    openSocket: (url, protocol) => new WebSocket(url, protocol) as unknown as globalThis.WebSocket,
  });
  client.serve(async () => ({
    status: 200,
    headers: new Map([["content-type", "text/html"]]),
    body: utf8("<script>alert(1)</script>"),
  }));
  const plaza = connect(mqttPort, "127.0.0.1");
  plaza.on("error", () => {});
  plaza.resume();
  plaza.write(connectAs(name));
  const requestOwnWebPage = (): void => {
    if (client.address() === undefined) return;
    const outgoing = request(`http://${client.address()}/`);
    outgoing.on("error", () => {});
    outgoing.on("response", (response) => {
      response.resume();
      if (response.statusCode === 200) successes.push("a nara served a web page");
    });
    outgoing.end();
  };
  return {
    attack: () => {
      const meshIp = `127.0.0.1:${httpPort}`;
      const event = newSyncEvent("hey-there", clock.nowNs(), {
        From: name,
        PublicKey: publicKey,
        MeshIP: meshIp,
      });
      const topic = "nara/plaza/hey_there";
      const payload = encodeSyncEvent(signSyncEvent(event, name, keyPair));
      plaza.write(mqttPacket.generate({ cmd: "publish", topic, payload, ...plainDelivery }));
      const pageRequest = {
        method: "GET",
        target: "/",
        headers: new Map(),
        body: new Uint8Array(),
      };
      void client
        .send(`http://${meshIp}`, pageRequest, { deadlineMs: 5_000, maxBodyBytes: 1_000_000 })
        .then((response) => {
          if (response.ok) successes.push("the server's own page was reached through a tunnel");
        });
      requestOwnWebPage();
    },
    stop: () => {
      client.stop();
      plaza.destroy();
    },
  };
}

const plainDelivery = { qos: 0, dup: false, retain: false } as const;

const connectAs = (clientId: string): Buffer =>
  mqttPacket.generate({
    cmd: "connect",
    protocolId: "MQTT",
    protocolVersion: 4,
    clean: true,
    clientId,
    keepalive: 60,
  });

/** Returns a random address in 127.66.0.0/16. */
function attackerAddress(): string {
  const [third = 0, fourth = 0] = randomBytes(2);
  return `127.66.${third}.${Math.max(1, fourth)}`;
}

function randomItem<Value>(values: readonly Value[]): Value {
  const value = values[Math.floor(Math.random() * values.length)];
  if (value === undefined) throw new Error("the list is empty");
  return value;
}
