/**
 * Builds the browser's MQTT client from the sources of mqtt.js. The package's own browser build is
 * three times as large: it has transports that we do not use, and polyfills for much of Node.
 */
import { fileURLToPath } from "node:url";
import { build, normalizePath, type Plugin, type Rolldown } from "vite";

const virtual = "\0mqtt/";
const bundleId = `${virtual}mqtt`;

/** The source of each module that is replaced, by the name under which it is imported. */
const replacements: Readonly<Record<string, string>> = {
  mqtt: `import client from "mqtt/lib/client"; export default { MqttClient: client.default ?? client };`,
  // The list without its stream.
  bl: `module.exports = require("bl/BufferList.js");`,
  debug: "module.exports = () => () => {};",
  "process-nextick-args": "exports.nextTick = (run, value) => queueMicrotask(() => run(value));",
  // Unused, because mqtt-plaza.ts asks for native timers, and for MQTT 3.1.1, which has no aliases.
  "worker-timers": "",
  "../topic-alias-send": "",
  // Only for the version in a log message.
  "../../package.json": "",
};

/** Node's globals, for the files that use them. */
const globals = {
  Buffer: `require("buffer").Buffer`,
  process: `require("process-nextick-args")`,
};

const isMqttSource = (id: string): boolean =>
  /\/node_modules\/(mqtt|mqtt-packet|rfdc)\/.*\.js$/.test(normalizePath(id));

/**
 * Replaces `mqtt` with a module that is bundled separately. Otherwise the helpers for CommonJS would
 * become a chunk of their own, for which the worker would wait one more round trip.
 */
export const slimMqtt = (): Plugin => ({
  name: "slim-mqtt",
  apply: "build",
  enforce: "pre",
  resolveId: (name) => (name === "mqtt" ? bundleId : undefined),
  async load(id) {
    if (id !== bundleId) return;
    const { output } = (await build({
      configFile: false,
      logLevel: "error",
      plugins: [adaptSources],
      build: {
        write: false,
        minify: false,
        rolldownOptions: { input: "mqtt", preserveEntrySignatures: "strict" },
      },
    })) as Rolldown.RolldownOutput;
    // licences-plugin.ts credits the modules within.
    return { code: output[0].code, meta: { bundledIds: output[0].moduleIds } };
  },
});

const adaptSources: Plugin = {
  name: "adapt-mqtt-sources",
  enforce: "pre",
  resolveId(name, importer = "") {
    if (name !== "mqtt" && !isMqttSource(importer) && !importer.startsWith(virtual)) return;
    if (name === "readable-stream") return fileURLToPath(new URL("streams.js", import.meta.url));
    return Object.hasOwn(replacements, name) ? `${virtual}${name}.js` : undefined;
  },
  load: (id) =>
    id.startsWith(virtual) ? replacements[id.slice(virtual.length, -".js".length)] : undefined,
  transform(code, id) {
    if (!isMqttSource(id)) return;
    const declarations = Object.entries(globals)
      .filter(([name]) => code.includes(name) && !code.includes(`const { ${name} }`))
      .map(([name, value]) => `const ${name} = ${value};`);
    // Let the minifier drop the log messages, and the branches for MQTT 5.
    const pruned = code
      .replace(/^\s*(?=(this\.log|client\.log|debug)\()/gm, "$&/*@__PURE__*/")
      .replace(/[\w.]*\b(protocolVersion|version) === 5\b/g, "false");
    return { code: `"use strict";${declarations.join("")}${pruned}`, map: null };
  },
};
