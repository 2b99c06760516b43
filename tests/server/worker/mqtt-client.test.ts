/** The MQTT client as it is built for browsers (scripts/mqtt/plugin.ts). */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build } from "vite";
import { afterAll } from "vitest";
import { WebSocket as NodeWebSocket } from "ws";
import { slimMqtt } from "../../../scripts/mqtt/plugin.ts";
import { plazaAcceptance } from "../../../src/adapters/plaza/plaza-acceptance.ts";
import { closedPort, startTestBroker } from "../../../src/adapters/plaza/testing/test-broker.ts";

const outDir = mkdtempSync(join(tmpdir(), "nara-mqtt-"));
afterAll(() => rmSync(outDir, { recursive: true }));
await build({
  configFile: false,
  publicDir: false,
  logLevel: "error",
  plugins: [slimMqtt()],
  // Hide the globals that a browser lacks.
  define: { process: "undefined", Buffer: "undefined", "globalThis.setImmediate": "undefined" },
  build: {
    outDir,
    lib: { entry: "src/adapters/plaza/mqtt-web-socket.ts", formats: ["es"] },
    rolldownOptions: { output: { codeSplitting: false, entryFileNames: "plaza.mjs" } },
  },
});
const built: typeof import("../../../src/adapters/plaza/mqtt-web-socket.ts") = await import(
  join(outDir, "plaza.mjs")
);

const plazaAt = (url: string) =>
  built.createWebSocketPlaza({
    url,
    openSocket: (url, protocols) => new NodeWebSocket(url, protocols) as unknown as WebSocket,
  });

plazaAcceptance("the browser's build of mqtt.js", async () => {
  const broker = await startTestBroker();
  const authBroker = await startTestBroker({ user: "nara", password: "a password" });
  return {
    ...broker,
    plaza: plazaAt(broker.webSocketUrl),
    unreachable: plazaAt(`ws://127.0.0.1:${closedPort}/`),
    rejecting: plazaAt(authBroker.webSocketUrl),
    stop: async () => {
      await Promise.all([broker.stop(), authBroker.stop()]);
    },
  };
});
