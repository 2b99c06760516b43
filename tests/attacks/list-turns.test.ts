/** A server can only limit the lists that its residents read if they ask before each of them. */
import { expect, test } from "vitest";
import type { ListTurn, MeshTransport } from "../../src/nara/base/mesh-transport.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { createNetwork } from "../support/network.ts";

test("a nara waits for its turn before it reads a list, and tells its host while it verifies one", async () => {
  const network = createNetwork();
  const turns = new Set<string>();
  let takenLists = 0;
  const turnFor = (what: string): ListTurn => ({ waitForTurn: async () => void turns.add(what) });
  const wrapMesh = (mesh: MeshTransport): MeshTransport => ({
    ...mesh,
    askForList: (ask) => ask(turnFor("")),
    onTaking: () => void takenLists++,
    send: (url, request, bounds) => {
      const [path] = request.target.split("?");
      // The nara reads `waitForTurn` from these bounds when the answer has arrived.
      if (bounds.waitForTurn !== undefined) Object.assign(bounds, turnFor(`answer ${path}`));
      return mesh.send(url, request, bounds);
    },
    serve: (handler) =>
      mesh.serve((request) => handler({ ...request, ...turnFor(`request ${request.target}`) })),
  });
  const alice = network.join("alice", { meshIp: "100.64.0.1", wrapMesh });
  network.join("bob", { meshIp: "100.64.0.2" });
  await network.clock.pass({ minutes: 11 });
  await alice.runtime.mesh.client.fetchCheckpoints("bob", 10, 0);
  const sent = network.mesh
    .join("100.64.0.3")
    .send(
      "http://100.64.0.1:7433",
      { method: "POST", target: "/api/events/import", headers: new Map(), body: utf8("{}") },
      { deadlineMs: 5_000, maxBodyBytes: 1_000 },
    );
  await network.clock.pass({ seconds: 1 });
  await sent;

  expect([...turns].sort()).toEqual([
    "answer /api/checkpoints/all",
    "answer /events/sync",
    "answer /gossip/zine",
    "request /api/events/import",
    "request /gossip/zine",
  ]);
  expect(takenLists).toBeGreaterThan(0);
});
