/**
 * `npm run dev`: runs the page and the server from their sources at one URL, and applies edits to
 * both. It takes the server's options (CONTRIBUTING.md).
 *
 * Vite serves the pages and their modules, and proxies all other requests to the server.
 */
import { resolve } from "node:path";
import { text } from "node:stream/consumers";
import { createLogger, createServer, normalizePath } from "vite";
import { createSupervisor } from "./supervisor.mjs";

process.env.NODE_ENV = "development";
// The lab links to the app (src/ui/lab/app-url.ts).
process.env.VITE_APP_URL = "/";

const pathOf = (/** @type {string} */ name) => normalizePath(resolve(name));

/**
 * The HTML files of all pages but the app, by their routes.
 *
 * @type {readonly [RegExp, string][]}
 */
const otherPages = [
  [/^\/lab\/?$/, "/src/ui/lab/index.html"],
  [/^\/village\/[^/]+$/, "/village.html"],
  [/^\/scenes$/, "/src/ui/testing/scenes.html"],
  [/^\/dreams$/, "/src/ui/testing/dreams.html"],
];

const supervisor = createSupervisor(process.argv.slice(2));
const server = await supervisor.start();
if (server.type === "exited") process.exit(server.code);

const logger = createLogger("warn", { allowClearScreen: false });
const vite = await createServer({
  customLogger: {
    ...logger,
    // A page that reloads breaks its WebSockets.
    error: (line, options) =>
      /ws proxy.*(EPIPE|ECONNRESET)/s.test(line) || logger.error(line, options),
  },
  plugins: [
    rejectOtherOrigins(),
    replaceWorkers(),
    printWorkerErrors(),
    {
      name: "restart-server",
      configureServer: ({ watcher }) => void watcher.add(server.pluginFolders),
      watchChange: supervisor.applyEdit,
    },
  ],
  server: {
    host: server.host,
    port: server.port,
    // A browser keeps one nara for each origin, so another port would mean another nara.
    strictPort: true,
    // By default, Vite lets pages on other local ports read all responses.
    cors: false,
    ws: { path: "/@hmr" },
    watch: { ignored: [`${pathOf("dist")}/**`, "**/.nara/**"] },
    warmup: { clientFiles: ["src/ui/app/{main,app}.tsx", "src/worker/host/browser-*.ts"] },
    proxy: {
      "^/(?!@|__|src/|public/|node_modules/)": {
        target: server.internalUrl,
        ws: true,
        // The server rejects a request whose `Origin` does not match its `Host`.
        changeOrigin: false,
        // Hold the server's requests while it restarts, so that the page sees no failures.
        bypass: async ({ url = "/" }) => (await findPage(url)) ?? (await supervisor.settled()),
      },
    },
  },
});
await vite.listen().catch((/** @type {Error} */ { message }) => {
  console.error(`nara-tab: ${message}. Choose another port with "npm run dev -- --port PORT".`);
  process.exit(1);
});
const { local = [], network = [] } = vite.resolvedUrls ?? {};
console.log(`\n  Open ${[...local, ...network].join(" or ")} and you are a nara.`);
console.log("  Edits are applied automatically. Press Ctrl+C to stop.\n");

/**
 * Returns the HTML file for a request, or undefined if the request is for the server.
 *
 * @param {string} url
 * @returns {Promise<string | undefined>}
 */
async function findPage(url) {
  const path = url.replace(/\?.*/s, "");
  const { viewAt } = await vite.ssrLoadModule("/src/shared/addresses.ts");
  return otherPages.find(([route]) => route.test(path))?.[1] ?? (viewAt(path) && "/index.html");
}

/**
 * Restricts the routes that act on the developer's machine to this server's own pages. Browsers send
 * `Sec-Fetch-Site` only to localhost and over HTTPS, and a website can suppress the other two
 * headers, so a request without any of them is rejected too.
 *
 * @returns {import("vite").Plugin}
 */
function rejectOtherOrigins() {
  return {
    name: "reject-other-origins",
    configureServer({ middlewares }) {
      for (const route of ["/@worker-error", "/__open-in-editor"])
        middlewares.use(route, ({ headers }, response, next) => {
          const { host, origin, referer, "sec-fetch-site": site } = headers;
          const isOwn = site
            ? site === "same-origin"
            : `${origin ?? referer}/`.startsWith(`http://${host}/`);
          if (isOwn) next();
          else response.writeHead(403).end();
        });
    },
  };
}

/**
 * Receives the errors of workers (src/worker/host/browser-host.ts).
 *
 * @returns {import("vite").Plugin}
 */
function printWorkerErrors() {
  return {
    name: "print-worker-errors",
    configureServer({ middlewares }) {
      middlewares.use("/@worker-error", async (request, response) => {
        console.error(`Error in the page's worker: ${await text(request).catch(String)}`);
        response.end();
      });
    },
  };
}

/**
 * Treats each edit to code that a worker may run as a new build. A SharedWorker survives a reload,
 * but makes way for a page with another build id (src/worker/messaging/messages.ts).
 *
 * @returns {import("vite").Plugin}
 */
function replaceWorkers() {
  const buildIdFile = pathOf("src/shared/build-id.ts");
  let buildId = Date.now();
  return {
    name: "replace-workers",
    applyToEnvironment: ({ name }) => name === "client",
    load: (id) => (id === buildIdFile ? `export const buildId = ${buildId};` : undefined),
    hotUpdate({ file, modules, timestamp }) {
      if (modules.length === 0 || file.startsWith(`${pathOf("src/ui")}/`)) return undefined;
      buildId = timestamp;
      this.environment.moduleGraph.onFileChange(buildIdFile);
      this.environment.hot.send({ type: "full-reload" });
      return [];
    },
  };
}
