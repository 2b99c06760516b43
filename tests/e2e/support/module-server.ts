/** Serves the modules in `src`, so that a page can import them without a build. */
import { fileURLToPath } from "node:url";
import type { Page } from "@playwright/test";
import { createServer, type Plugin } from "vite";
import { slimMqtt } from "../../../scripts/mqtt/plugin.mjs";
import { freePort } from "../../support/free-ports.ts";

const emptyPath = "/empty";

const emptyPage: Plugin = {
  name: "an empty page",
  configureServer: ({ middlewares }) => {
    middlewares.use(emptyPath, (_request, response) => {
      response.setHeader("content-type", "text/html");
      response.end("<!doctype html>");
    });
  },
};

export interface ModuleServer {
  /** Opens an empty page that can `import("/src/…")`. */
  open(page: Page): Promise<void>;
  stop(): Promise<void>;
}

export async function serveModules(): Promise<ModuleServer> {
  const port = await freePort();
  const vite = await createServer({
    root: fileURLToPath(new URL("../../..", import.meta.url)),
    configFile: false,
    logLevel: "error",
    server: { host: "127.0.0.1", port, strictPort: true, hmr: false, watch: null },
    optimizeDeps: { noDiscovery: true, include: [] },
    plugins: [slimMqtt(), emptyPage],
  });
  await vite.listen();
  return {
    open: async (page) => {
      await page.goto(`http://127.0.0.1:${port}${emptyPath}`);
    },
    stop: () => vite.close(),
  };
}
