/** What a benchmark needs to visit a real server with the library's naras. */
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

type Library = typeof import("../../src/library/node.ts");

export const loadLibrary = (checkout: string): Promise<Library> =>
  import(pathToFileURL(resolve(checkout, "entries/node.js")).href);

/**
 * Forwards connections to a port, and counts the bytes that come back.
 *
 * @param household selects the loopback address that the server sees, each of which has its own rate limits
 */
export async function openByteCounter(port: number, household = 0) {
  let bytes = 0;
  const proxy = createServer((client) => {
    const upstream = connect({ port, host: "127.0.0.1", localAddress: `127.0.0.${1 + household}` });
    upstream.on("data", ({ length }) => (bytes += length));
    for (const [from, to] of [
      [client, upstream],
      [upstream, client],
    ] as const)
      from.on("error", () => to.destroy()).pipe(to);
  })
    .listen(0, "127.0.0.1")
    .unref();
  await once(proxy, "listening");
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  return { url, bytes: () => bytes, close: () => void proxy.close() };
}
