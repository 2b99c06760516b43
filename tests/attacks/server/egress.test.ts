/** Attempts to reach forbidden targets through the relay, and hostile answers from outside. */
import { once } from "node:events";
import { createServer as createHttpServer, type RequestListener } from "node:http";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { afterEach, expect, test } from "vitest";
import type { MeshRequest } from "../../../src/nara/base/mesh-transport.ts";
import { utf8 } from "../../../src/nara/codec/utf8.ts";
import { unlimitedSource } from "../../../src/server/entry/sources.ts";
import { readEgressList } from "../../../src/server/relay/egress-list.ts";
import { type EgressLimits, egressLimits } from "../../../src/server/relay/limits.ts";
import { createOpenInternet } from "../../../src/server/relay/open-internet.ts";
import type { RelayMeshParts } from "../../../src/server/relay/relay-mesh.ts";
import {
  createAnnouncedNarasWith,
  echo,
  entriesBehindProxy,
  openTestRelay,
  pingAnswerOf,
  waitUntil,
} from "../../../src/server/relay/testing.ts";
import { encodeFrame, type TunnelFrame } from "../../../src/tunnel/frames.ts";
import { streamLimits } from "../../../src/tunnel/streams.ts";

let stops: (() => unknown)[] = [];
afterEach(async () => {
  for (const stop of stops.reverse()) await stop();
  stops = [];
});

const readList = (text: string) => {
  const read = readEgressList(text);
  if (!read.ok) throw new Error(read.refusal);
  return read.value;
};
/** All servers in these tests answer /ping as this nara, and it announced all addresses. */
const peerPing = pingAnswerOf("bob", 2);
const peerKey = (JSON.parse(peerPing) as { public_key: string }).public_key;

/** @param announced addresses from verified hey_theres. */
async function openRelay(
  announced: readonly string[],
  parts: Partial<RelayMeshParts> = {},
  names: Readonly<Record<string, readonly string[]>> = {},
) {
  const lookedUp: string[] = [];
  const relay = await openTestRelay({
    announcements: createAnnouncedNarasWith(
      announced.map((meshIp, at) => {
        return { name: at === 0 ? "bob" : `bob-${at}`, publicKey: peerKey, meshIp };
      }),
    ),
    resolve: async (host) => {
      lookedUp.push(host);
      return names[host] ?? [];
    },
    ...parts,
  });
  stops.push(relay.stop);
  const { client } = await relay.join("mallory", 9);
  const ask = async (authority: string, request: Partial<MeshRequest> = {}): Promise<string> => {
    const answer = await client.send(
      `http://${authority}`,
      { ...question, ...request },
      { deadlineMs: 20_000, maxBodyBytes: 8 * 1024 * 1024 },
    );
    if (!answer.ok) return `${answer.refusal.type}: ${answer.refusal.why}`;
    return `${answer.value.status} ${Buffer.from(answer.value.body)}`;
  };
  return { ...relay, ask, lookedUp, client };
}

const question: MeshRequest = {
  method: "GET",
  target: "/coordinates",
  headers: new Map(),
  body: new Uint8Array(),
};

async function listen(server: Server, host = "127.0.0.1"): Promise<number> {
  server.listen(0, host);
  await once(server, "listening");
  return (server.address() as AddressInfo).port;
}
/** @param ping its answer to `/ping`. */
async function startHttpPeer(answer: RequestListener, ping: () => string = () => peerPing) {
  const asked: string[] = [];
  const server = createHttpServer((request, response) => {
    asked.push(`${request.headers.host} ${request.url}`);
    if (request.url === "/ping") response.end(ping());
    else answer(request, response);
  });
  const port = await listen(server);
  stops.push(() => {
    server.close();
    server.closeAllConnections();
  });
  return { port, asked };
}
/** A server that sends the bytes of `answer` to every request except `/ping`. */
async function startRawPeer(
  answer: string,
  then: (socket: Socket) => void = (socket) => socket.end(),
) {
  const heard: Buffer[] = [];
  const sockets = new Set<Socket>();
  const openSockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    socket.on("error", () => {});
    socket.once("data", (first: Buffer) => {
      if (first.toString("latin1").startsWith("GET /ping ")) {
        return socket.end(`HTTP/1.1 200 OK\r\n\r\n${peerPing}`);
      }
      openSockets.add(socket);
      heard.push(first);
      socket.on("data", (bytes) => heard.push(bytes));
      socket.write(answer, "latin1");
      then(socket);
    });
  });
  const port = await listen(server);
  stops.push(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return { port, askers: openSockets, heard: () => Buffer.concat(heard).toString("latin1") };
}
const forbiddenAnswer = "unreachable: the relay does not allow this address";
const loopback = readList("127.0.0.0/8");
/** Loopback counts as the open internet, so that a test can announce a server of its own. */
const allowAll = async () => () => true;

