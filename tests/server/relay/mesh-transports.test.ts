/**
 * Runs the shared acceptance tests for mesh transports against the transports that the relay
 * provides.
 */
import { join } from "node:path";
import { closedPort } from "../../../src/adapters/plaza/testing/test-broker.ts";
import { type MeshTransport, noMesh } from "../../../src/nara/base/ports.ts";
import { meshAcceptance } from "../../../src/nara/testing/mesh-acceptance.ts";
import { parseOptions } from "../../../src/server/options/options.ts";
import { createNodeHost, createResidentNara } from "../../../src/server/residents/node-host.ts";
import { startServer } from "../../../src/server/server.ts";
import { inProcess } from "../support/in-process.ts";
import { startRelay, until } from "../support/relay.ts";
import { buildFolder } from "../support/server.ts";

const unusedUrl = `http://127.0.0.1:${closedPort}`;

meshAcceptance("two tunnels of one relay", async () => {
  const relay = await startRelay([], inProcess);
  const [alice, bob] = await Promise.all([relay.join("alice"), relay.join("bob")]);
  return {
    alice: alice.client,
    bob: bob.client,
    unusedUrl,
    stop: async () => void (await relay.stop()),
  };
});

// The transports of residents exist only inside the server process, so this server runs in-process.
meshAcceptance("two residents of one relay", async () => {
  const line = "--port 0 --plaza-tcp off --data-dir off --residents 2";
  const parsed = parseOptions(line.split(" "), {});
  if (!parsed.ok || parsed.value.type !== "run") throw new Error("wrong options");
  const meshes: MeshTransport[] = [];
  const server = await startServer({
    options: parsed.value.options,
    log: () => {},
    pageFolder: join(buildFolder, "page"),
    createResident(identity, ports, memory) {
      meshes.push(ports.mesh);
      // The resident gets no mesh, so that only the test handles the requests on its transport.
      const alone = { ...ports, mesh: noMesh };
      return createResidentNara({ identity, ports: alone, memory, host: createNodeHost() });
    },
  });
  if (!server.ok) throw new Error(server.error);
  await until(() => meshes.filter((mesh) => mesh.address() !== undefined).length === 2);
  return { alice: meshes[0]!, bob: meshes[1]!, unusedUrl, stop: server.value.stop };
});
