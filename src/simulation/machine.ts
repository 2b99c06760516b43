/**
 * Simulates the machine on which one nara runs: a clock that may be skewed, and connections to the
 * plaza and the mesh. The machine can freeze like a background tab, or die as in a power failure.
 *
 * While it is frozen, time passes but no timers fire and no mesh requests are handled. Incoming
 * messages are queued until the broker times out the connection. When it thaws, the queued messages
 * and overdue timers run in the order in which they became due.
 */
import { createYieldToEventLoop } from "../adapters/clock.ts";
import type { Cancel, Clock, Ports } from "../nara/base/ports.ts";

export interface Machine {
  /** Wraps ports, so that their timers and connections are subject to this machine's state. */
  attach(ports: Ports): Ports;
  state(): "running" | "frozen" | "dead";
  /**
   * Runs a task immediately, or defers it while the machine is frozen. A dead machine discards the
   * task.
   */
  runWhenAwake(task: () => void): void;
  /** Offsets the wall clock from the true time by `byMs`. Monotonic time is unaffected. */
  skew(byMs: number): void;
  freeze(): void;
  thaw(): void;
  /** Stops the machine abruptly, so that its nara cannot send a chau. */
  die(): void;
}

/**
 * A broker closes a connection that has been silent for 1.5 times the keep-alive interval (MQTT
 * 3.1.1 §3.1.2.10).
 */
export const plazaTimeoutMs = 45_000;

export interface MachineOptions {
  readonly clock: Clock;
  /**
   * Closes this machine's connections on the broker's side. A frozen machine notices only when it
   * thaws.
   */
  cutFromPlaza(): void;
}

export function createMachine({ clock, cutFromPlaza }: MachineOptions): Machine {
  const waiting: (() => void)[] = [];
  const timers = new Set<Cancel>();
  /** The mesh outlives the machine, so its listeners would retain a dead nara. */
  const subscriptions: Cancel[] = [];
  let state: "running" | "frozen" | "dead" = "running";
  let skewNs = 0n;
  let time: Pick<Clock, "nowNs" | "monotonicMs"> = clock;
  let cancelPlazaTimeout: Cancel = () => {};
  let stopServing: Cancel = () => {};

  const runWhenAwake = (task: () => void): void => {
    if (state === "running") task();
    else if (state === "frozen") waiting.push(task);
  };
  const arrival = (): Promise<void> => new Promise((resolve) => runWhenAwake(resolve));

  const after: Clock["after"] = (delayMs, task) => {
    if (state === "dead") return () => {};
    const cancelTimer = clock.after(delayMs, () =>
      runWhenAwake(() => {
        if (timers.delete(cancelTimer)) task();
      }),
    );
    timers.add(cancelTimer);
    return () => {
      timers.delete(cancelTimer);
      cancelTimer();
    };
  };

  const attach: Machine["attach"] = ({ plaza, mesh, ...others }) => ({
    ...others,
    clock: {
      nowNs: () => time.nowNs() + skewNs,
      monotonicMs: () => time.monotonicMs(),
      after,
      yieldToEventLoop: createYieldToEventLoop({
        monotonicMs: clock.monotonicMs,
        nextTurn: (task) => void after(0, task),
      }),
    },
    plaza: {
      address: plaza.address,
      connect: (attempt) =>
        plaza.connect({
          clientId: attempt.clientId,
          onOpen: () => runWhenAwake(attempt.onOpen),
          onFrame: (frame) => runWhenAwake(() => attempt.onFrame(frame)),
          onClosed: (closed) => runWhenAwake(() => attempt.onClosed(closed)),
        }),
    },
    mesh: {
      ...mesh,
      onChange(listener) {
        const unsubscribe = mesh.onChange(() => runWhenAwake(listener));
        subscriptions.push(unsubscribe);
        return unsubscribe;
      },
      serve(handler) {
        stopServing = mesh.serve(async (request) => {
          await arrival();
          return handler(request);
        });
        return stopServing;
      },
      async send(baseUrl, request, limits) {
        if (state === "dead") return new Promise(() => {});
        const result = await mesh.send(baseUrl, request, limits);
        await arrival();
        return result;
      },
    },
  });

  return {
    attach,
    runWhenAwake,
    state: () => state,
    skew(byMs) {
      skewNs = BigInt(Math.round(byMs * 1e6));
    },
    freeze() {
      if (state !== "running") return;
      state = "frozen";
      cancelPlazaTimeout = clock.after(plazaTimeoutMs, cutFromPlaza);
    },
    thaw() {
      if (state !== "frozen") return;
      state = "running";
      cancelPlazaTimeout();
      for (const task of waiting.splice(0)) clock.after(0, () => runWhenAwake(task));
    },
    die() {
      if (state === "dead") return;
      state = "dead";
      // The clock stops too, so that the nara's last beliefs can be inspected later.
      const [nowNs, monotonicMs] = [clock.nowNs(), clock.monotonicMs()];
      time = { nowNs: () => nowNs, monotonicMs: () => monotonicMs };
      cancelPlazaTimeout();
      waiting.length = 0;
      for (const cancel of [...timers, ...subscriptions]) cancel();
      timers.clear();
      stopServing();
      cutFromPlaza();
    },
  };
}