test("addresses that no nara announced cannot be reached, and their names are not looked up", async () => {
  const peer = await startHttpPeer((_, response) => response.end("secret"));
  const relay = await openRelay(["8.8.8.8:7433"]);
  for (const authority of [
    `127.0.0.1:${peer.port}`,
    `localhost:${peer.port}`,
    "1.1.1.1:7433",
    "8.8.8.8:80",
    "internal.example:7433",
  ]) {
    expect(await relay.ask(authority), authority).toBe(forbiddenAnswer);
  }
  expect(relay.lookedUp).toEqual([]);
  expect(peer.asked).toEqual([]);
  expect(relay.refusals("egress: announced by nobody")).toBe(5);
});

test("announced ports of other services, such as mail and SSH, cannot be reached", async () => {
  const announced = ["8.8.8.8:25", "8.8.8.8:22", "mail.example:465"];
  const relay = await openRelay(announced, {}, { "mail.example": ["8.8.8.8"] });
  for (const authority of announced) expect(await relay.ask(authority)).toBe(forbiddenAnswer);
  expect(relay.refusals("egress: a port of no nara")).toBe(3);
  expect(relay.lookedUp).toEqual([]);
});

test("announced private addresses cannot be reached, in any notation", async () => {
  const peer = await startHttpPeer((_, response) => response.end("secret"));
  const inside = [
    `127.0.0.1:${peer.port}`,
    `[::1]:${peer.port}`,
    `[::ffff:7f00:1]:${peer.port}`,
    `[64:ff9b::7f00:1]:${peer.port}`,
    "10.0.0.1:7433",
    "100.64.0.1:7433",
    "169.254.169.254:80",
    "[fd00:ec2::254]:80",
  ];
  const relay = await openRelay(inside);
  const written = [
    ...inside,
    `2130706433:${peer.port}`,
    `0x7f.1:${peer.port}`,
    `0177.0.0.1:${peer.port}`,
    `[::ffff:127.0.0.1]:${peer.port}`,
    `[64:ff9b::127.0.0.1]:${peer.port}`,
    "169.254.169.254",
  ];
  for (const authority of written)
    expect(await relay.ask(authority), authority).toBe(forbiddenAnswer);
  expect(peer.asked).toEqual([]);
  expect(relay.refusals("egress: a forbidden range")).toBe(written.length);
});

test("a host name with a private address is refused, even if it has a public one too", async () => {
  const peer = await startHttpPeer((_, response) => response.end("secret"));
  const hosts = {
    "one.example": ["127.0.0.1"],
    "two.example": ["8.8.8.8", "127.0.0.1"],
    "six.example": ["::ffff:127.0.0.1"],
    "nat.example": ["64:ff9b::7f00:1"],
    "zone.example": ["fe80::1%lo"],
  };
  const announced = Object.keys(hosts).map((host) => `${host}:${peer.port}`);
  const relay = await openRelay([...announced, "nowhere.example:7433"], {}, hosts);
  for (const authority of announced) expect(await relay.ask(authority)).toBe(forbiddenAnswer);
  expect(await relay.ask("nowhere.example:7433")).toMatch(/^unreachable/);
  expect(relay.refusals("egress: a forbidden range")).toBe(announced.length);
  expect(relay.refusals("egress: unknown host")).toBe(1);
  expect(peer.asked).toEqual([]);
});

