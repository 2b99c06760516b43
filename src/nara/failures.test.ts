/**
 * Tests that an exception in one listener, timer or view does not affect the others, and that
 * `stop()` cancels all pending work.
 */

import { expect, test } from "vitest";
import { createNetwork, onlineStates } from "../../tests/support/network.ts";
import { createSimulatedCrypto } from "../simulation/simulated-crypto.ts";
import { createListeners } from "./base/listeners.ts";
import { err, ok } from "./base/result.ts";
import type { Nara } from "./nara.ts";
import { createNaraWebApi } from "./nara-web-api.ts";
import { builtInService, type ServiceContext } from "./runtime/service.ts";
import { command } from "./runtime/service-api.ts";

const crypto = createSimulatedCrypto();
const fail = (): never => {
  throw new Error("broken listener");
};

test.for<[string, (nara: Nara, listener: () => void) => unknown]>([
  ["the view", (nara, listener) => nara.watch(listener)],
  ["the ledger", (nara, listener) => nara.runtime.ledger.onAdd(listener)],
  ["the keyring", (nara, listener) => nara.runtime.keyring.onKeyPinned(listener)],
])(
  "an exception in a listener of %s is logged, and other listeners still run",
  async ([, listen]) => {
    const { clock, join, errors } = createNetwork({ crypto });
    const alice = join("alice");
    let laterCalls = 0;
    listen(alice, fail);
    listen(alice, async () => fail());
    listen(alice, () => laterCalls++);
    join("bob");
    await clock.pass({ seconds: 20 });
    join("carol");
    await clock.pass({ seconds: 20 });
    expect(onlineStates(alice)).toEqual({ bob: "ONLINE", carol: "ONLINE" });
    expect(laterCalls).toBeGreaterThan(0);
    expect(errors).toHaveLength(2 * laterCalls);
    expect(JSON.stringify(errors[0])).toContain("broken listener");
  },
);

test("an exception in a listener of the web API's stream is logged, and other listeners still run", async () => {
  const { clock, join, errors } = createNetwork({ crypto });
  const alice = join("alice");
  alice.setWebApi(createNaraWebApi);
  const isGreeting = (text: string): boolean => text.startsWith("event: connected");
  const events: string[] = [];
  alice.webApi?.subscribe((text) => isGreeting(text) || fail());
  alice.webApi?.subscribe((text) => isGreeting(text) || events.push(text));
  join("bob");
  await clock.pass({ seconds: 20 });
  expect(events.join()).toContain('"emitter":"bob"');
  expect(errors).toHaveLength(events.length);
});

test("an exception while a nara handles the responses to its own requests is logged", async () => {
  const { clock, join, errors } = createNetwork({ crypto });
  const alice = join("alice", { meshIp: "100.64.0.1" });
  alice.runtime.ingestion.ingest = async () => fail();
  join("bob", { meshIp: "100.64.0.2" });
  await clock.pass({ minutes: 5 });
  expect(JSON.stringify(errors)).toContain("A background task failed: broken listener");
});

test("without a log, all listeners are called before the first exception is rethrown", () => {
  const listeners = createListeners<void>();
  let laterCalls = 0;
  listeners.add(fail);
  listeners.add(() => laterCalls++);
  expect(listeners.notify).toThrow("broken listener");
  expect(laterCalls).toBe(1);
});

/** Starts alice with a probe service that exposes its context to the test. */
async function startWithContext() {
  const network = createNetwork({ crypto });
  const contexts: ServiceContext[] = [];
  const probe = builtInService({
    name: "probe",
    setup(nara) {
      contexts.push(nara);
      return {};
    },
  });
  const alice = network.join("alice", { services: [probe] });
  await network.clock.pass({ seconds: 20 });
  return { ...network, alice, context: contexts[0]! };
}

test("an exception in a listener of the transport mode is logged, and other listeners still run", async () => {
  const { alice, context, errors } = await startWithContext();
  let laterCalls = 0;
  context.settings.transport.onChange(fail);
  context.settings.transport.onChange(() => laterCalls++);
  alice.setTransport("gossip");
  expect(laterCalls).toBe(1);
  expect(errors).toHaveLength(1);
});

test("a timer that throws is logged, and later timers still run", async () => {
  const { clock, context, errors } = await startWithContext();
  let hasRun = false;
  context.after(10, fail);
  context.after(20, async () => fail());
  context.after(30, () => (hasRun = true));
  await clock.pass({ seconds: 1 });
  expect(hasRun).toBe(true);
  expect(errors).toHaveLength(2);
});

test("after stop, no timer of the nara remains or can be set", async () => {
  const { clock, alice, context } = await startWithContext();
  const fired: string[] = [];
  context.after(60_000, () => fired.push("before"));
  await Promise.all([alice.stop(), clock.pass({ seconds: 10 })]);
  context.after(1, () => fired.push("service"));
  await clock.pass({ minutes: 5 });
  expect(fired).toEqual([]);
});

const stopped = err({ code: "stopped" });

test("after stop, commands are rejected unless they are read-only", async () => {
  const { clock, alice } = await startWithContext();
  await Promise.all([alice.stop(), clock.pass({ seconds: 10 })]);
  expect(await alice.writeNote("too late")).toEqual(stopped);
  expect(await alice.sendPostcard("too late")).toEqual(stopped);
  expect(await alice.readNote()).toEqual(ok({ note: undefined, earlier: undefined }));
});

test("a command that is still running at stop is rejected", async () => {
  const endless = builtInService({
    name: "endless",
    setup: () => ({
      commands: {
        wait: command({ takes: [], sends: false, run: () => new Promise<never>(() => {}) }),
      },
    }),
  });
  const { clock, join } = createNetwork({ crypto });
  const alice = join("alice", { services: [endless] });
  await clock.pass({ seconds: 1 });
  const result = alice.runtime.commands.get("wait")?.run([]);
  await Promise.all([alice.stop(), clock.pass({ seconds: 10 })]);
  expect(await result).toEqual(stopped);
});

test("a view that throws is logged, and the views of other services still arrive", async () => {
  const broken = builtInService({
    name: "broken",
    setup: (nara) => ({ views: { broken: fail }, patch: () => nara.patchView(fail) }),
  });
  const { join, errors } = createNetwork({ crypto });
  const alice = join("alice", { services: [broken] });
  expect(alice.view().stash.savedAtMs).toBe(0);
  alice.watch(() => {});
  alice.runtime.apiOf(broken).patch();
  expect(errors).toHaveLength(2);
  expect(JSON.stringify(errors[0])).toContain("A view of broken failed");
});
