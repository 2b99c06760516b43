/**
 * Checks that an honest nara and its clients are not affected by an attack from another client IP
 * (promise 4 of docs/explanation/threat-model.md).
 */
import { readdirSync, readFileSync } from "node:fs";
import { expect, onTestFinished } from "vitest";
import { httpRequest, startRelay } from "./relay.ts";
import { publicMesh, type StartedServer, type StartOptions } from "./server.ts";
import { type HttpOptions, statusAt } from "./web-client.ts";

declare module "vitest" {
  interface TaskMeta {
    /**
     * This time depends on the machine, so only `npm run bench -- attacks` compares it with a
     * budget.
     */
    slowestPageLoadMs?: number;
  }
}

export const attacker = "127.66.6.6";

/**
 * Expects the page to load for an honest client, and records the load time in the test's metadata.
 */
export async function expectPage(
  server: StartedServer,
  request: HttpOptions,
  onFinished = onTestFinished,
) {
  const startMs = performance.now();
  expect(await statusAt(server, "/", { from: "127.0.0.2", ...request })).toBe(200);
  const durationMs = performance.now() - startMs;
  onFinished(({ task: { meta } }) => {
    meta.slowestPageLoadMs = Math.max(meta.slowestPageLoadMs ?? 0, durationMs);
  });
}

/** Checks the peak resident memory, which includes the buffers outside the heap. */
export function expectBoundedMemory({ pid }: StartedServer): void {
  const peakKb = /VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1];
  expect(Number(peakKb)).toBeLessThan(512 * 1024);
}

/** Starts a server with a small heap for one test, and connects alice to it. */
export async function startWithBystander(
  onFinished = onTestFinished,
  overrides: StartOptions = {},
) {
  const nodeOptions = ["--max-old-space-size=256"];
  const relay = await startRelay([...(await publicMesh()), "--allow-egress", "127.0.0.1"], {
    nodeOptions,
    ...overrides,
  });
  onFinished(relay.stop);
  const alice = await relay.join("alice");
  const processFolder = `/proc/${relay.server.pid}`;

  const expectService = async (): Promise<void> => {
    await expectPage(relay.server, {}, onFinished);
    expect((await httpRequest(alice.address, { from: "127.0.0.2" })).text).toBe("alice");
    expect(alice.client.unreachableReason()).toBeUndefined();
    expectBoundedMemory(relay.server);
  };
  /** Checks the service every 250 ms until `attack` settles, and once afterwards. */
  const expectServiceDuring = async (attack: Promise<unknown>): Promise<void> => {
    const check = (): Promise<unknown> => expectService().catch((error) => error);
    const results = [check()];
    const checks = setInterval(() => results.push(check()), 250);
    await attack.finally(() => clearInterval(checks));
    expect((await Promise.all(results)).filter((error) => error !== undefined)).toEqual([]);
    await expectService();
  };
  const openFiles = (): number => readdirSync(`${processFolder}/fd`).length;
  return { relay, alice, expectService, expectServiceDuring, openFiles };
}