test("the relay connects to the address that it checked, even if the name changes", async () => {
  const peer = await startHttpPeer((_, response) => response.end("hello"));
  const answers = [["127.0.0.1"], ["10.0.0.1"]];
  const relay = await openRelay([`peer.example:${peer.port}`], {
    allowEgress: readList("127.0.0.1"),
    resolve: async () => answers.shift() ?? [],
  });
  expect(await relay.ask(`peer.example:${peer.port}`)).toBe("200 hello");
  const asked = ["/ping", "/coordinates"].map((path) => `peer.example:${peer.port} ${path}`);
  expect(peer.asked).toEqual(asked);
  expect(await relay.ask(`peer.example:${peer.port}`)).toBe(forbiddenAnswer);
  expect(peer.asked).toEqual(asked);
});

test("a server that is not a nara receives one request for /ping and nothing else", async () => {
  const peer = await startHttpPeer(
    (_, response) => response.end("secret"),
    () => "<html>no nara</html>",
  );
  const authority = `127.0.0.1:${peer.port}`;
  for (const parts of [{ openInternet: allowAll }, { allowEgress: loopback }]) {
    const relay = await openRelay([authority], parts);
    peer.asked.length = 0;
    for (const request of [{}, { method: "POST", target: "/dm", body: utf8("x") }, {}]) {
      expect(await relay.ask(authority, request)).toMatch(/^unreachable/);
    }
    expect(peer.asked).toEqual([`${authority} /ping`]);
    expect(relay.refusals("egress: no nara answers there")).toBe(3);
  }
});

test("a server at an announced address must have the name and key of the nara that announced it", async () => {
  let says = peerPing;
  const peer = await startHttpPeer(
    (_, response) => response.end("hello"),
    () => says,
  );
  const authority = `127.0.0.1:${peer.port}`;
  const askAsNewcomer = async (): Promise<string> =>
    (await openRelay([authority], { openInternet: allowAll })).ask(authority);
  expect(await askAsNewcomer()).toBe("200 hello");
  for (const wrong of [pingAnswerOf("bob", 3), pingAnswerOf("carol", 2)]) {
    says = wrong;
    expect(await askAsNewcomer()).toMatch(/^unreachable/);
  }
  const listedOnly = await openRelay([], { allowEgress: loopback });
  expect(await listedOnly.ask(authority)).toBe("200 hello");
});

test("the relay sends only requests of the nara protocol", async () => {
  const peer = await startHttpPeer((_, response) => response.end("secret"));
  const relay = await openRelay([], { allowEgress: loopback });
  const requests = [
    { target: "/" },
    { target: "/admin/delete?all=1" },
    { method: "DELETE", target: "/dm" },
    { method: "POST", target: "/world/start" },
    { method: "POST", target: "/api/events/import" },
    { target: `/ping?${"x".repeat(10_000)}` },
  ];
  for (const request of requests) {
    expect(await relay.ask(`127.0.0.1:${peer.port}`, request)).toBe(forbiddenAnswer);
  }
  expect(peer.asked).toEqual([]);
  expect(relay.refusals("egress: not a request of the mesh")).toBe(requests.length);
});

test("the server's own addresses and networks cannot be reached, even public ones", async () => {
  const announced = ["8.8.8.8:7433", "8.8.8.9:7433", "9.9.9.9:7433", "bob.example:7433"];
  const names = { "relay.example": ["9.9.9.9"], "bob.example": ["9.9.9.9"] };
  const relay = await openRelay(
    announced,
    {
      openInternet: createOpenInternet({
        nowMs: () => 0,
        publicHosts: ["relay.example"],
        resolve: async (host) => new Map(Object.entries(names)).get(host) ?? [],
        interfaceNetworks: () => ["8.8.8.8/24"],
      }),
    },
    names,
  );
  for (const authority of announced) expect(await relay.ask(authority)).toBe(forbiddenAnswer);
  expect(relay.refusals("egress: a forbidden range")).toBe(announced.length);
});

test("a /ping of a nara is sent once, and only headers of the nara protocol are sent", async () => {
  const heads: string[] = [];
  const peer = await startHttpPeer((request, response) => {
    heads.push(Object.keys(request.headers).sort().join(" "));
    response.end("hello");
  });
  const authority = `127.0.0.1:${peer.port}`;
  const relay = await openRelay([], { allowEgress: loopback });
  expect(await relay.ask(authority, { target: "/ping" })).toBe(`200 ${peerPing}`);
  expect(peer.asked).toEqual([`${authority} /ping`]);
  const names = ["user-agent", "accept", "cookie", "location", "cache-control", "x-nara-from"];
  const headers = new Map(names.map((name) => [name, "x"]));
  expect(await relay.ask(authority, { headers })).toBe("200 hello");
  expect(heads).toEqual(["connection host x-nara-from"]);
});

