/**
 * `npm run dev`: serves the page with hot reload, and starts a server with a plaza and residents.
 *
 * Command-line options are passed to the server. It uses a temporary data folder, unless you set
 * `--data-dir`, `--nats` or `--config`. Only the page is hot-reloaded, so restart after changes
 * outside src/ui. `/scenes` previews every animation of the home screen, and `/dreams` previews all
 * dreams.
 */
import { spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServer } from "vite";

const options = process.argv.slice(2);
const isStoreChosen =
  options.some((option) => /^--(data-dir|nats|config)(=|$)/.test(option)) ||
  ["DATA_DIR", "NATS", "CONFIG"].some((name) => process.env[`NARA_TAB_${name}`]);
if (!isStoreChosen) {
  const folder = mkdtempSync(join(tmpdir(), "nara-"));
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  options.push("--data-dir", folder);
}
const server = spawn(process.execPath, ["dist/server/main.js", ...options], {
  stdio: ["ignore", "pipe", "inherit"],
});
const target = await readServerUrl(server.stdout);

/** @type {import("vite").Plugin} */
const developmentPages = {
  name: "development pages",
  configureServer: ({ middlewares }) => {
    middlewares.use((request, _response, next) => {
      request.url = request.url?.replace(/^\/(scenes|dreams)(?=$|\?)/, "/src/ui/testing/$1.html");
      request.url = request.url?.replace(/^\/lab\/?(?=$|\?)/, "/src/ui/lab/index.html");
      next();
    });
  },
};

// The lab links to the app (src/ui/lab/app-url.ts).
process.env.VITE_APP_URL = "/";
const page = await createServer({
  plugins: [developmentPages],
  // The proxy preserves `Host` and `Origin`, so that the server can still reject cross-origin
  // requests.
  server: {
    proxy: {
      "/mqtt": { target, ws: true },
      "/tunnel": { target, ws: true },
      "/healthz": target,
      "/rendezvous": target,
      "/recovery/": target,
      "/naras/": target,
      "/card": target,
      "/operator.json": target,
      "/embed": target,
      "/oembed": target,
      // The embedded village is served from the production build, without hot reload.
      "/village/": target,
      "/assets": target,
      "/village-worker.js": target,
    },
  },
});
await page.listen();
page.printUrls();

const stop = () => {
  server.kill();
  void page.close();
};
process.once("SIGINT", stop);
process.once("SIGTERM", stop);
server.once("close", () => void page.close());

/**
 * Forwards the server's output to stdout, and resolves with the first URL in it.
 *
 * @param {import("node:stream").Readable} output
 * @returns {Promise<string>}
 */
function readServerUrl(output) {
  return new Promise((resolve, reject) => {
    output.once("close", () => reject(new Error("the server did not start")));
    output.on("data", (chunk) => {
      process.stdout.write(chunk);
      const address = /https?:\/\/[^\s/]+/.exec(String(chunk));
      if (address !== null) {
        resolve(address[0]);
      }
    });
  });
}
