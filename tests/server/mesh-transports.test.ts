/** The transports that the relay gives to naras pass the tests for all mesh transports. */
import { join } from "node:path";
import { desertedPort } from "../../src/adapters/plaza/testing/test-broker.ts";
import { type MeshTransport, noMesh } from "../../src/nara/base/ports.ts";
import { meshAcceptance } from "../../src/nara/testing/mesh-acceptance.ts";
import { parseOptions } from "../../src/server/options/options.ts";
import { createNodeHost, createResidentNara } from "../../src/server/residents/node-host.ts";
import { startServer } from "../../src/server/server.ts";
import { startRelay, until } from "./support/relay.ts";
import { buildFolder } from "./support/server.ts";

const unusedUrl = `http://127.0.0.1:${desertedPort}`;

meshAcceptance("two tunnels of one relay", async () => {
  const relay = await startRelay();
  const [alice, bob] = await Promise.all([relay.join("alice"), relay.join("bob")]);
  return {
    alice: alice.client,
    bob: bob.client,
    unusedUrl,
    stop: async () => void (await relay.stop()),
  };
});

// Only the server's own process has the transports of residents, so this server runs from its sources.
meshAcceptance("two residents of one relay", async () => {
  const line = "--port 0 --plaza-tcp off --mesh-ports off --souls off --residents 2";
  const parsed = parseOptions(line.split(" "), {});
  if (!parsed.ok || parsed.value.type !== "run") throw new Error("wrong options");
  const meshes: MeshTransport[] = [];
  const server = await startServer({
    options: parsed.value.options,
    log: () => {},
    pageFolder: join(buildFolder, "page"),
    createResident(identity, ports, memory) {
      meshes.push(ports.mesh);
      // The nara itself gets no mesh, so that only the test answers calls.
      const alone = { ...ports, mesh: noMesh };
      return createResidentNara({ identity, ports: alone, memory, host: createNodeHost() });
    },
  });
  if (!server.ok) throw new Error(server.refusal);
  await until(() => meshes.filter((mesh) => mesh.address() !== "").length === 2);
  return { alice: meshes[0]!, bob: meshes[1]!, unusedUrl, stop: server.value.stop };
});
