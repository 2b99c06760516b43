/** Tests the library on a plain broker and behind a relay (docs/reference/capabilities.md). */
import { inspect } from "node:util";
import { expect, onTestFinished, test, vi } from "vitest";
import { closedPort, startTestBroker } from "../../../src/adapters/plaza/testing/test-broker.ts";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { createNara, type NaraOptions } from "../../../src/library/node.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { eventually, serverForTest } from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";

const notOffered = { ok: false, error: { code: "not-offered" } };
const withPassword = (url: string, password = "secret") => url.replace("//", `//me:${password}@`);

async function brokerForTest() {
  const broker = await startTestBroker({ user: "me", password: "secret" });
  onTestFinished(broker.stop);
  return broker;
}

async function join(options: NaraOptions) {
  const nara = await createNara(options);
  onTestFinished(nara.stop);
  await nara.start();
  return nara;
}

test("naras meet on a broker, with unguessable client ids and no mesh address", async () => {
  const [broker, log] = [await brokerForTest(), vi.fn()];
  const ana = await join({ plaza: withPassword(broker.tcpUrl), log });
  const bob = await join({ plaza: new URL(withPassword(broker.webSocketUrl)), log });
  await eventually(() => expect(ana.view().neighbours).toMatchObject([{ name: bob.name }]));
  expect(await unwrap(ana.wave(bob.name))).toMatchObject({ route: "plaza" });
  expect(ana.view().mesh).toMatchObject({ address: undefined, error: { code: "no-mesh" } });
  expect(inspect([ana.view(), log.mock.calls], { depth: null })).not.toContain("secret@");
  await bob.stop();
  await eventually(() =>
    expect(broker.seen().map(({ topic }) => topic)).toContain("nara/plaza/chau"),
  );
  for (const { clientId } of broker.seen()) expect(clientId).toMatch(/-[0-9a-f]{24}$/);
});

test("what a broker does not offer fails with a code", async () => {
  const nara = await join({ plaza: withPassword((await brokerForTest()).tcpUrl) });
  expect(await nara.invite()).toMatchObject(notOffered);
  expect(await nara.sendPostcard("Hello")).toMatchObject(notOffered);
  expect(await nara.setSyncEnabled(true)).toMatchObject(notOffered);
  expect(await nara.syncNow()).toMatchObject(notOffered);
  expect(await nara.writeNote("Hello")).toMatchObject(notOffered);
});

test("a failure to join a broker has a code, and does not reveal the password", async () => {
  const urls = {
    rejected: (await brokerForTest()).tcpUrl,
    unreachable: `mqtt://127.0.0.1:${closedPort}`,
  };
  for (const [code, url] of Object.entries(urls)) {
    const log = vi.fn();
    const error = await join({ plaza: withPassword(url, "hunter2"), log }).catch(
      (error: unknown) => error,
    );
    expect(error).toMatchObject({ code, message: expect.stringContaining(url) });
    expect(inspect([error, log.mock.calls], { depth: null })).not.toContain("hunter2");
  }
});

test("a failing device is reported with a code and its cause", async () => {
  const cause = new TypeError("boom");
  const device = { ...createMemoryDevice(), list: () => Promise.reject(cause) };
  await expect(createNara({ plaza: "mqtt://localhost", device })).rejects.toMatchObject({
    code: "storage-unavailable",
    cause,
  });
});

test("a relay offers the mesh and invitations, and letters reach a friend on its broker", async () => {
  const plaza = withPassword((await brokerForTest()).tcpUrl);
  const { url } = await serverForTest(`--plaza ${plaza}`, { ...inProcess, command: "relay" });
  const ana = await join({ server: url, device: createMemoryDevice() });
  const bob = await join({ plaza, device: createMemoryDevice() });
  expect(ana.view().mesh).toMatchObject({ address: expect.any(String), error: undefined });
  expect(await ana.setSyncEnabled(true)).toMatchObject(notOffered);
  await eventually(() => expect(bob.view().neighbours).toMatchObject([{ name: ana.name }]));
  const letter = new Promise((resolve) => ana.once("letter", resolve));
  await unwrap(bob.acceptInvitation((await unwrap(ana.invite())).url));
  await unwrap(bob.writeLetter(ana.key, "Hello"));
  expect(await letter).toMatchObject({ text: "Hello" });
});
