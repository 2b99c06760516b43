/**
 * Tests that an exception ends only the connection, request or message that has caused it (promise 4
 * of docs/explanation/threat-model.md). The bugs are planted, and an uncaught one fails the run.
 */
import { ServerResponse } from "node:http";
import { createServer } from "node:net";
import fc from "fast-check";
import { afterAll, afterEach, expect, onTestFinished, test, vi } from "vitest";
import { createSystemClock } from "../../../src/adapters/clock.ts";
import { mqttPacket } from "../../../src/adapters/commonjs.ts";
import { parsePlazaUrl } from "../../../src/adapters/plaza/plaza-url.ts";
import { listen, startTestBroker } from "../../../src/adapters/plaza/testing/test-broker.ts";
import { utf8 } from "../../../src/nara/codec/utf8.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { openUplink } from "../../../src/relay/plaza/uplink.ts";
import { createContext } from "../../../src/server/base/context.ts";
import { limits } from "../../../src/server/base/limits.ts";
import { openCluster } from "../../../src/server/cluster/cluster.ts";
import { type Fault, withFaults } from "../../support/faulty-store.ts";
import { apiPortsOf, serverForTest } from "../support/fixtures.ts";
import { inProcess, inProcessOn } from "../support/in-process.ts";
import { joinPlaza } from "../support/plaza-client.ts";
import { startRelay } from "../support/relay.ts";
import { publicMesh } from "../support/server.ts";
import { fetchPath, statusAt } from "../support/web-client.ts";

const clusterLog: string[] = [];
const cluster = await unwrap(
  openCluster(
    createContext(({ text }) => clusterLog.push(text)),
    { nats: [], dataDir: undefined, maxUsers: 100 },
  ),
);
const store = withFaults(cluster.store);
const mesh = await publicMesh();
const relay = await startRelay(
  ["--residents", "1", "--api", "0", ...mesh],
  inProcessOn({ ...cluster, store }),
);
const { server } = relay;
afterAll(relay.stop);
const bystander = await joinPlaza(server, "bystander");

afterEach(async () => {
  vi.restoreAllMocks();
  await bystander.ping();
});

let bugs = 0;
function throwBug(): never {
  throw new TypeError(`planted bug ${++bugs}`);
}
const bugAtKey =
  (part: string): Fault =>
  ({ key }) =>
    key.includes(part) ? throwBug() : undefined;

/** Makes the encoder throw for the packets whose JSON contains `part`. */
function breakEncoder(part: string): void {
  const { generate } = mqttPacket;
  vi.spyOn(mqttPacket, "generate").mockImplementation((packet, options) =>
    JSON.stringify(packet).includes(part) ? throwBug() : generate(packet, options),
  );
}

async function errorsAt(boundary: string, target = server): Promise<number> {
  const { text } = await fetchPath(target, "/metrics");
  return Number(
    new RegExp(`internal_errors_total{boundary="${boundary}"} (\\d+)`).exec(text)?.[1] ?? 0,
  );
}

test.each(["/mqtt", "tcp"])(
  "at %s, a QoS 1 PUBLISH without an identifier is malformed",
  async (at) => {
    const before = await errorsAt("mqtt");
    const client = await joinPlaza(server, "mallory", { at });
    client.send(Buffer.from("\x32\x13\x00\x11nara/plaza/social"));
    await client.closed;
    expect(server.stderr()).toContain("Invalid packet identifier");
    expect(await errorsAt("mqtt")).toBe(before);
  },
);

const packets = {
  // The reply to this one is synchronous, and that to the next one is not.
  unsuback: mqttPacket.generate({ cmd: "unsubscribe", messageId: 1, unsubscriptions: ["nara/#"] }),
  puback: Buffer.from("\x32\x17\x00\x11nara/plaza/social\x00\x01{}"),
};
test.each([
  ["/mqtt", "unsuback"],
  ["/mqtt", "puback"],
  ["tcp", "unsuback"],
  ["tcp", "puback"],
] as const)("at %s, an exception in sending %s closes that connection", async (at, reply) => {
  const before = await errorsAt("mqtt");
  const client = await joinPlaza(server, "alice", { at });
  breakEncoder(reply);
  client.send(packets[reply]);
  await client.closed;
  expect(await errorsAt("mqtt")).toBe(before + 1);
  expect(server.stderr()).toContain(`mqtt: internal error: TypeError: planted bug ${bugs} at`);
});