test("requests to one target and the number of targets are limited", async () => {
  const peers = await Promise.all(
    [1, 2, 3].map(() => startHttpPeer((_, response) => response.end())),
  );
  const [first = "", second = "", third = ""] = peers.map(({ port }) => `127.0.0.1:${port}`);
  const relay = await openRelay([], {
    allowEgress: loopback,
    // Without limits for their source, these naras share only the target.
    entries: { ...entriesBehindProxy(), sourceOf: () => unlimitedSource },
    egressLimits: {
      ...egressLimits,
      targetsPerMinute: 2,
      requestsPerMinuteToTarget: 3,
      toTarget: { perSecond: 1e-3, burst: 5 },
    },
  });
  const busy = "unreachable: too many open requests";
  const { client } = await relay.join("alice", 1);
  const askAsAlice = async (authority: string): Promise<boolean> =>
    (
      await client.send(`http://${authority}`, question, {
        deadlineMs: 20_000,
        maxBodyBytes: 1_000,
      })
    ).ok;

  for (let count = 0; count < 3; count++) expect(await relay.ask(first)).toBe("200 ");
  expect(await relay.ask(first)).toBe(busy);
  expect(relay.refusals("egress: too many requests")).toBe(1);
  expect([await askAsAlice(first), await askAsAlice(first), await askAsAlice(first)]).toEqual([
    true,
    true,
    false,
  ]);
  expect(relay.refusals("egress: too many requests to one target")).toBe(1);

  expect(await relay.ask(second)).toBe("200 ");
  for (let count = 0; count < 2; count++) expect(await relay.ask(third)).toBe(busy);
  expect(relay.refusals("egress: too many targets")).toBe(2);
  expect(peers[2]?.asked).toEqual([]);
});

/** A relay with three naras from one source, and alice from another one. */
async function openCrowdedRelay(limits: Partial<EgressLimits>) {
  const relay = await openRelay([], {
    allowEgress: loopback,
    entries: entriesBehindProxy(),
    egressLimits: { ...egressLimits, ...limits },
  });
  const joinFrom = async (source: string, name: string, key: number) => {
    const { client } = await relay.join(name, key, undefined, source);
    return async (port: number): Promise<boolean> => {
      const bounds = { deadlineMs: 20_000, maxBodyBytes: 1_000 };
      return (await client.send(`http://127.0.0.1:${port}`, question, bounds)).ok;
    };
  };
  const crowd = [
    await joinFrom("203.0.113.7", "eve", 6),
    await joinFrom("203.0.113.7", "trudy", 7),
    await joinFrom("203.0.113.7", "oscar", 8),
  ];
  return { ...relay, joinFrom, crowd, askAsAlice: await joinFrom("203.0.113.8", "alice", 1) };
}

test("one source cannot use up the budget of all naras for one target outside", async () => {
  const peer = await startHttpPeer((_, response) => response.end());
  const relay = await openCrowdedRelay({ toTarget: { perSecond: 1e-3, burst: 20 } });
  const answers: boolean[] = [];
  for (const ask of relay.crowd) {
    for (let count = 0; count < 10; count++) answers.push(await ask(peer.port));
  }
  expect(answers.filter((isAnswered) => isAnswered)).toHaveLength(5);
  expect(relay.refusals("egress: too many requests to one target")).toBe(25);
  expect(await relay.askAsAlice(peer.port)).toBe(true);
});

test("one source cannot use up the budget of all naras for one machine outside", async () => {
  const peers = await Promise.all(
    Array.from({ length: 9 }, () => startHttpPeer((_, response) => response.end())),
  );
  const few = { perSecond: 1e-3, burst: 20 };
  for (const limits of [{ toAddress: few }, { pingsToAddress: few }]) {
    const relay = await openCrowdedRelay(limits);
    const answers: boolean[] = [];
    for (const [at, { port }] of peers.entries()) {
      answers.push((await relay.crowd[at % 3]?.(port)) ?? false);
    }
    expect(answers).toEqual([...Array(5).fill(true), ...Array(4).fill(false)]);
    expect(await relay.askAsAlice(peers[8]?.port ?? 0)).toBe(true);
  }
});

