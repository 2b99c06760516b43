/** Tests `--plugin` and `nara-tab/server` with modules that import the built package by name. */
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, expect, test } from "vitest";
import { onFakeInternet } from "../../support/environment.ts";
import { eventually, foldersForFile, serverForTest, startupErrorOf } from "../support/fixtures.ts";
import { buildFolder, runServer } from "../support/server.ts";

/** This folder is inside the package, so its modules resolve `nara-tab` by self-reference. */
const folder = mkdtempSync(join(buildFolder, "plugins-"));
afterAll(() => rmSync(folder, { recursive: true }));
const newFolder = foldersForFile();

const imports = `import { createNara, ephemeral, meshRequest, service, struct, text, userDataService } from "nara-tab";`;

function writeModule(name: string, code: string, parent = folder): string {
  const file = join(parent, `${name}.mjs`);
  writeFileSync(file, `${imports}\n${code}`);
  return file;
}

/** Runs a program until it exits by itself, and returns the JSON that it has printed. */
async function runProgram(name: string, code: string, env = {}): Promise<unknown> {
  const file = writeModule(name, `import { startServer } from "nara-tab/server";\n${code}`);
  const options = { cwd: newFolder(), env: onFakeInternet(env), timeout: 100_000 };
  return JSON.parse((await promisify(execFile)(process.execPath, [file], options)).stdout);
}

writeModule(
  "echo",
  `const words = struct({ words: text });
  const limits = { perMinute: 100 };
  const response = meshRequest("echo:response", words, limits);
  export const request = meshRequest("echo:request", words, { ...limits, response });
  export const call = ephemeral("echo:call", words, { ...limits, topic: "nara/custom/call" });
  export const echo = ephemeral("echo:echo", words, { ...limits, topic: "nara/custom/echo" });
  export default service({
    name: "echo",
    needs: { userData: userDataService },
    messages: [request, call, echo],
    setup(nara) {
      nara.on(call, async () => { throw new Error("boom"); });
      nara.on(call, ({ payload }) => nara.emit(echo, payload));
      nara.onRequest(request, ({ payload }) => payload);
      return {};
    },
  });`,
);

/** Broadcasts to the residents, and then sends a request to the first one that echoes. */
writeModule(
  "caller",
  `import { call, echo, request } from "./echo.mjs";
  export async function callResident(server) {
    let finish;
    const finished = new Promise((resolve) => { finish = resolve; });
    const setup = (nara) => {
      nara.every(() => 500, () => nara.emit(call, { words: "broadcast" }));
      nara.on(echo, async ({ from, payload }) => {
        const to = nara.contact(from);
        const response = await nara.request(request, { words: "request" }, { to, timeoutMs: 9000 });
        if (response.ok) finish({ from, heard: [payload.words, response.value.payload.words] });
      });
      return {};
    };
    const services = [service({ name: "caller", messages: [request, call, echo], setup })];
    const nara = await createNara({ server, services });
    await nara.start();
    return { nara, ...(await finished) };
  }`,
);

test("residents of a later village run a plugin, and survive its exceptions", async () => {
  const config = join(folder, "nara.json");
  const empty = writeModule("empty", "export default [];");
  writeFileSync(config, JSON.stringify({ plugin: [empty, "echo.mjs"] }));
  const server = await serverForTest(`--config ${config} --residents 1 --village-size 1`);
  const program = `import { callResident } from "./caller.mjs";
    const first = await createNara({ server: "${server.url}" });
    await first.start();
    const { nara, ...result } = await callResident("${server.url}");
    await Promise.all([first.stop(), nara.stop()]);
    console.log(JSON.stringify(result));`;
  const result = await runProgram("second-village", program);
  expect(result).toMatchObject({ heard: ["broadcast", "request"] });
  expect(server.stdout()).not.toContain(Object(result).from);
  expect(server.stderr()).toContain("echo: The handler of echo:call failed: boom");
  expect(await server.stop()).toBe(0);
});

const serviceWith = (members: string) => `export default service({ name: "a", ${members} });`;

test.for<[string, string, string]>([
  ["throwing", `throw new Error("two\\nlines");`, "failed to load: two lines"],
  ["no-service", "export default {};", "must have a service or an array of services"],
  ["setup", serviceWith(`setup() { throw new Error("boom"); }`), "boom"],
  ["start", serviceWith(`setup: () => ({ start: () => Promise.reject("boom") })`), "start: boom"],
  ["name", serviceWith(`name: "echo", setup: () => ({})`), "“echo”, which is taken"],
  ["view", serviceWith("setup: () => ({ views: { stash: () => 1 } })"), "“stash”, which is"],
  [
    "topic",
    serviceWith(`messages: [ephemeral("a", text, { topic: "a/b" })], setup: () => ({})`),
    "nara/custom/NAME",
  ],
])("the plugin %s.mjs fails at startup, even without residents", async ([name, code, message]) => {
  const file = writeModule(name, code);
  const error = await startupErrorOf(`--plugin ${join(folder, "echo.mjs")} --plugin ${file}`);
  expect(error).toContain(`plugin ${file} `);
  expect(error).toContain(message);
});

