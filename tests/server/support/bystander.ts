/** An honest nara and its visitor, who must not notice an attack from another source (promise 4). */
import { readdirSync, readFileSync } from "node:fs";
import { expect, onTestFinished } from "vitest";
import { call, startRelay } from "./relay.ts";

export const attacker = "127.66.6.6";

/** Starts a server with a small heap for one test, and connects alice to it. */
export async function startWithBystander(onFinished = onTestFinished) {
  const nodeOptions = ["--max-old-space-size=256"];
  const relay = await startRelay(["--allow-egress", "127.0.0.1"], { nodeOptions });
  onFinished(relay.stop);
  const alice = await relay.join("alice");
  const processFolder = `/proc/${relay.server.pid}`;

  const expectService = async (): Promise<void> => {
    const startMs = performance.now();
    expect((await call(relay.address, { from: "127.0.0.2" })).status).toBe(200);
    expect(performance.now() - startMs).toBeLessThan(2_000);
    expect((await call(alice.address, { from: "127.0.0.2" })).text).toBe("alice");
    expect(alice.client.trouble()).toBe("");
    const peakKb = /VmHWM:\s*(\d+)/.exec(readFileSync(`${processFolder}/status`, "utf8"))?.[1];
    expect(Number(peakKb)).toBeLessThan(512 * 1024);
  };
  /** Checks the service again and again while the attack lasts, and once after it. */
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
