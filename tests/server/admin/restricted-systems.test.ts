/** The server on systems that withhold information, such as Android or a strict systemd unit. */
import { expect, test } from "vitest";
import { serverForTest, startupErrorOf } from "../support/fixtures.ts";
import { runServer, type StartOptions } from "../support/server.ts";

/** Makes a function of `node:os` throw in the server's process. */
function withFailing(name: "networkInterfaces" | "homedir"): StartOptions {
  const source = `import os from "node:os";
    import { syncBuiltinESMExports } from "node:module";
    os.${name} = () => { throw new Error("A system error occurred"); };
    syncBuiltinESMExports();`;
  return { nodeOptions: ["--import", `data:text/javascript,${encodeURIComponent(source)}`] };
}

test("without the network interfaces, only --lan and --tailnet fail, and they say why", async () => {
  const system = withFailing("networkInterfaces");
  for (const overrides of [system, { ...system, command: "relay" as const }])
    expect(await runServer(["--help"], overrides)).toMatchObject({ code: 0, stderr: "" });
  expect(await startupErrorOf("--lan", system)).toMatch(/refuses to list.*--host/);
  expect(await startupErrorOf("--tailnet", system)).toMatch(/refuses to list.*--mesh-host/);
});

test("preview images need no home directory", async () => {
  const { url } = await serverForTest("", withFailing("homedir"));
  const { headers } = await fetch(`${url}/card/alice.png`);
  expect(headers.get("content-type")).toBe("image/png");
});

test("if the renderer fails to load, a card is the default picture, which other websites may show", async () => {
  const server = await serverForTest("", { env: { NAPI_RS_NATIVE_LIBRARY_PATH: "/missing.node" } });
  const { headers } = await fetch(`${server.url}/card/alice.png`, { method: "HEAD" });
  expect(headers.get("content-type")).toBe("image/jpeg");
  expect(headers.get("cross-origin-resource-policy")).toBe("cross-origin");
  await expect.poll(server.stderr).toContain("preview images");
});
