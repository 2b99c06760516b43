/**
 * Provides the MQTT client of the WebSocket plaza, to the development server, the tests and the builds.
 * It is mqtt.js with a few modules aliased. The package's own browser build is three times as large:
 * it has transports that we do not use, and polyfills for much of Node.
 */
import { fileURLToPath } from "node:url";
import { build } from "vite";

/** Its last segment names the chunk. */
const bundleId = "\0slim/mqtt";
const pathOf = (/** @type {string} */ file) => fileURLToPath(new URL(file, import.meta.url));

const alias = [
  // The list without its stream.
  { find: /^bl$/, replacement: "bl/BufferList.js" },
  { find: "readable-stream", replacement: pathOf("streams.js") },
  { find: "process-nextick-args", replacement: pathOf("process.js") },
  { find: "debug", replacement: pathOf("unused.cjs") },
  // mqtt-plaza.ts asks for native timers, and for MQTT 3.1.1, which has no topic aliases.
  { find: "worker-timers", replacement: pathOf("unused.cjs") },
  { find: "../topic-alias-send", replacement: pathOf("unused.cjs") },
  // Only for the version in a log message.
  { find: "../../package.json", replacement: pathOf("unused.cjs") },
];

/**
 * Resolves the import of `mqtt` in mqtt-plaza.ts to a module that is bundled separately. The aliases
 * and Node's globals therefore reach no other code, and the helpers for CommonJS do not become a
 * chunk of their own, for which the worker would wait one more round trip.
 *
 * @returns {import("vite").Plugin}
 */
export const slimMqtt = () => ({
  name: "slim-mqtt",
  enforce: "pre",
  resolveId: (name, importer) =>
    name === "mqtt" && importer?.endsWith("mqtt-plaza.ts") ? bundleId : undefined,
  async load(id) {
    if (id !== bundleId) return;
    const built = await build({
      configFile: false,
      logLevel: "error",
      resolve: { alias },
      // Browsers lack it, and the client must schedule its work in the same way on Node.
      define: { "globalThis.setImmediate": "undefined" },
      build: {
        write: false,
        minify: false,
        rolldownOptions: {
          input: pathOf("client.js"),
          preserveEntrySignatures: "strict",
          transform: {
            inject: { Buffer: ["buffer", "Buffer"], process: [pathOf("process.js"), "*"] },
          },
        },
      },
    });
    const [{ code, moduleIds }] = /** @type {import("vite").Rolldown.RolldownOutput} */ (built)
      .output;
    // licences-plugin.ts credits the modules within.
    return { code, meta: { bundledIds: moduleIds } };
  },
});
