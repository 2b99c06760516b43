/** Callers of a nara's address that send invalid HTTP, too much, or too slowly. */
import { connect } from "node:net";
import { afterEach, beforeEach, expect, test } from "vitest";
import { createMeshNara, personNamed } from "../../../src/nara/testing/mesh-nara.ts";
import { createVirtualClock } from "../../../src/nara/testing/virtual-clock.ts";
import { maxUnansweredRequests } from "../../../src/server/limits.ts";
import { meshLimits } from "../../../src/server/relay/limits.ts";
import {
  echo,
  openTestRelay,
  sendRaw,
  statusOf,
  type TestRelay,
  waitUntil,
} from "../../../src/server/relay/testing.ts";

let relay: TestRelay;
let alice: string;
let received: string[];
beforeEach(async () => {
  received = [];
  relay = await openTestRelay({
    limits: {
      ...meshLimits,
      maxCallers: 30,
      requestsPerSecond: 1,
      requestBurst: 60,
      callerTimeoutMs: 2_000,
    },
  });
  const joined = await relay.join("alice", 1, async (request) => {
    received.push(`${request.method} ${request.target}`);
    return echo(request);
  });
  alice = joined.address ?? "";
});
afterEach(() => relay.stop());

/** Another nara still gets and answers requests. */
async function isBobAnswered(): Promise<boolean> {
  const { address } = await relay.join("bob", 2, echo);
  return (
    statusOf(await sendRaw(address, "GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n")) ===
    "200"
  );
}
const post = "POST /dm HTTP/1.1\r\nHost: a\r\n";

test("requests with ambiguous lengths are refused, and no hidden second request is read", async () => {
  const hidden = "GET /secret HTTP/1.1\r\nHost: a\r\n\r\n";
  const attacks: readonly string[] = [
    `${post}Content-Length: 0\r\nContent-Length: ${hidden.length}\r\n\r\n${hidden}`,
    `${post}Content-Length: 0, ${hidden.length}\r\n\r\n${hidden}`,
    `${post}Content-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n${hidden}`,
    `${post}Transfer-Encoding: chunked\r\nContent-Length: 5\r\n\r\n0\r\n\r\n${hidden}`,
    `${post}Transfer-Encoding : chunked\r\n\r\n0\r\n\r\n${hidden}`,
    `${post}Transfer-Encoding: xchunked\r\n\r\n0\r\n\r\n${hidden}`,
    `${post}Transfer-Encoding: chunked, identity\r\n\r\n0\r\n\r\n${hidden}`,
    `${post}Transfer-Encoding:\r\n chunked\r\n\r\n0\r\n\r\n${hidden}`,
    `${post}Transfer-Encoding: chunked\r\n\r\n0x5\r\nhello\r\n0\r\n\r\n${hidden}`,
    `${post}Transfer-Encoding: chunked\r\n\r\n5\r\nhello0\r\n\r\n${hidden}`,
    `${post}Transfer-Encoding: chunked\r\n\r\nfffffffffffffffff\r\nhello\r\n0\r\n\r\n${hidden}`,
    `${post}Transfer-Encoding: chunked\r\n\r\n-1\r\n\r\n${hidden}`,
    `${post}Content-Length: -1\r\n\r\n${hidden}`,
    `${post}Content-Length: 0x0\r\n\r\n${hidden}`,
    `${post}Content-Length: 99999999999999999999\r\n\r\n${hidden}`,
  ];
  for (const text of attacks) {
    const heard = await sendRaw(alice, text);
    expect(statusOf(heard), text.slice(0, 120)).toMatch(/^4\d\d$/);
    expect(heard.split("HTTP/1.1 "), heard + text).toHaveLength(2);
  }
  expect(received).toEqual([]);
  expect(await isBobAnswered()).toBe(true);
});

