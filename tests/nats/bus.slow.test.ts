import { EventEmitter, once } from "node:events";
import { expect, onTestFinished, test } from "vitest";
import { accept, refuse } from "../../src/nara/base/outcome.ts";
import { maxBusMessageBytes } from "../../src/server/cluster/bus.ts";
import { busAcceptance, neverMs } from "../../src/server/cluster/bus-acceptance.ts";
import { connectToNats } from "../../src/server/cluster/nats-bus.ts";
import { startNatsServer } from "./nats-server.ts";

const hello = Uint8Array.of(1);

async function startNode(port?: number, options?: readonly string[]) {
  const node = await startNatsServer(port, options);
  onTestFinished(node.stop);
  return { ...node, port: Number(new URL(node.url).port) };
}

async function join(...urls: string[]) {
  const events = new EventEmitter();
  const bus = await connectToNats({
    urls,
    log: ({ text }) => events.emit(text.includes("is back") ? "back" : "lost"),
  });
  if (!bus.ok) throw new Error(bus.refusal);
  onTestFinished(bus.value.close);
  return { ...bus.value, next: (event: "back" | "lost") => once(events, event) };
}
type JoinedBus = Awaited<ReturnType<typeof join>>;

/** Starts `change`, and expects that both servers move to another node and meet there. */
async function expectMove(here: JoinedBus, there: JoinedBus, change: () => unknown) {
  await Promise.all([here.next("back"), there.next("back"), change()]);
  // NATS handles a connection in order, so after this the older subscriptions are active again.
  await there.subscribe("other", () => undefined).ready;
  expect(await here.request("echo", hello, neverMs)).toEqual(accept(hello));
  expect(here.trouble()).toBe("");
}

busAcceptance("NATS", async () => {
  const { url } = await startNode();
  return [await join(url), await join(url)];
});

test("one address that answers is enough, and refusals have no password", async () => {
  const [dead, alive] = [
    await startNode(),
    await startNode(-1, ["--user", "al", "--pass", "s@cret"]),
  ];
  await dead.stop();
  const withPassword = (url: string, password: string) => url.replace("://", `://al:${password}@`);
  expect((await join(dead.url, withPassword(alive.url, "s%40cret"))).trouble()).toBe("");
  const urls = [dead.url, alive.url].map((url) => withPassword(url, "secret"));
  const refusal = JSON.stringify(await connectToNats({ urls, log: () => {} }));
  for (const { url } of [dead, alive]) expect(refusal).toContain(`the bus ${url} does not answer`);
  expect(refusal).not.toContain("secret");
  expect(await connectToNats({ urls: ["al:secret@nowhere"], log: () => {} })).toEqual(
    refuse("--bus is no address: nowhere"),
  );
});

test("a lost bus ends requests, says why, still reaches its own server, and comes back", async () => {
  const node = await startNode();
  const [here, there] = [await join(node.url), await join(node.url)];
  there.subscribe("echo", async (message) => message);
  await there.subscribe("hangs", () => new Promise(() => {})).ready;
  const open = here.request("hangs", hello, neverMs);
  await Promise.all([here.next("lost"), there.next("lost"), node.stop()]);
  expect(await open).toEqual(refuse("lost"));
  expect(await here.request("echo", hello, neverMs)).toEqual(refuse("lost"));
  expect(here.trouble()).toBe(`the bus ${node.url} cannot be reached`);
  expect(await there.request("echo", hello, neverMs)).toEqual(accept(hello));
  await expectMove(here, there, () => startNode(node.port));
});

test("servers leave a node that hangs or ends, and return to the first node", async () => {
  const [first, second] = [await startNode(), await startNode()];
  const [here, there] = [await join(first.url, second.url), await join(first.url, second.url)];
  await there.subscribe("echo", async (message) => message).ready;
  const startMs = performance.now();
  try {
    await expectMove(here, there, () => {
      first.signal("SIGSTOP");
      here.publish("fills the socket", new Uint8Array(maxBusMessageBytes));
    });
    expect(performance.now() - startMs).toBeLessThan(10_000);
  } finally {
    first.signal("SIGCONT");
  }
  await expectMove(here, there, () => {});
  await expectMove(here, there, first.stop);
});
