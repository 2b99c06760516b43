import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";

const contentTypes: Readonly<Record<string, string>> = {
  ".css": "text/css",
  ".html": "text/html",
  ".js": "text/javascript",
  ".json": "application/json",
  ".svg": "image/svg+xml",
};

/** Starts a file server that, like GitHub Pages, responds to unknown paths with 404.html. */
export async function startStaticHost(folder: string, base: string) {
  const server = createServer(async ({ url = "" }, response) => {
    const path =
      url.replace(/\?.*/, "").replace(/\/$/, "/index.html").slice(base.length) || "index.html";
    const send = (status: number, name: string, content: Buffer | string) =>
      response.writeHead(status, { "Content-Type": contentTypes[extname(name)] }).end(content);
    await readFile(join(folder, path)).then(
      (content) => send(200, path, content),
      async () => send(404, "404.html", await readFile(join(folder, "404.html")).catch(() => "")),
    );
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  return { url: `http://127.0.0.1:${port}${base}`, stop: () => server.close() };
}
