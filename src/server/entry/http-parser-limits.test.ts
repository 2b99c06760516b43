import { once } from "node:events";
import { createServer } from "node:http";
import { connect, type Socket } from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";
import { listen } from "../../adapters/plaza/test-broker.ts";
import { statusOf } from "../relay/testing.ts";
import { limitParser } from "./http-parser-limits.ts";

test("a caller that asks for an upgrade and resets its refused connection does not end the process", async () => {
  const server = createServer();
  limitParser(server, () => {});
  const accepted = once(server, "connection");
  const caller = connect(await listen(server), "127.0.0.1");
  caller.write(
    "POST / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: x\r\n" +
      "Transfer-Encoding: chunked\r\n\r\n",
  );
  const [connection] = (await accepted) as [Socket];
  expect(statusOf(String(await once(caller, "data")))).toBe("411");
  // An error that nobody listens to is thrown.
  const reset = new Error("read ECONNRESET");
  expect(() => connection.emit("error", reset)).not.toThrow();
  caller.destroy();
  server.close();
});

/** Sends a head. The caller never closes its end. Only the test moves timers. */
async function sendHead(head: string) {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const server = createServer((_, response) => response.end());
  const refusals: string[] = [];
  limitParser(server, (reason) => void refusals.push(reason));
  const accepted = once(server, "connection");
  const caller = connect({ port: await listen(server), host: "127.0.0.1", allowHalfOpen: true });
  onTestFinished(() => {
    caller.destroy();
    server.close();
    vi.useRealTimers();
  });
  caller.on("error", () => {}).write(`${head}\r\n\r\n`);
  const [connection] = (await accepted) as [Socket];
  const [answer = ""] = await Promise.race([once(caller, "data"), once(caller, "end")]);
  vi.advanceTimersByTime(server.keepAliveTimeout + server.headersTimeout);
  return { answer: String(answer), refusals, isClosed: connection.destroyed };
}

test("a request that expects something unknown cannot keep its connection open", async () => {
  const { answer, refusals, isClosed } = await sendHead(
    "GET / HTTP/1.1\r\nHost: a\r\nExpect: nothing",
  );
  expect([statusOf(answer), isClosed]).toEqual(["417", true]);
  expect(refusals).toEqual(["request with an unknown expectation"]);
});

test("a request without a host is refused with a deadline for its connection", async () => {
  const { answer, refusals, isClosed } = await sendHead("GET / HTTP/1.1");
  expect([statusOf(answer), isClosed]).toEqual(["400", true]);
  expect(refusals).toEqual(["request without a plain host and path"]);
});

test.each([
  ["POST / HTTP/1.1\r\nHost: a\r\nExpect: 100-Continue\r\nContent-Length: 9999", /^HTTP.1.1 100 /],
  ["GET / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: x", /^HTTP.1.1 200 /],
  ["GET / HTTP/1.0\r\nConnection: keep-alive", /^HTTP.1.1 200 /],
  ["CONNECT a:80 HTTP/1.1\r\nHost: a", /^(HTTP.1.1 400 |$)/],
  ["CONNECT / HTTP/1.1\r\nHost: a", /^(HTTP.1.1 400 |$)/],
])("the connection has a deadline after the unusual request %j", async (head, expected) => {
  const { answer, isClosed } = await sendHead(head);
  expect(answer).toMatch(expected);
  expect(isClosed).toBe(true);
});
