/**
 * `npm run dev`: serves the page with hot reload, and starts a server with a plaza and residents.
 * The server gets the options. The residents have new souls at each start. Restart after changes
 * outside src/ui, because only the page is reloaded. `/scenes` plays everything
 * that can happen on the first screen, and `/dreams` shows all dreams.
 */
import { spawn } from "node:child_process";
import { createServer } from "vite";

const options = ["--souls", "off", ...process.argv.slice(2)];
const server = spawn(process.execPath, ["dist/server/main.js", ...options], {
  stdio: ["ignore", "pipe", "inherit"],
});
const target = await addressOf(server.stdout);

/** @type {import("vite").Plugin} */
const developmentPages = {
  name: "development pages",
  configureServer: ({ middlewares }) => {
    middlewares.use((request, _response, next) => {
      request.url = request.url?.replace(/^\/(scenes|dreams)(?=$|\?)/, "/src/ui/testing/$1.html");
      next();
    });
  },
};

const page = await createServer({
  plugins: [developmentPages],
  // The proxy does not change `Host` and `Origin`, so that the server can refuse other websites.
  server: {
    proxy: {
      "/mqtt": { target, ws: true },
      "/tunnel": { target, ws: true },
      "/healthz": target,
      "/rendezvous": target,
      "/recovery/": target,
      "/card": target,
      "/operator.json": target,
      "/embed": target,
      "/oembed": target,
      // Villages use the built page.
      "/village/": target,
      "/assets": target,
      "/nara-worker.js": target,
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
 * Resolves with the first address that the server prints.
 *
 * @param {import("node:stream").Readable} output
 * @returns {Promise<string>}
 */
function addressOf(output) {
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