test("many addresses cannot use up the requests of another address to a nara outside", async () => {
  const peer = await startHttpPeer((_, response) => response.end());
  const few = { perSecond: 1e-3, burst: 40 };
  for (const limits of [{ toTarget: few }, { toAddress: few }]) {
    const relay = await openCrowdedRelay(limits);
    for (let at = 0; at < 5; at++) {
      const ask = await relay.joinFrom(`198.51.100.${at}`, `eve-${at}`, 20 + at);
      for (let count = 0; count < 12; count++) await ask(peer.port);
    }
    expect([await relay.askAsAlice(peer.port), await relay.askAsAlice(peer.port)]).toEqual([
      true,
      false,
    ]);
  }
});

test("one source cannot use up the connections of all naras to the outside", async () => {
  const silent = await startRawPeer("", () => {});
  const peer = await startHttpPeer((_, response) => response.end());
  const relay = await openCrowdedRelay({ maxOpenOfAll: 8 });
  const held = relay.crowd.slice(0, 2).map((ask) => ask(silent.port));
  await waitUntil(() => silent.askers.size === 2);
  expect(await relay.crowd[2]?.(peer.port)).toBe(false);
  expect(relay.refusals("egress: too many at once")).toBe(1);
  expect(await relay.askAsAlice(peer.port)).toBe(true);
  for (const socket of silent.askers) socket.destroy();
  await Promise.all(held);
  expect(await relay.crowd[2]?.(peer.port)).toBe(true);
});

test("requests from a few sources cannot keep a nara from another source from calling others", async () => {
  const silent = await startRawPeer("", () => {});
  const peer = await startHttpPeer((_, response) => response.end());
  const relay = await openCrowdedRelay({ maxOpenOfAll: 8 });
  const held: Promise<boolean>[] = [];
  for (let count = 0; count < 4; count++) {
    const ask = await relay.joinFrom(`198.51.100.${count}`, `eve-${count}`, count + 20);
    held.push(ask(silent.port), ask(silent.port));
  }
  await waitUntil(() => silent.askers.size === 8);
  expect(await relay.askAsAlice(peer.port)).toBe(true);
  expect(relay.refusals("egress: too many at once")).toBe(1);
  for (const socket of silent.askers) socket.destroy();
  await Promise.all(held);
});

test("cancelled requests count until the relay has finished the lookup of their target", async () => {
  const answers: ((addresses: readonly string[]) => void)[] = [];
  const announced = Array.from({ length: 10 }, (_, at) => `slow-${at}.example:7433`);
  const relay = await openRelay(announced, {
    egressLimits: { ...egressLimits, maxOpen: 3 },
    resolve: () => new Promise((resolve) => answers.push(resolve)),
  });
  const rude = await relay.openRawTunnel("eve", 8);
  const say = (frame: TunnelFrame): void => rude.socket.send(encodeFrame(frame) ?? Buffer.alloc(0));
  const askAndCancel = (authority: string, stream: number): void => {
    say({ type: "request", stream, head: { ...question, authority, fields: [] } });
    say({ type: "cancel", stream, reason: "gone" });
  };
  for (const [at, authority] of announced.entries()) askAndCancel(authority, 2 * at + 1);
  await waitUntil(() => relay.refusals("egress: too many at once") === 7);
  expect(answers).toHaveLength(3);
  for (const answer of answers) answer([]);
  await new Promise(setImmediate);
  askAndCancel(announced[0] ?? "", 2 * announced.length + 1);
  await waitUntil(() => answers.length === 4);
  rude.socket.close();
});

