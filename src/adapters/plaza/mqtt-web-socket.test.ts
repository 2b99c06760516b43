import { expect, test } from "vitest";
import { WebSocket as NodeWebSocket, WebSocketServer } from "ws";
import { errorText } from "../../nara/base/failure.ts";
import { connectionErrors } from "../../shared/connection-errors.ts";
import { blockedReason } from "../../shared/server-contract.ts";
import { describeWebSocketClose, loadMqttJs } from "./mqtt-plaza.ts";
import { createWebSocketPlaza } from "./mqtt-web-socket.ts";
import { plazaAcceptance } from "./plaza-acceptance.ts";
import { closedPort, startTestBroker } from "./testing/test-broker.ts";

/** Node 20 has no global WebSocket, so use `ws`, which implements the browser API. */
const openSocket = (url: string, protocols: string[]): WebSocket =>
  new NodeWebSocket(url, protocols) as unknown as WebSocket;

test("the tests load the client that the builds ship, which has no transports", async () => {
  expect(Object.keys(await loadMqttJs())).toEqual(["MqttClient"]);
});

plazaAcceptance("MQTT over a browser's WebSocket", async () => {
  const broker = await startTestBroker();
  const authBroker = await startTestBroker({ user: "nara", password: "a password" });
  return {
    ...broker,
    plaza: createWebSocketPlaza({ url: broker.webSocketUrl, openSocket }),
    unreachable: createWebSocketPlaza({ url: `ws://127.0.0.1:${closedPort}/`, openSocket }),
    rejecting: createWebSocketPlaza({ url: authBroker.webSocketUrl, openSocket }),
    stop: async () => {
      await Promise.all([broker.stop(), authBroker.stop()]);
    },
  };
});

test("the server's WebSocket close reason is reported to the nara", async () => {
  const server = new WebSocketServer({ port: 0, host: "127.0.0.1" });
  server.on("connection", (socket) => socket.close(4502, "nobody answers"));
  await new Promise((resolve) => server.once("listening", resolve));
  const { port } = server.address() as { port: number };
  const plaza = createWebSocketPlaza({ url: `ws://127.0.0.1:${port}/mqtt`, openSocket });
  expect(await reasonAt(plaza)).toBe("the server cannot reach its broker: nobody answers");
  server.close();
});

test("with a non-WebSocket URL, every attempt closes with an explanatory reason", async () => {
  const plaza = createWebSocketPlaza({ url: "mqtt://me:secret@plaza.example" });
  expect(await reasonAt(plaza)).toBe(
    "the address must begin with ws:// or wss://, followed by HOST or HOST:PORT",
  );
});

test("control characters are removed from the server's close reason", () => {
  const closed = { code: 1013, reason: "too\u0000 \u001b[31mbusy\n" };
  expect(describeWebSocketClose(closed, true, "ws://x/")).toEqual({
    code: "closed",
    detail: "too [31mbusy",
  });
});

test.each([
  [1001, "bye", { code: "going-away" }],
  [1012, "soon", { code: "restarting", detail: "soon" }],
  [1008, blockedReason("help@example.org"), { code: "blocked", contact: "help@example.org" }],
])("the close code %i with the reason “%s” is classified", (code, reason, expected) => {
  expect(describeWebSocketClose({ code, reason }, true, "ws://x/")).toEqual(expected);
});

test("a socket that closes without ever opening is classified as no response", () => {
  expect(describeWebSocketClose({ code: 1006, reason: "" }, false, "ws://x/")).toEqual({
    code: "no-response",
    address: "ws://x/",
  });
});

function reasonAt(plaza: ReturnType<typeof createWebSocketPlaza>): Promise<string> {
  return new Promise((resolve) => {
    plaza.connect({
      clientId: "alice",
      onOpen: () => {},
      onFrame: () => {},
      onClosed: ({ error }) => resolve(errorText(connectionErrors, error)),
    });
  });
}