test("an exception in a handshake or an API request closes that tunnel, and its nara can return", async () => {
  const refused = await store.during(bugAtKey("bob"), () => relay.handshake("bob"));
  expect(refused.outcome).toBe("1011 internal error");
  const bob = await relay.join("bob");
  const lookUp = () => bob.server.request("directory.owners", { names: ["nobody"] });
  expect(await store.during(bugAtKey("nobody"), lookUp)).toMatchObject({ ok: false });
  expect(await errorsAt("tunnel")).toBe(2);
  await relay.join("bob");
});

test.each([
  ["web", server.port, "/naras/nobody/ping"],
  ["mesh", Number(mesh.at(-1)), "/ping"],
  ["web-api", apiPortsOf(server)[0]!, "/narae.json"],
])("an exception on the %s port fails that request", async (boundary, port, path) => {
  vi.spyOn(ServerResponse.prototype, "writeHead").mockImplementationOnce(throwBug);
  expect(await statusAt({ port }, path)).toBe(500);
  expect(await errorsAt(boundary)).toBe(1);
});

test("every exception is counted, but only some are logged", async () => {
  const [before, id] = [await errorsAt("web"), "ab".repeat(32)];
  const requests = 3 * limits.server.warnings.burst;
  await store.during(bugAtKey(id), async () => {
    for (let count = 0; count < requests; count++)
      expect(await statusAt(server, `/rendezvous/${id}`)).toBe(500);
  });
  expect(await errorsAt("web")).toBe(before + requests);
  expect(server.stderr().match(/internal error/g)!.length).toBeLessThan(requests);
});

test("a handler on the bus that throws declines its message", async () => {
  cluster.bus.subscribe("subject", throwBug);
  expect(await cluster.bus.request("subject", utf8(""), 60_000)).toMatchObject({ ok: false });
  expect(clusterLog).toEqual([expect.stringContaining("internal error")]);
});

test("an exception in a message from an external broker costs only that message", async () => {
  const broker = await startTestBroker();
  onTestFinished(broker.stop);
  const guest = await serverForTest(`--metrics --plaza ${broker.tcpUrl}`, inProcess);
  const alice = await joinPlaza(guest, "alice", { filter: "nara/#" });
  const outsider = await joinPlaza({ port: 0, mqttPort: broker.tcpPort }, "outsider", {
    at: "tcp",
  });
  outsider.publish("nara/custom/poison", "first");
  outsider.publish("nara/custom/other", "second");
  breakEncoder("poison");
  await alice.waitForMessage("second");
  expect(await errorsAt("uplink", guest)).toBe(1);
});

test("malformed packets from an external broker cause no exception", async () => {
  let reply = Buffer.of();
  const connack = mqttPacket.generate({ cmd: "connack", returnCode: 0, sessionPresent: false });
  const broker = createServer((socket) =>
    socket
      .on("error", () => {})
      .once("data", () => {
        socket.write(connack);
        // Repeat the identifier of the SUBSCRIBE, so that acknowledgements reach their callback.
        socket.once("data", (subscribe) =>
          socket.end(
            reply.toString("latin1").replaceAll("id", subscribe.toString("latin1", 2, 4)),
            "latin1",
          ),
        );
      }),
  );
  onTestFinished(() => void broker.close());
  const url = await unwrap(
    Promise.resolve(parsePlazaUrl(`mqtt://127.0.0.1:${await listen(broker)}`)),
  );
  // Prefer the types of packet that a client expects.
  const firstByte = fc.oneof(fc.constantFrom(0x20, 0x30, 0x32, 0x40, 0x90, 0xd0), fc.nat(255));
  const field = fc.constantFrom("id", "\x00\x06nara/x", "\x00", "\x00\x00", "\x01", "\x80");
  const packet = fc
    .tuple(firstByte, fc.string({ unit: field, maxLength: 3 }))
    .map(([first, body]) => String.fromCharCode(first, body.length) + body);
  const property = fc.asyncProperty(
    fc.string({ unit: packet, minLength: 1, maxLength: 2 }),
    async (text) => {
      reply = Buffer.from(text, "latin1");
      const context = { clock: createSystemClock(), log() {} };
      expect(await openUplink(context, { plaza: [url], plazaInsecure: false })).toMatchObject({
        ok: false,
      });
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 1000, examples: [["\x32\x08\x00\x06nara/x"]] });
});
