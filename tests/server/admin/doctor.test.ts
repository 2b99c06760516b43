/** `nara-tab doctor` against servers, without nginx or Caddy. */
import { expect, onTestFinished, test } from "vitest";
import { createSystemClock } from "../../../src/adapters/clock.ts";
import { startGateway } from "../../e2e/support/gateway.ts";
import { freePort } from "../../support/free-ports.ts";
import { writeTestCertificate } from "../support/certificate.ts";
import { doctor, folderOnDisk } from "../support/doctor.ts";
import { inProcess } from "../support/in-process.ts";
import { publicMesh, runServer, type StartOptions, startServer } from "../support/server.ts";

async function start(options: readonly string[], overrides: StartOptions = {}) {
  const server = await startServer(options, { ...inProcess, ...overrides });
  onTestFinished(async () => void (await server.stop()));
  return server;
}

function createFolder() {
  const folder = folderOnDisk();
  onTestFinished(folder.remove);
  return folder;
}

test("a correct server passes, and stores no user", async () => {
  const data = ["--data-dir", createFolder().path];
  const { url } = await start([...data, "--residents", "1", "--persist-residents", "off"]);
  const readUsage = async () =>
    (await runServer(["status", "--verbose", ...data], inProcess)).stdout.replace(
      /^(naras|disk).*/gm,
      "",
    );
  const before = await readUsage();
  const { code, output } = await doctor([url]);
  expect(code, output).toBe(0);
  for (const check of ["plaza", "tunnel", "files", "caching", "embeds", "client IP"])
    expect(output).toContain(`ok ${check}`);
  expect(output).toMatch(/skip broker .*built-in[\s\S]*\nskip mesh .*private/);
  expect(before).toContain("registrations");
  expect(await readUsage()).toBe(before);
});

test("an empty relay passes, but its mesh is not known to work", async () => {
  const broker = await start([]);
  const { url } = await start(
    [...(await publicMesh()), "--plaza", `tcp://127.0.0.1:${broker.mqttPort}`],
    { command: "relay" },
  );
  const { code, output } = await doctor([url]);
  expect(code, output).toBe(0);
  expect(output).toMatch(/ok broker[\s\S]*skip storage.*\nwarn mesh .*this machine.*Not known yet/);
});

test("one run names several faults", async () => {
  const { certFile, keyFile } = writeTestCertificate(createFolder().path);
  const { url } = await start([
    ...["--tls-cert", certFile, "--tls-key", keyFile, "--public-url", "https://other.example"],
    ...["--data-dir", "off", "--trust-proxy", "0.0.0.0/0", "--metrics"],
  ]);
  const clock = createSystemClock({ wallMs: () => Date.now() + 3_600_000, monotonicMs: Date.now });
  const { code, output } = await doctor([`${url}/app/`], clock);
  expect(code).toBe(1);
  for (const line of [
    /FAIL HTTPS .*certificate/,
    /FAIL server .*sub-path/,
    /FAIL public URL .*other\.example/,
    /warn metrics/,
    /FAIL client IP .*forge/,
    /FAIL clock .*behind/,
    /FAIL storage .*memory/,
  ])
    expect(output).toMatch(line);
});

test.each(["/", "/nara-worker.js"])("a policy at %s that blocks WebSockets fails", async (path) => {
  const { url } = await start(["--data-dir", "off"]);
  const gateway = await startGateway(url);
  onTestFinished(gateway.stop);
  const original = await fetch(url + path);
  const headers = {
    "content-type": String(original.headers.get("content-type")),
    "content-security-policy": "default-src http:",
  };
  const body = await original.text();
  gateway.injectFault(new RegExp(`^${path}(\\?|$)`), (response) =>
    response.writeHead(200, headers).end(body),
  );
  const { output } = await doctor([gateway.url, "--quick"]);
  expect(output).toMatch(/FAIL headers .*blocks ws:.*default-src http:/);
});

test("a server of another version gets a warning with the remedy", async () => {
  const gateway = await startGateway((await start(["--data-dir", "off"])).url);
  onTestFinished(gateway.stop);
  gateway.changeTunnelVersion();
  const { output } = await doctor([gateway.url, "--quick"]);
  expect(output).toMatch(/warn tunnel [\s\S]*server\s+is\s+older/);
});

test("no check passes if the server is down", async () => {
  const { code, output } = await doctor([`http://127.0.0.1:${await freePort()}`]);
  expect(code).toBe(1);
  expect(output).toMatch(/FAIL server .*refused/);
  expect(output).not.toMatch(/^ok/m);
});

test("the diagnostics reveal no path or secondary URL, and notice deleted data", async () => {
  const folder = createFolder();
  const urls = "https://nara.example,https://secret.example";
  const { url } = await start(["--data-dir", folder.path, "--public-url", urls]);
  const read = async () => (await fetch(`${url}/diagnostics`)).json();
  expect(JSON.stringify(await read())).not.toMatch(/secret\.example|nara-doctor-/);
  folder.remove();
  expect(await read()).toMatchObject({ storage: "unwritable" });
});

test.each([[[]], [["nara.example"]], [["--fast"]], [["http://a", "--header", "x"]]])(
  "the arguments %j are rejected",
  async (args) => {
    expect(await doctor(args)).toEqual({ code: 1, output: expect.stringContaining("--help") });
  },
);
