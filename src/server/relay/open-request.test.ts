import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { createServer, type Socket } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { listen } from "../../adapters/plaza/test-broker.ts";
import { openRequest } from "./open-request.ts";

const chunkedHead = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";

async function requestTo(answer: string, maxBytes?: number) {
  const server = createServer((socket) =>
    socket
      .on("error", () => {})
      .resume()
      .end(answer),
  );
  onTestFinished(() => void server.close());
  const port = await listen(server);
  const sent = openRequest({ agent: false, host: "127.0.0.1", port }, maxBytes).end();
  const closed = new Promise((resolve) => sent.on("close", resolve));
  return { sent, closed };
}

test("a request that reports several errors does not end the process", async () => {
  const { sent, closed } = await requestTo("no HTTP");
  await closed;
  expect(() => sent.emit("error", new Error("write ECONNRESET"))).not.toThrow();
});

test("the parser gets few of the tiny chunks that follow after a request was destroyed", async () => {
  const { sent, closed } = await requestTo(chunkedHead + "1\r\nx\r\n".repeat(10_000));
  const [socket] = (await once(sent, "socket")) as [Socket & { parser: Parser }];
  type Parser = { execute(bytes: Buffer): unknown };
  const { parser } = socket;
  const execute = parser.execute.bind(parser);
  let parsedBytes = 0;
  parser.execute = (bytes) => {
    parsedBytes += bytes.length;
    return execute(bytes);
  };
  onTestFinished(() => void Reflect.deleteProperty(parser, "execute"));
  sent.on("response", () => sent.destroy());
  await closed;
  expect(parsedBytes).toBeGreaterThan(0);
  expect(parsedBytes).toBeLessThan(10_000);
});

test("bytes after the end of an answer are ignored", async () => {
  const { sent } = await requestTo(`${chunkedHead}2\r\nok\r\n0\r\n\r\n${"\r\n".repeat(15_000)}`);
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  expect(String(await response.toArray())).toBe("ok");
});

test("a request is destroyed if the answer has too many bytes", async () => {
  const { sent, closed } = await requestTo(chunkedHead + "1\r\nx\r\n".repeat(10_000), 10_000);
  let bodyBytes = 0;
  sent.on("response", (response) =>
    response.on("error", () => {}).on("data", ({ length }: Buffer) => (bodyBytes += length)),
  );
  await closed;
  expect(bodyBytes).toBeLessThan(2_000);
});
