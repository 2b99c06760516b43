/** Starts the built server for measurements of real pages. */
import { spawnSync } from "node:child_process";
import { freePort } from "../e2e/support/free-port.ts";
import { type Program, startProgram } from "../e2e/support/program.ts";

/** @throws if the build fails. */
export function buildIfNeeded(): void {
  const { status } = spawnSync(process.execPath, ["scripts/build.mjs", "--if-needed"], {
    stdio: "inherit",
  });
  if (status !== 0) throw new Error("the build failed");
}

/** Starts the server on free ports. */
export async function startBuiltServer(
  residents: number,
  moreOptions: readonly string[] = [],
): Promise<Program & { readonly url: string }> {
  const port = String(await freePort());
  const server = await startProgram(
    process.execPath,
    [
      "dist/server/main.js",
      ...["--port", port, "--plaza-tcp", "0", "--mesh-ports", "off"],
      ...["--residents", String(residents), "--souls", "off"],
      ...moreOptions,
    ],
    /http:\/\/[^\s/]+:\d+/,
  );
  return { ...server, url: `http://127.0.0.1:${port}` };
}