test("the relay does not follow redirects, and the nara cannot reach their targets", async () => {
  const inside = await startHttpPeer((_, response) => response.end("secret"));
  const peer = await startHttpPeer((_, response) => {
    response.writeHead(307, { Location: `http://127.0.0.1:${inside.port}/` }).end("there");
  });
  const relay = await openRelay([], { allowEgress: readList(`127.0.0.1:${peer.port}`) });
  expect(await relay.ask(`127.0.0.1:${peer.port}`)).toBe("307 there");
  expect(await relay.ask(`127.0.0.1:${inside.port}`)).toBe(forbiddenAnswer);
  expect(inside.asked).toEqual([]);
});

test("method, path, query, headers and bodies are forwarded unchanged", async () => {
  const heard: string[] = [];
  const peer = await startHttpPeer((request, response) => {
    const chunks: Buffer[] = [];
    request.on("data", (chunk: Buffer) => chunks.push(chunk));
    request.on("end", () => {
      const name = Buffer.from(request.headers["x-nara-name"] as string, "latin1").toString();
      heard.push(`${request.method} ${request.url} ${name} ${Buffer.concat(chunks)}`);
      heard.push(`${request.headers["content-length"]} ${request.headers["x-secret"]}`);
      response.writeHead(403, { "X-Nara-Signature": "abc=" }).end("no\0\n");
    });
  });
  const relay = await openRelay([], { allowEgress: loopback });
  const headers = new Map([
    ["x-nara-name", "zoë"],
    ["x-secret", "not carried"],
  ]);
  const target = "/dm?target=x%20y&z";
  const body = utf8("{\0}\r\n");
  const asked = relay.ask(`127.0.0.1:${peer.port}`, { method: "POST", target, headers, body });
  expect(await asked).toBe("403 no\0\n");
  expect(heard).toEqual([`POST ${target} zoë {\0}\r\n`, "5 undefined"]);
});

test("ambiguous and incomplete answers are refused", async () => {
  const ok = "HTTP/1.1 200 OK\r\n";
  const bad: readonly string[] = [
    `${ok}Content-Length: 1\r\nContent-Length: 2\r\n\r\nab`,
    `${ok}Content-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n`,
    `${ok}Content-Length: 9\r\n\r\nab`,
    `${ok}Transfer-Encoding: chunked\r\n\r\n5\r\nab\r\n0\r\n\r\n`,
    `${ok}Transfer-Encoding: chunked\r\n\r\nffffffffffffffffff\r\nab`,
    `${ok}X-Nara-Name: a\r\nX-Nara-Name: b\r\nContent-Length: 0\r\n\r\n`,
    `${ok}X-Nara-Name: a\0b\r\nContent-Length: 0\r\n\r\n`,
    `${ok}X-Nara-Name: ${"x".repeat(17_000)}\r\n\r\n`,
    "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: x\r\n\r\n",
    "HTTP/1.1 999999 What\r\n\r\n",
    "SSH-2.0-OpenSSH_9.2\r\n",
    "",
  ];
  const relay = await openRelay([], { allowEgress: loopback });
  for (const text of bad) {
    const peer = await startRawPeer(text);
    expect(await relay.ask(`127.0.0.1:${peer.port}`), text.slice(0, 90)).toMatch(/^unreachable/);
  }
  const counted =
    relay.refusals("egress: an answer cut short") +
    relay.refusals("egress: an answer that is no HTTP") +
    relay.refusals("egress: nobody there");
  expect(counted).toBe(bad.length);
});

test("a server that sends an interim answer is disconnected, because it could send them without end", async () => {
  const peer = await startHttpPeer((_, response) => {
    response.writeContinue();
    response.end("hello");
  });
  const relay = await openRelay([], { allowEgress: loopback });
  expect(await relay.ask(`127.0.0.1:${peer.port}`)).toMatch(/^unreachable/);
  expect(relay.refusals("egress: an answer that is no HTTP")).toBe(1);

  const pinged = createHttpServer((_, response) => {
    response.writeContinue();
    response.end(peerPing);
  });
  const port = await listen(pinged);
  stops.push(() => pinged.close());
  expect(await relay.ask(`127.0.0.1:${port}`)).toMatch(/^unreachable/);
  expect(relay.refusals("egress: no nara answers there")).toBe(1);
});

