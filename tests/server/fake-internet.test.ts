/**
 * Tests that every process of the tests is on the fake internet. On the real network stack, each
 * host below leads to the test's own server, so a failure here reaches nothing else either.
 */
import { execFile } from "node:child_process";
import { lookup } from "node:dns/promises";
import { once } from "node:events";
import { get } from "node:http";
import { connect, Socket } from "node:net";
import { connect as connectTls } from "node:tls";
import { promisify } from "node:util";
import { afterAll, beforeEach, expect, test } from "vitest";
import { runAdmin } from "./support/admin.ts";
import { startHttpPeer } from "./support/peers.ts";
import { runServer } from "./support/server.ts";

const { port, requests, stop } = await startHttpPeer();
afterAll(() => void stop());
beforeEach(() => {
  requests.length = 0;
});

const url = `http://0.0.0.0:${port}/`;
const fetchScript = `await fetch("${url}").catch(({ cause }) => console.log(cause.code))`;

const clients: Record<string, (host: string) => Promise<unknown>> = {
  "net.connect": (host) => once(connect(port, host), "connect"),
  "Socket.connect": (host) => once(new Socket().connect(port, host), "connect"),
  "tls.connect": (host) => once(connectTls({ port, host }), "connect"),
  "http.get": (host) => once(get({ port, host }), "response"),
};

test.each(Object.entries(clients))("%s reaches only loopback addresses", async (_, open) => {
  await expect(open("0.0.0.0")).rejects.toMatchObject({ code: "ECONNREFUSED" });
  await expect(open("127.1")).rejects.toMatchObject({ code: "ENOTFOUND" });
});

test("only localhost resolves", async () => {
  await expect(lookup("127.1")).rejects.toMatchObject({ code: "ENOTFOUND" });
  expect((await fetch(`http://localhost:${port}/`)).status).toBe(200);
});

test("a program that inherits the environment is on it, even if npm starts it", async () => {
  const env = { ...process.env, SCRIPT: fetchScript };
  const args = ["exec", "--offline", "--call", 'node --input-type=module --eval "$SCRIPT"'];
  expect((await promisify(execFile)("npm", args, { env })).stdout).toBe("ECONNREFUSED\n");
});

test("a server is on it", async () => {
  const nodeOptions = ["--import", `data:text/javascript,${encodeURIComponent(fetchScript)}`];
  expect((await runServer(["--help"], { nodeOptions })).stdout).toMatch(/^ECONNREFUSED/);
});

test("an administration command is on it", async () => {
  expect(await runAdmin(["doctor", url])).toMatchObject({ code: 1 });
  expect(requests).toEqual([]);
});
