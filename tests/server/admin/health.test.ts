/** The image's health check, which runs beside the server, but does not get its arguments. */
import { execFile } from "node:child_process";
import { readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { tryToListen } from "../../../src/relay/admission/http-server.ts";
import { onFakeInternet } from "../../support/environment.ts";
import { freeRange } from "../../support/free-ports.ts";
import { writeTestCertificate } from "../support/certificate.ts";
import { foldersForFile, serverForTest } from "../support/fixtures.ts";
import { buildFolder, type StartOptions } from "../support/server.ts";

const newFolder = foldersForFile();
const [, command = ""] = /^HEALTHCHECK .*?CMD (\[.*?\])$/ms.exec(
  readFileSync("Dockerfile", "utf8"),
)!;
const [program, ...healthArgs]: string[] = JSON.parse(command);
// The image links the command to the script.
const link = join(newFolder(), program!);
symlinkSync(join(buildFolder, "server", "main.js"), link);

const { first: port } = await freeRange(2);
/** The image always sets PORT. Nothing listens on this one. */
const imageEnv = { PORT: String(port + 1) };

const checkHealth = (cwd: string, ...args: string[]) =>
  promisify(execFile)(process.execPath, [link, ...healthArgs, ...args], {
    cwd,
    env: onFakeInternet(imageEnv),
  }).then(
    ({ stdout }) => `0 ${stdout}`,
    ({ code, stderr }) => `${code} ${stderr}`,
  );

const tls = "--tls-cert cert.pem --tls-key key.pem";

test.each<[string, string, StartOptions]>([
  ["PORT", "", { env: { PORT: String(port) } }],
  ["NARA_TAB_PORT", "", { env: { ...imageEnv, NARA_TAB_PORT: String(port) } }],
  ["--port and TLS", `--port ${port} ${tls}`, {}],
  ["a configuration file", "--config nara.json", { env: {} }],
  ["the relay", `--port ${port}`, { command: "relay" }],
  ["an init process", `--port ${port}`, { wrapper: ["timeout", "600"] }],
])("the check finds a server with %s, and fails after its end", async (_, options, overrides) => {
  const cwd = newFolder();
  writeTestCertificate(cwd);
  writeFileSync(join(cwd, "nara.json"), JSON.stringify({ port }));
  const settings = { cwd, env: imageEnv, without: ["--port"], ...overrides };
  const server = await serverForTest(`--host 127.0.0.2 ${options}`, settings);
  expect(await checkHealth(cwd)).toMatch(new RegExp(`^0 https?://127.0.0.2:${port} is healthy`));
  await server.stop();
  expect(await checkHealth(cwd)).toMatch(/^1 .*does not respond/);
});

test("a server in another folder is checked only if the options name it", async () => {
  await serverForTest(`--port ${port}`, { cwd: newFolder() });
  expect(await checkHealth(newFolder())).toMatch(/^1 /);
  expect(await checkHealth(newFolder(), "--port", String(port))).toMatch(/^0 /);
});

test("another program on the port does not pass", async () => {
  const other = createServer((_, response) => response.end("ok"));
  onTestFinished(() => void other.close());
  await tryToListen(other, { host: "127.0.0.1", port });
  expect(await checkHealth(newFolder(), "--port", String(port))).toMatch(/^1 .*another program/);
});
