import { afterEach, expect, test } from "vitest";
import { decodeFrame, type TunnelFrame } from "../../tunnel/frames.ts";
import {
  entriesBehindProxy,
  openTestRelay,
  sendRaw,
  statusOf,
  type TestRelay,
  waitUntil,
} from "./testing.ts";

let relay: TestRelay;
afterEach(() => relay.stop());

const [mallory, bob] = ["203.0.113.7", "198.51.100.1"];

/** A page that seems to read nothing until `catchUp` is called, because it answers no pings. */
async function openSlowPage() {
  relay = await openTestRelay({ entries: entriesBehindProxy() });
  const { socket, address } = await relay.openRawTunnel("alice", 1);
  const frames: TunnelFrame[] = [];
  socket.on("message", (bytes: Buffer) => {
    const frame = decodeFrame(bytes);
    if (frame.ok) frames.push(frame.value);
  });
  const pong = socket.pong.bind(socket);
  let lastPing: unknown;
  socket.pong = (bytes: unknown) => {
    lastPing = bytes;
  };
  const hasRequest = (target: string): boolean =>
    frames.some((frame) => frame.type === "request" && frame.head.target === target);
  return {
    frames,
    hasRequest,
    bodies: () =>
      Buffer.concat(frames.flatMap((frame) => (frame.type === "body" ? [frame.bytes] : []))),
    catchUp: () => {
      socket.pong = pong;
      pong(lastPing);
    },
    /** Returns when the request has reached the page or was refused, with the status of a refusal. */
    call: async (source: string, target: string, { headers = "", body = "" } = {}) => {
      let status: string | undefined;
      const head = `POST ${target} HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: ${source}\r\n${headers}`;
      void sendRaw(address, `${head}Content-Length: ${body.length}\r\n\r\n${body}`).then(
        (answer) => {
          status = statusOf(answer);
        },
      );
      await waitUntil(() => status !== undefined || hasRequest(target));
      return status;
    },
  };
}

const longBody = Array.from({ length: 30_000 }, (_, at) => at).join(",");

test("request bodies of one source cannot fill the link of a page", async () => {
  const page = await openSlowPage();
  for (const target of ["/1", "/2", "/3"]) await page.call(mallory, target, { body: longBody });
  await waitUntil(() => page.bodies().length > 60_000);
  await page.call(bob, "/gossip/zine", { body: "a short zine" });
  await waitUntil(() => page.bodies().includes("a short zine"));
  expect(page.bodies().length).toBeLessThan(84_000);
});

test("a body that had to wait arrives completely when the page has caught up", async () => {
  const page = await openSlowPage();
  await page.call(bob, "/gossip/zine", { body: longBody });
  await waitUntil(() => page.bodies().length > 60_000);
  expect(await page.call(bob, "/ping")).toBeUndefined();
  page.catchUp();
  await waitUntil(() => page.frames.some(({ type, stream }) => type === "end" && stream === 2));
  expect(page.bodies().toString()).toBe(longBody);
});

test("long request heads of one source cannot fill the link of a page", async () => {
  const page = await openSlowPage();
  const headers = `X-Nara-A: ${"a".repeat(15_000)}\r\n`;
  for (let count = 0; count < 8; count++) {
    expect(await page.call(mallory, `/${count}`, { headers })).toBeUndefined();
  }
  expect(await page.call(mallory, "/too-many", { headers })).toBe("429");
  expect(await page.call(bob, "/ping")).toBeUndefined();
});