test("a second answer behind the first is ignored", async () => {
  const one = "HTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\none";
  const peer = await startRawPeer(`${one}${one.replaceAll("one", "two")}`);
  const relay = await openRelay([], { allowEgress: loopback });
  expect(await relay.ask(`127.0.0.1:${peer.port}`)).toBe("200 one");
  expect(await relay.ask(`127.0.0.1:${peer.port}`)).toBe("200 one");
});

test("a nara cannot hide a second request behind a wrong length", async () => {
  const peer = await startRawPeer("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n", () => {});
  const relay = await openRelay([], { allowEgress: loopback });
  const rude = await relay.openRawTunnel("eve", 8);
  const cancelled: number[] = [];
  rude.socket.on("message", (frame: Buffer) => {
    if (frame[0] === 5) cancelled.push(frame[5] ?? -1);
  });
  const smuggled = utf8("GET /secret HTTP/1.1\r\nHost: a\r\n\r\n");
  const say = (frame: TunnelFrame): void => rude.socket.send(encodeFrame(frame) ?? Buffer.alloc(0));
  const authority = `127.0.0.1:${peer.port}`;
  const tries = [
    { method: "POST", fields: [["content-length", "3"]] },
    { method: "GET", fields: [] },
    { method: "GET", fields: [["content-length", "0"]] },
    { method: "POST", fields: [["content-length", "99"]] },
    { method: "POST", fields: [["content-length", "1, 3"]] },
  ] as const;
  for (const [at, { method, fields }] of tries.entries()) {
    const stream = 2 * at + 1;
    say({ type: "request", stream, head: { method, authority, target: "/dm", fields } });
    say({ type: "body", stream, bytes: smuggled });
    say({ type: "end", stream });
  }
  await waitUntil(() => cancelled.length === tries.length);
  expect(peer.heard()).not.toContain("/secret");
  rude.socket.close();
});

test("requests to the outside with an invalid length, or a GET with a body, are refused", async () => {
  const peer = await startHttpPeer((_, response) => response.end());
  const relay = await openRelay([], { allowEgress: loopback });
  const body = utf8("GET /secret HTTP/1.1\r\nHost: a\r\n\r\n");
  for (const [method, target, length] of [
    ["GET", "/coordinates", "0".repeat(16)],
    ["POST", "/dm", "0".repeat(16)],
    ["GET", "/coordinates", String(body.length)],
  ] as const) {
    const headers = new Map([["content-length", length]]);
    await relay.ask(`127.0.0.1:${peer.port}`, { method, target, headers, body });
  }
  expect(peer.asked).toEqual([]);
  expect(relay.refusals("egress: an invalid length")).toBe(3);
});

test("a server that never ends its answer delays only the request to it, until the deadline", async () => {
  const endless = await startRawPeer(
    "HTTP/1.1 200 OK\r\nContent-Length: 1000000\r\n\r\n",
    (socket) => {
      const drip = setInterval(() => socket.write("x"), 100);
      socket.once("close", () => clearInterval(drip));
    },
  );
  const silent = await startRawPeer("", () => {});
  const relay = await openRelay([], {
    allowEgress: loopback,
    streamLimits: { ...streamLimits, exchangeTimeoutMs: 3_000 },
  });
  await relay.join("bob", 2, echo);
  const bob = (await relay.join("carol", 3, echo)).address ?? "";
  const endlessly = relay.ask(`127.0.0.1:${endless.port}`);
  const silently = relay.ask(`127.0.0.1:${silent.port}`);
  expect(await relay.ask(bob)).toMatch(/^200 GET/);
  expect(await endlessly).toBe("timeout: no answer in time");
  expect(await silently).toBe("timeout: no answer in time");
  expect(relay.refusals("egress: deadline")).toBe(2);
  await waitUntil(() => [...endless.askers, ...silent.askers].every(({ destroyed }) => destroyed));
});

test("an answer in pieces of a few bytes is refused early", async () => {
  const body = "1\r\nx\r\n".repeat(20_000);
  const peer = await startRawPeer(`HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n${body}`);
  const relay = await openRelay([], { allowEgress: loopback });
  expect(await relay.ask(`127.0.0.1:${peer.port}`)).toBe("unreachable: the connection broke");
  expect(relay.refusals("egress: an answer in too small pieces")).toBe(1);
});

