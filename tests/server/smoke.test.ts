/**
 * The test of the built server in `npm test`. It must run on any operating system, so all clients
 * connect from 127.0.0.1.
 */

import { createServer } from "node:http";
import { expect, onTestFinished, test } from "vitest";
import { listen } from "../../src/adapters/plaza/testing/test-broker.ts";
import { isWindows } from "../../src/server/testing/platform.ts";
import { httpRequest, pingResponseOf, startRelay } from "./support/relay.ts";
import { publicMesh } from "./support/server.ts";

test("the built server serves the page, the plaza and the relay, and stops cleanly", async () => {
  const relay = await startRelay([...(await publicMesh()), "--allow-egress", "127.0.0.1"]);
  onTestFinished(relay.stop);
  expect(await httpRequest(relay.address)).toMatchObject({
    status: 200,
    text: expect.stringContaining("<!doctype html>"),
  });

  const alice = await relay.join("alice", { from: "127.0.0.1" });
  const bob = await relay.join("bob", {
    from: "127.0.0.1",
    handler: async ({ body }) => ({ status: 200, headers: new Map(), body }),
  });
  const body = Buffer.from("echo");
  expect(await alice.fetchText(bob.address, { method: "POST", target: "/dm", body })).toBe(
    "200 echo",
  );
  expect((await httpRequest(alice.address)).text).toBe("alice");

  // The relay learns the address of an external nara from the plaza, and forwards requests to it.
  const carol = createServer(({ url }, response) =>
    response.end(url === "/ping" ? pingResponseOf("carol") : "carol"),
  );
  onTestFinished(() => void carol.close());
  const carolsAddress = `127.0.0.1:${await listen(carol)}`;
  await relay.announce({ carol: carolsAddress });
  expect(await alice.fetchText(carolsAddress)).toBe("200 carol");

  // On Windows, a signal from another process kills the server, which then has no exit code.
  expect(await relay.server.stop()).toBe(isWindows ? null : 0);
});
