import { randomInt } from "node:crypto";
import { createServer } from "node:http";
import { expect, onTestFinished, test } from "vitest";
import { meshPort, meshUrl } from "../../nara/mesh/wire/protocol.ts";
import type { ClientIp } from "../admission/client-ips.ts";
import { createHostAddresses } from "./addresses.ts";

test("on the default port, a host name is announced without a port, so that Go naras can ping it", async () => {
  // The port is fixed, so the test listens on a random loopback address to avoid conflicts.
  const host = `127.77.${randomInt(256)}.${randomInt(1, 255)}`;
  const addresses = createHostAddresses("relay.test", meshPort, { host, server: createServer() });
  onTestFinished(addresses.stop);
  const address = "alice.relay.test";
  expect(await addresses.take("alice", {} as ClientIp)).toEqual({ ok: true, value: address });
  for (const authority of [address, new URL(meshUrl(address)).host]) {
    expect(addresses.nameAt(authority)).toBe("alice");
    expect(addresses.canonical(authority)).toBe(address);
  }
});