test("an answer in chunks of 20 bytes is refused, but not one in chunks of a Go nara", async () => {
  const relay = await openRelay([], { allowEgress: loopback });
  const askForChunksOf = async (bytes: number): Promise<string> => {
    const chunk = `${bytes.toString(16)}\r\n${"x".repeat(bytes)}\r\n`;
    const peer = await startRawPeer(
      `HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n${chunk.repeat(200)}0\r\n\r\n`,
    );
    return (await relay.ask(`127.0.0.1:${peer.port}`)).slice(0, 11);
  };
  expect(await askForChunksOf(20)).toBe("unreachable");
  expect(await askForChunksOf(2_048)).toBe("200 xxxxxxx");
});

test("each nara has its own budget of requests, bytes and parallel requests", async () => {
  const waiting = await startRawPeer("", () => {});
  const peer = await startHttpPeer((_, response) => response.end(Buffer.alloc(40_000)));
  const relay = await openRelay([], {
    allowEgress: loopback,
    egressLimits: { ...egressLimits, maxOpen: 3, requestsPerMinute: 8, bytesPerMinute: 100_000 },
  });
  const held = Array.from({ length: 3 }, () => relay.ask(`127.0.0.1:${waiting.port}`));
  await waitUntil(() => waiting.askers.size === 3);
  const busy = "unreachable: too many open requests";
  expect(await relay.ask(`127.0.0.1:${peer.port}`)).toBe(busy);
  expect(relay.refusals("egress: too many at once")).toBe(1);
  for (const socket of waiting.askers) socket.destroy();
  await Promise.all(held);
  const answers: string[] = [];
  for (let count = 0; count < 3; count++) answers.push(await relay.ask(`127.0.0.1:${peer.port}`));
  expect(answers.map((answer) => answer.slice(0, 3))).toEqual(["200", "200", "unr"]);
  expect(relay.refusals("egress: too many bytes")).toBe(1);
  for (let count = 0; count < 3; count++) await relay.ask(`127.0.0.1:${peer.port}`);
  expect(relay.refusals("egress: too many requests")).toBe(1);
  const { client } = await relay.join("alice", 1);
  const fine = await client.send(`http://127.0.0.1:${peer.port}`, question, {
    deadlineMs: 5_000,
    maxBodyBytes: 50_000,
  });
  expect(fine.ok).toBe(true);
});

test("if a nara does not read its answer, the server outside waits and the relay's memory does not grow", async () => {
  let written = 0;
  const peer = await startHttpPeer((_, response) => {
    const more = (): void => {
      while (written < 64 * 1024 * 1024) {
        written += 65_536;
        if (!response.write(Buffer.alloc(65_536))) return void response.once("drain", more);
      }
      response.end();
    };
    more();
  });
  const relay = await openRelay([], { allowEgress: loopback });
  const rude = await relay.openRawTunnel("eve", 8);
  let heard = 0;
  rude.socket.on("message", (frame: Buffer) => {
    if (frame[0] === 3) heard += frame.length - 5;
  });
  const authority = `127.0.0.1:${peer.port}`;
  const head = { method: "GET", authority, target: "/coordinates", fields: [] };
  rude.socket.send(encodeFrame({ type: "request", stream: 1, head }) ?? "");
  rude.socket.send(encodeFrame({ type: "end", stream: 1 }) ?? "");
  await waitUntil(() => heard === streamLimits.streamWindowBytes);
  for (let turn = 0; turn < 200; turn++) await new Promise(setImmediate);
  expect(heard).toBe(streamLimits.streamWindowBytes);
  // The rest of the written bytes is in the buffers of the kernel.
  expect(written).toBeLessThan(32 * 1024 * 1024);
  rude.socket.close();
  await waitUntil(() => relay.gauge("streams") === 0);
});

test("a peer that answers /ping with 101 keeps no request waiting", async () => {
  const peer = createServer((socket) => {
    socket.on("error", () => {});
    socket.once("data", () => socket.write("HTTP/1.1 101 Switching Protocols\r\n\r\n"));
  });
  stops.push(() => peer.close());
  const port = await listen(peer);
  const { ask } = await openRelay([], { allowEgress: readList("127.0.0.0/8") });
  expect(await ask(`127.0.0.1:${port}`)).toMatch(/^unreachable/);
});
