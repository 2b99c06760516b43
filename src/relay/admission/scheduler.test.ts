import { Socket } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { limits } from "../base/limits.ts";
import { noMetrics } from "../base/metrics.ts";
import { emptyBlocklist } from "./blocklist.ts";
import { type ClientIp, createClientIps } from "./client-ips.ts";

const { burst, perSecond } = limits.clientIp.handlerMs;
const tooLongMs = burst + perSecond;

/** Creates two client IPs in a process whose wall time and CPU time the test controls. */
function setUp() {
  const time = { wallMs: 0, cpuMs: 0 };
  vi.spyOn(performance, "now").mockImplementation(() => time.wallMs);
  vi.spyOn(process, "cpuUsage").mockImplementation((since) => ({
    user: 1000 * time.cpuMs - (since?.user ?? 0),
    system: 0,
  }));
  onTestFinished(() => void vi.restoreAllMocks());
  const clock = createVirtualClock();
  const warn = vi.fn();
  const { forAddress } = createClientIps({
    clock,
    warn,
    metrics: noMetrics,
    trustedProxies: [],
    blocklist: emptyBlocklist,
  });
  const compute = (): void => {
    time.wallMs += tooLongMs;
    time.cpuMs += tooLongMs;
  };
  return {
    clock,
    time,
    alice: forAddress("192.0.2.1"),
    mallory: forAddress("192.0.2.2"),
    compute,
    computeLater: () => nextTurn().then(compute),
    isThrottled: (clientIp: ClientIp) =>
      new Promise<boolean>((resolve) => {
        warn.mockImplementation(() => resolve(true));
        clientIp.schedule(() => resolve(false));
      }),
  };
}

test("CPU time after an await delays the next handler until the budget has refilled, without a ban", async () => {
  const { mallory, compute, isThrottled, clock } = setUp();
  const socket = new Socket();
  mallory.sockets.add(socket);
  const next = vi.fn(async () => {});
  const first = mallory.run(async () => {
    await Promise.resolve();
    compute();
  });
  const handled = mallory.run(next);
  await first;
  expect(await isThrottled(mallory)).toBe(true);
  expect(next).not.toHaveBeenCalled();
  await clock.pass({ seconds: 1 });
  await handled;
  expect([socket.destroyed, mallory.isBanned()]).toEqual([false, false]);
});

test("a handler that waits for another client's work is not charged for it", async () => {
  const { alice, mallory, computeLater, isThrottled } = setUp();
  const others = mallory.run(computeLater);
  await alice.run(() => others);
  expect([await isThrottled(alice), await isThrottled(mallory)]).toEqual([false, true]);
});

test("blocking on the disk and a shared commit are not charged", async () => {
  const { alice, time, compute, isThrottled } = setUp();
  await alice.run(async () => {
    time.wallMs += tooLongMs;
    await new Promise((resolve) => setImmediate(() => resolve(compute())));
  });
  expect(await isThrottled(alice)).toBe(false);
});

test("work that outlives a handler is charged only if it is the client's own", async () => {
  const { alice, mallory, computeLater, isThrottled } = setUp();
  await new Promise((done) => alice.schedule(() => void computeLater().then(done)));
  await new Promise((done) =>
    mallory.schedule(() => mallory.chargeUntil(computeLater().then(done))),
  );
  expect([await isThrottled(alice), await isThrottled(mallory)]).toEqual([false, true]);
});

test("a failing handler is charged, and its caller gets the error", async () => {
  const { mallory, computeLater, isThrottled } = setUp();
  const fail = () => computeLater().then(() => Promise.reject(new Error("broken")));
  await expect(mallory.run(fail)).rejects.toThrow("broken");
  expect(await isThrottled(mallory)).toBe(true);
});

test("a cancelled task does not run", async () => {
  const { alice } = setUp();
  const work = vi.fn();
  const cancel = alice.schedule(work);
  cancel();
  await new Promise<void>(alice.schedule);
  expect(work).not.toHaveBeenCalled();
});