test("headers with line breaks inside and repeated headers are refused", async () => {
  const attacks: readonly string[] = [
    `${post}X-Nara-Name: alice\rX-Nara-Name: bob\r\nContent-Length: 0\r\n\r\n`,
    `${post}X-Nara-Name: alice\nX-Evil: 1\r\nContent-Length: 0\r\n\r\n`,
    `${post}X-Nara-Name: al\0ice\r\nContent-Length: 0\r\n\r\n`,
    `${post}X-Nara-Name: a\r\n b\r\nContent-Length: 0\r\n\r\n`,
    `${post}X-Nara-Name: a\r\nX-NARA-NAME: b\r\nContent-Length: 0\r\n\r\n`,
    `${post}X-Nara-Na me: a\r\nContent-Length: 0\r\n\r\n`,
    `${post}: a\r\nContent-Length: 0\r\n\r\n`,
    `${post}Host: b\r\nContent-Length: 0\r\n\r\n`,
    "POST /dm\x01 HTTP/1.1\r\nHost: a\r\nContent-Length: 0\r\n\r\n",
    "GET /a b HTTP/1.1\r\nHost: a\r\n\r\n",
    "GET http://elsewhere/ HTTP/1.1\r\nHost: a\r\n\r\n",
    "OPTIONS * HTTP/1.1\r\nHost: a\r\n\r\n",
    "GET / HTTP/1.1\r\nHost: a b\r\n\r\n",
    "GET / HTTP/3.7\r\nHost: a\r\n\r\n",
    "\x16\x03\x01\x02\x00\x01\x00\x01\xfc\x03\x03",
  ];
  for (const text of attacks) {
    expect(statusOf(await sendRaw(alice, text)), text.slice(0, 90)).toBe("400");
  }
  expect(received).toEqual([]);
  expect(await isBobAnswered()).toBe(true);
});

test("hop-by-hop headers are not forwarded", async () => {
  const heads: string[] = [];
  const { address } = await relay.join("carol", 3, async (request) => {
    heads.push([...request.headers.keys()].sort().join(" "));
    return echo(request);
  });
  const hops =
    "Connection: close, X-Nara-Signature\r\nX-Nara-Signature: abc\r\nUpgrade: websocket\r\n" +
    "Proxy-Authorization: x\r\nCookie: a\r\nX-Forwarded-For: 1.2.3.4\r\nTE: trailers\r\nExpect: 100-continue\r\n";
  const heard = await sendRaw(address, `${post}${hops}Content-Length: 0\r\n\r\n`);
  expect(heard).toContain("HTTP/1.1 200 OK");
  expect(heads).toEqual(["content-length x-nara-signature x-nara-source"]);
});

test("paths with dots and encoded slashes arrive unchanged, and the nara refuses them", async () => {
  const paths = [
    "/../../etc/passwd",
    "/a/../dm",
    "/%2e%2e/dm",
    "/..%2fdm",
    "//dm",
    "/dm/",
    "/dm%00",
    "/events%2Fsync",
    "/\\dm",
    "/dm?../..",
    "/%",
  ];
  for (const path of paths) {
    await sendRaw(alice, `GET ${path} HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n`);
  }
  expect(received).toEqual(paths.map((path) => `GET ${path}`));

  const me = personNamed("dave");
  const nara = createMeshNara({ me, keyPair: me.keyPair, clock: createVirtualClock(), known: [] });
  const { address } = await relay.join("dave", 4, nara.ask);
  for (const path of paths) {
    const heard = await sendRaw(
      address,
      `GET ${path} HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n`,
    );
    expect(statusOf(heard), path).toMatch(/^(307|400|401|404|405)$/);
  }
});

test("too large heads and bodies are refused and do not reach the nara", async () => {
  const cases: readonly (readonly [string, string])[] = [
    [`GET / HTTP/1.1\r\nHost: a\r\nX-Nara-Name: ${"x".repeat(17_000)}\r\n\r\n`, "431"],
    [`GET /${"x".repeat(17_000)} HTTP/1.1\r\nHost: a\r\n\r\n`, "431"],
    [
      `GET / HTTP/1.1\r\nHost: a\r\n${Array.from({ length: 70 }, (_, at) => `X-Nara-${at}: 1\r\n`).join("")}\r\n`,
      "400",
    ],
    [`${post}Content-Length: ${4 * 1024 * 1024 + 1}\r\n\r\n`, "413"],
  ];
  for (const [text, status] of cases) expect(statusOf(await sendRaw(alice, text))).toBe(status);
  expect(received).toEqual([]);
  expect(relay.refusals("request head too large")).toBe(2);
  expect(relay.refusals("too many headers")).toBe(1);
  expect(relay.refusals("request body too large")).toBe(1);
  expect(await isBobAnswered()).toBe(true);
});