test("a plugin outside the package imports the server's library", async () => {
  const code = `export default service({ name: "outside", setup() { throw new Error("it ran"); } });`;
  const file = writeModule("outside", code, newFolder());
  expect(await startupErrorOf(`--plugin ${file}`)).toContain("it ran");
});

test("a missing plugin stops the server, but not an administration command", async () => {
  const env = { NARA_TAB_PLUGIN: "missing.mjs" };
  expect(await startupErrorOf("", { env })).toContain("plugin missing.mjs cannot be read");
  const { stderr } = await runServer(["status", "--data-dir", "off"], { env });
  expect(stderr).toContain("no persistent storage");
});

test("a setup that fails only after the trial run is logged", async () => {
  const setup = `setup() { if (calls++ > 0) throw new Error("late"); return {}; }`;
  const file = writeModule("late", `let calls = 0; ${serviceWith(setup)}`);
  const server = await serverForTest(`--plugin ${file} --residents 1`);
  await eventually(() => expect(server.stderr()).toContain("setup of a service failed: late"));
  expect(await server.stop()).toBe(0);
});

test("startServer runs services, ignores the environment, and leaves nothing behind", async () => {
  const program = `import { once } from "node:events";
    import { readdirSync } from "node:fs";
    import { connect } from "node:net";
    import { callResident } from "./caller.mjs";
    import echo from "./echo.mjs";
    const listeners = () => process.eventNames().flatMap((name) => process.listeners(name)).length;
    const before = listeners();
    const server = await startServer({ port: 0, residents: 1, services: [echo], log() {} });
    const other = await startServer({ port: 0, dataDir: "data", plazaTcp: 0, api: 0, residents: 1 });
    const { nara, from, heard } = await callResident(server.url);
    const { status } = await fetch(server.url);
    for (const url of [server.url, other.plazaAddresses[1], other.webApis[0]])
      await once(connect(new URL(url).port, "127.0.0.1").on("error", () => {}).unref(), "connect");
    await nara.stop();
    await Promise.all([server.stop(), server.stop(), other[Symbol.asyncDispose]()]);
    const timers = process.getActiveResourcesInfo().filter((type) => type === "Timeout");
    // Handles close asynchronously. Node emits this event when no socket or watcher is left.
    await once(process, "beforeExit");
    const isResident = server.residents[0] === from;
    const files = readdirSync(".");
    const hasNewListeners = listeners() !== before;
    console.log(JSON.stringify({ heard, isResident, status, files, timers, hasNewListeners }));`;
  expect(await runProgram("embedded", program, { NARA_TAB_HOST: "not a host" })).toEqual({
    heard: ["broadcast", "request"],
    isResident: true,
    status: 200,
    files: ["data"],
    timers: [],
    hasNewListeners: false,
  });
});

test("startServer rejects with an error that names the option as the caller wrote it", async () => {
  const program = `const server = await startServer({ port: 0, residents: 0 });
    const ticking = service({ name: "a", setup(nara) { nara.every(() => 1, () => {}); throw "boom"; } });
    const errors = [];
    for (const options of [
      { "data-dir": "x" },
      { help: true },
      { villageSize: -1 },
      { readOnly: "yes" },
      { tlsCert: "cert.pem" },
      { services: [{}] },
      { services: [ticking] },
      { port: Number(new URL(server.url).port) },
    ])
      errors.push(await startServer(options).catch(String));
    await server.stop();
    console.log(JSON.stringify(errors));`;
  expect(await runProgram("invalid", program)).toEqual(
    [
      /^TypeError: .*"data-dir" is not a known option/,
      /^TypeError: .*"help" is not a known option/,
      /^TypeError: .*"villageSize" must be an integer/,
      /^TypeError: .*"readOnly" must be true or false/,
      /^TypeError: .*"tlsCert" requires "tlsKey"/,
      /^TypeError: .*"services" must be an array of services/,
      /^Error: Cannot start the server: invalid service: boom/,
      /^Error: Cannot start the server: .*in use.*"port"/,
    ].map((pattern) => expect.stringMatching(pattern)),
  );
});
