/** Promise 9: the server reports the broker and the outside mesh as healthy only after a round trip. */
import { createServer } from "node:http";
import { expect, onTestFinished, test } from "vitest";
import { parsePlazaUrl } from "../../../src/adapters/plaza/plaza-url.ts";
import { listen, startTestBroker } from "../../../src/adapters/plaza/testing/test-broker.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { openUplink } from "../../../src/relay/plaza/uplink.ts";
import { createVirtualClock } from "../../../src/simulation/virtual-clock.ts";
import { doctor } from "../support/doctor.ts";
import { inProcess } from "../support/in-process.ts";
import { httpRequest, pingResponseOf, startRelay } from "../support/relay.ts";
import { publicMesh } from "../support/server.ts";

/** Like Mosquitto, this broker accepts everything, and silently drops what its ACL denies. */
async function startBrokerWithAcl(allowed: RegExp) {
  const broker = await startTestBroker();
  onTestFinished(broker.stop);
  const acl = { allowed };
  broker.aedes.authorizeForward = (_client, packet) =>
    acl.allowed.test(packet.topic) ? packet : null;
  return { url: broker.tcpUrl, acl };
}

async function start(options: readonly string[]) {
  const relay = await startRelay(options, inProcess);
  onTestFinished(relay.stop);
  const get = (path: string) => httpRequest(relay.address, { path });
  const diagnose = async () => (await doctor([relay.server.url, "--quick"])).output;
  return { ...relay, get, diagnose };
}

const oneLevel = /^nara\/[^/]+$/;

test("a broker that drops our messages fails every report, until its ACL is corrected", async () => {
  const { url, acl } = await startBrokerWithAcl(oneLevel);
  const { server, get, diagnose, join } = await start(["--plaza", url]);
  const { client } = await join("alice");
  expect((await get("/readyz")).status).toBe(503);
  expect((await get("/metrics")).text).toContain('{path="broker",health="failing"} 1');
  expect(await diagnose()).toMatch(/^FAIL broker .*ACL/m);
  expect(client.relayStatus?.()?.broker).toBe("failing");

  acl.allowed = /^nara/;
  await expect.poll(() => client.relayStatus?.()?.broker).toBe("ok");
  expect((await get("/readyz")).status).toBe(200);
  expect(await diagnose()).toMatch(/^ok broker /m);
  expect(server.stderr().match(/do not come back.*ACL/g)).toHaveLength(1);
});

test("an ACL that changes under an open connection is noticed within a minute", async () => {
  const { url, acl } = await startBrokerWithAcl(/^nara/);
  const clock = createVirtualClock();
  const logged: string[] = [];
  const plaza = [await unwrap(Promise.resolve(parsePlazaUrl(url)))];
  const uplink = (await unwrap(
    openUplink({ clock, log: ({ text }) => logged.push(text) }, { plaza, plazaInsecure: false }),
  ))!;
  onTestFinished(uplink.stop);
  /** The sockets are real, so each virtual second waits for a round trip. */
  const passMinute = async () => {
    for (let second = 0; second < 60 && uplink.health() === "ok"; second++) {
      uplink.publish("nara/tick", new Uint8Array(), 0);
      await new Promise(uplink.onFrame);
      await clock.advance(1000);
    }
  };
  await passMinute();
  expect(uplink.health()).toBe("ok");
  acl.allowed = oneLevel;
  await passMinute();
  expect(uplink.health()).not.toBe("ok");
  expect(logged).toEqual([expect.stringContaining("do not come back")]);
});

test("each direction of the mesh is unknown until a Go nara has used it", async () => {
  const lisa = createServer((_request, response) => response.end(pingResponseOf("lisa")));
  onTestFinished(() => void lisa.close());
  const lisasAddress = `127.0.0.1:${await listen(lisa)}`;
  const mesh = await publicMesh();
  const { server, get, diagnose, join } = await start([...mesh, "--allow-egress", "127.0.0.0/8"]);
  const [alice, bob] = [await join("alice"), await join("bob")];
  const status = () => bob.client.relayStatus?.();

  // Neither our own naras, nor those of another relay, nor a port scanner prove anything.
  const headers = { "x-nara-from": "lisa", "user-agent": "Go-http-client/1.1" };
  const asGoNara = { target: "/ping", headers: new Map(Object.entries(headers)) };
  expect(await alice.fetchText(bob.address.replace("127.0.0.1", "[::ffff:7f00:1]"), asGoNara)).toBe(
    "200 bob",
  );
  expect(await alice.fetchText(`lisa@${lisasAddress}`)).toMatch(/^200/);
  await httpRequest(bob.address, { path: "/ping", headers: { "x-nara-from": "visitor" } });
  expect(await alice.fetchText(bob.address)).toBe("200 bob");
  await httpRequest(bob.address, { path: "/ping" });
  expect(await diagnose()).toMatch(/mesh .*Not known yet.*outbound.*Not known yet.*inbound/);

  await alice.send(lisasAddress);
  await expect.poll(status).toEqual({ mesh: "public", outbound: "ok", inbound: "unknown" });
  await httpRequest(bob.address, { path: "/ping", headers });
  await expect.poll(status).toEqual({ mesh: "public", outbound: "ok", inbound: "ok" });
  expect(await diagnose()).toMatch(/mesh .*Outside naras answer us.*Outside naras call us/);
  expect((await get("/metrics")).text).toContain('{path="inbound",health="ok"} 1');
  expect(server.stderr()).toContain("works in both directions");
  expect(server.stderr()).not.toContain("--trust-proxy");
});
