/** A server can only limit the lists that its residents read if they wait for a permit before each of them. */
import { expect, test, vi } from "vitest";
import type { MeshTransport } from "../../src/nara/base/mesh-transport.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { createAnswerLimit } from "../../src/server/relay/answer-memory.ts";
import { residentMemoryLimits } from "../../src/server/relay/limits.ts";
import { createNetwork } from "../support/network.ts";

async function createNeighbours() {
  const network = createNetwork();
  let permit = Promise.resolve();
  const waitForReadPermit = (): Promise<void> => permit;
  const wrapMesh = (mesh: MeshTransport): MeshTransport => ({
    ...mesh,
    askForList: (ask) => ask({ waitForReadPermit }),
    serve: (handler) => mesh.serve((request) => handler({ ...request, waitForReadPermit })),
  });
  const alice = network.join("alice", { meshIp: "100.64.0.1", wrapMesh });
  const bob = network.join("bob", { meshIp: "100.64.0.2" });
  await network.clock.pass({ minutes: 1 });

  /** The state of an exchange while alice has no permit, and after she has got it. */
  const statesOf = async (exchange: () => Promise<{ readonly ok: boolean }>) => {
    let grant = (): void => {};
    permit = new Promise((resolve) => {
      grant = resolve;
    });
    let state = "waiting";
    void exchange().then(({ ok }) => {
      state = ok ? "answered" : "failed";
    });
    await network.clock.pass({ seconds: 2 });
    const withoutPermit = state;
    grant();
    await network.clock.pass({ seconds: 1 });
    // The code for imports is loaded on first use, in real time.
    await vi.dynamicImportSettled();
    await network.clock.pass({ seconds: 1 });
    return [withoutPermit, state];
  };
  return { network, alice: alice.runtime.mesh.client, bob: bob.runtime.mesh.client, statesOf };
}

const waitsForPermit = ["waiting", "answered"];

test("a nara reads the list in an answer only when it has a read permit", async () => {
  const { alice, statesOf } = await createNeighbours();
  expect(await statesOf(() => alice.fetchEvents("bob", {}))).toEqual(waitsForPermit);
  expect(await statesOf(() => alice.exchangeZine("bob", []))).toEqual(waitsForPermit);
  expect(await statesOf(() => alice.fetchCheckpoints("bob", 10, 0))).toEqual(waitsForPermit);
  expect(await statesOf(() => alice.ping("bob"))).toEqual(["answered", "answered"]);
});

test("a nara reads the list in a request only when it has a read permit", async () => {
  const { network, bob, statesOf } = await createNeighbours();
  const sendImport = () =>
    network.mesh
      .join("100.64.0.3")
      .send(
        "http://100.64.0.1:7433",
        { method: "POST", target: "/api/events/import", headers: new Map(), body: utf8("{}") },
        { deadlineMs: 5_000, maxBodyBytes: 1_000 },
      );
  expect(await statesOf(() => bob.exchangeZine("alice", []))).toEqual(waitsForPermit);
  expect(await statesOf(sendImport)).toEqual(waitsForPermit);
  expect(await statesOf(() => bob.ping("alice"))).toEqual(["answered", "answered"]);
});

test("a nara that recovers holds a read permit until the events of an answer are in its ledger", async () => {
  const verifyMs = 50;
  const network = createNetwork({ verifyMs });
  network.join("bob", { meshIp: "100.64.0.2" });
  network.join("carol", { meshIp: "100.64.0.3" });
  await network.clock.pass({ minutes: 3 });

  let permits = 0;
  const limitAnswers = createAnswerLimit(network.clock, residentMemoryLimits, async () => {
    permits += 1;
    return () => {
      permits -= 1;
    };
  });
  const joinedNs = network.clock.nowNs();
  const alice = network.join("alice", {
    meshIp: "100.64.0.1",
    // She accepts no requests, so she gets old events only in answers.
    wrapMesh: (mesh) => ({ ...mesh, ...limitAnswers(mesh.send), serve: () => () => {} }),
  });
  const permitsAtOldEvents: number[] = [];
  alice.runtime.ledger.onAdd(({ event }) => {
    if (event.tsNs < joinedNs) permitsAtOldEvents.push(permits);
  });
  // The virtual clock does not let the event loop turn, and permits are only taken back in a later turn.
  for (let passedMs = 0; passedMs < 60_000; passedMs += verifyMs / 2) {
    await network.clock.advance(verifyMs / 2);
    await new Promise(setImmediate);
  }

  expect(permitsAtOldEvents.length).toBeGreaterThan(0);
  expect(permitsAtOldEvents).not.toContain(0);
  expect(permits).toBe(0);
});