test("callers that send their head too slowly are refused, and others are answered meanwhile", async () => {
  const [host = "", port] = alice.split(":");
  const slow = Array.from({ length: 20 }, () => {
    const socket = connect(Number(port), host);
    socket.on("error", () => {});
    socket.write("GET / HTTP/1.1\r\nHost: a\r\nX-Nara-Na");
    return new Promise<string>((resolve) => {
      let heard = "";
      socket.on("data", (bytes) => {
        heard += String(bytes);
      });
      socket.on("close", () => resolve(heard));
    });
  });
  const quick = "GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";
  expect(statusOf(await sendRaw(alice, quick))).toBe("200");
  for (const heard of await Promise.all(slow)) expect(statusOf(heard)).toBe("408");
  expect(relay.refusals("too slow a caller")).toBe(20);
});

test("too many callers are refused, and all places are free afterwards", async () => {
  const [host = "", port] = alice.split(":");
  const held = Array.from({ length: 30 }, () => {
    const socket = connect(Number(port), host);
    socket.on("error", () => {});
    return socket;
  });
  const quick = "GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";
  let heard = "";
  do heard = await sendRaw(alice, quick);
  while (heard !== "");
  expect(relay.refusals("too many callers")).toBeGreaterThan(0);
  expect(await isBobAnswered()).toBe(true);
  for (const socket of held) socket.destroy();
  do heard = await sendRaw(alice, quick);
  while (heard === "");
  expect(statusOf(heard)).toBe("200");
});

test("too many requests get a 429 with a Retry-After, and another nara still answers", async () => {
  const quick = "GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";
  const answers: string[] = [];
  for (let count = 0; count < 70; count++) answers.push(await sendRaw(alice, quick));
  const refused = answers.filter((heard) => statusOf(heard) === "429");
  expect(refused.length).toBeGreaterThan(0);
  expect(refused[0]).toContain("Retry-After: 1");
  expect(relay.refusals("too many requests")).toBe(refused.length);
  expect(await isBobAnswered()).toBe(true);
});

test("a flood of requests to a nara does not block pings to it", async () => {
  const ask = (path: string) => `GET ${path} HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n`;
  let heard = "";
  for (let count = 0; count < 70 && statusOf(heard) !== "429"; count++) {
    heard = await sendRaw(alice, ask("/events/sync"));
  }
  expect(statusOf(heard)).toBe("429");
  expect(statusOf(await sendRaw(alice, ask("/ping")))).toBe("200");
});

test("a caller that disconnects in the middle of a body uses no memory afterwards", async () => {
  const [host = "", port] = alice.split(":");
  const socket = connect(Number(port), host);
  socket.on("error", () => {});
  socket.write(`${post}Content-Length: 1000\r\n\r\nabc`);
  await waitUntil(() => relay.gauge("streams") === 1);
  socket.destroy();
  await waitUntil(() => relay.gauge("streams") === 0);
  expect(relay.gauge("held_bytes")).toBe(0);
  expect(received).toEqual([]);
});

test("requests that wait behind another one are cancelled when their caller disconnects", async () => {
  const { address = "" } = await relay.join("carol", 3, () => new Promise(() => {}));
  const [host = "", port] = address.split(":");
  const socket = connect(Number(port), host);
  socket.write("GET /ping HTTP/1.1\r\nHost: a\r\n\r\n".repeat(maxUnansweredRequests));
  await waitUntil(() => relay.gauge("streams") === maxUnansweredRequests);
  socket.resetAndDestroy();
  await waitUntil(() => relay.gauge("streams") === 0);
});
