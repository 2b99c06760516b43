import { createServer } from "node:http";
import { expect, test } from "vitest";
import { errorText } from "../../nara/base/failure.ts";
import type { Plaza, PlazaClosed } from "../../nara/base/ports.ts";
import type { Result } from "../../nara/base/result.ts";
import { connectionErrors } from "../../shared/connection-errors.ts";
import { createNodePlaza } from "./mqtt-node.ts";
import { plazaAcceptance } from "./plaza-acceptance.ts";
import { closedPort, listen, startTestBroker } from "./testing/test-broker.ts";

for (const scheme of ["mqtt", "ws"] as const) {
  plazaAcceptance(`mqtt.js in Node over ${scheme}`, async () => {
    const broker = await startTestBroker();
    const authBroker = await startTestBroker({ user: "nara", password: "a password" });
    const urlOf = (testBroker: typeof broker) =>
      scheme === "mqtt" ? testBroker.tcpUrl : testBroker.webSocketUrl;
    const wrong = { user: "nara", password: "not it" };
    return {
      ...broker,
      plaza: plazaOf(createNodePlaza({ url: urlOf(broker) })),
      unreachable: plazaOf(createNodePlaza({ url: `${scheme}://127.0.0.1:${closedPort}` })),
      rejecting: plazaOf(createNodePlaza({ url: urlOf(authBroker), ...wrong })),
      stop: async () => {
        await Promise.all([broker.stop(), authBroker.stop()]);
      },
    };
  });
}

test("credentials are sent to the broker and removed from the address", async () => {
  const broker = await startTestBroker({ user: "nara", password: "a p@ss" });
  const url = broker.tcpUrl.replace("//", "//nara:a%20p%40ss@");
  const plaza = plazaOf(createNodePlaza({ url }));
  expect(plaza.address).toBe(broker.tcpUrl);
  expect(await tryConnect(plaza)).toBe("open");
  expect(broker.logins).toEqual([{ user: "nara", password: "a p@ss" }]);
  await broker.stop();
});

test("a DNS failure, a failed WebSocket upgrade and a missing TLS have distinct errors", async () => {
  const http = createServer((_request, response) => response.writeHead(404).end());
  const port = await listen(http);
  const reasonAt = (url: string) => tryConnect(plazaOf(createNodePlaza({ url })));
  expect(await reasonAt(`ws://127.0.0.1:${port}/mqtt`)).toBe(
    `ws://127.0.0.1:${port}/mqtt rejected the WebSocket upgrade (HTTP 404)`,
  );
  expect(await reasonAt(`mqtts://127.0.0.1:${port}`)).toBe(
    `mqtts://127.0.0.1:${port} does not support TLS`,
  );
  expect(await reasonAt("mqtt://nowhere.invalid")).toMatch(/host.*: mqtt:\/\/nowhere\.invalid$/);
  http.close();
});

test("an invalid URL is rejected, and the error does not leak its credentials", () => {
  const errorOf = (url: string): string => {
    const result = createNodePlaza({ url });
    return result.ok ? "accepted" : result.error;
  };
  expect(errorOf("plaza.example")).toMatch(/^the address must begin with mqtt:/);
  expect(errorOf("http://plaza.example")).toMatch(/^the address must begin with mqtt:/);
  expect(errorOf("http://me:secret@plaza.example")).not.toContain("secret");
  expect(errorOf("mqtt://me:secret@")).not.toContain("secret");
});

function plazaOf(result: Result<Plaza>): Plaza {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

/** Connects once. Resolves to "open" on success, and otherwise to the close reason. */
async function tryConnect(plaza: Plaza): Promise<string> {
  let outcome = "";
  await new Promise<void>((resolve) => {
    const link = plaza.connect({
      clientId: "alice",
      onOpen: () => {
        outcome = "open";
        void link.close();
      },
      onFrame: () => {},
      onClosed: ({ error }: PlazaClosed) => {
        outcome ||= errorText(connectionErrors, error);
        resolve();
      },
    });
  });
  return outcome;
}
