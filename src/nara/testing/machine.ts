/**
 * Simulates the machine of one nara: its clock, which may be wrong, and its connections to the
 * plaza and the mesh. It can freeze like a hidden tab, and die like a machine without power.
 *
 * While it is frozen, no timer runs and no message is received, but time passes. Received messages
 * wait, until the plaza closes the connection. Requests over the mesh get no answer. When it thaws,
 * the waiting messages are handled in order of arrival, and then the timers that are due.
 */
import { createYieldToEventLoop } from "../../adapters/clock.ts";
import type { Cancel, Clock, MeshTransport, Plaza } from "../base/ports.ts";

export interface Machine {
  readonly clock: Clock;
  /** The same plaza, but over the connection of this machine. */
  plaza(plaza: Plaza): Plaza;
  mesh(mesh: MeshTransport): MeshTransport;
  state(): "running" | "frozen" | "dead";
  /** Changes the wall clock by so many milliseconds. Monotonic time is not changed. */
  skew(byMs: number): void;
  freeze(): void;
  thaw(): void;
  /** Stops the machine without any goodbye. */
  die(): void;
}

/**
 * A broker closes a connection after one and a half times the keep-alive without a message (MQTT
 * 3.1.1 §3.1.2.10).
 */
export const plazaTimeoutMs = 45_000;

export interface MachineOptions {
  readonly clock: Clock;
  /** Closes the connections of this machine at the plaza. A frozen machine does not notice it. */
  cutFromPlaza(): void;
}

export function createMachine({ clock, cutFromPlaza }: MachineOptions): Machine {
  const waiting: (() => void)[] = [];
  const timers = new Set<Cancel>();
  let state: "running" | "frozen" | "dead" = "running";
  let skewNs = 0n;
  let giveUp: Cancel = () => {};
  let stopServing: Cancel = () => {};

  /** Runs a task now, or when the machine thaws. On a dead machine, it never runs. */
  const runWhenAwake = (task: () => void): void => {
    if (state === "running") task();
    else if (state === "frozen") waiting.push(task);
  };
  const arrival = (): Promise<void> => new Promise((resolve) => runWhenAwake(resolve));

  const after: Clock["after"] = (delayMs, task) => {
    if (state === "dead") return () => {};
    let isCancelled = false;
    const forget = clock.after(delayMs, () => {
      timers.delete(forget);
      runWhenAwake(() => {
        if (!isCancelled) task();
      });
    });
    timers.add(forget);
    return () => {
      isCancelled = true;
      timers.delete(forget);
      forget();
    };
  };

  return {
    clock: {
      nowNs: () => clock.nowNs() + skewNs,
      monotonicMs: clock.monotonicMs,
      after,
      yieldToEventLoop: createYieldToEventLoop({
        monotonicMs: clock.monotonicMs,
        nextTurn: (task) => void after(0, task),
      }),
    },
    plaza: (plaza) => ({
      address: plaza.address,
      connect: (attempt) =>
        plaza.connect({
          clientId: attempt.clientId,
          onOpen: () => runWhenAwake(attempt.onOpen),
          onFrame: (frame) => runWhenAwake(() => attempt.onFrame(frame)),
          onClosed: (closed) => runWhenAwake(() => attempt.onClosed(closed)),
        }),
    }),
    mesh: (mesh) => ({
      ...mesh,
      onChange: (listener) => mesh.onChange(() => runWhenAwake(listener)),
      serve(handler) {
        stopServing = mesh.serve(async (request) => {
          await arrival();
          return handler(request);
        });
        return stopServing;
      },
      async send(baseUrl, request, bounds) {
        const outcome = await mesh.send(baseUrl, request, bounds);
        await arrival();
        return outcome;
      },
    }),
    state: () => state,
    skew(byMs) {
      skewNs = BigInt(Math.round(byMs * 1e6));
    },
    freeze() {
      if (state !== "running") return;
      state = "frozen";
      giveUp = clock.after(plazaTimeoutMs, cutFromPlaza);
    },
    thaw() {
      if (state !== "frozen") return;
      state = "running";
      giveUp();
      for (const task of waiting.splice(0)) clock.after(0, () => runWhenAwake(task));
    },
    die() {
      if (state === "dead") return;
      state = "dead";
      giveUp();
      waiting.length = 0;
      for (const cancel of timers) cancel();
      timers.clear();
      stopServing();
      cutFromPlaza();
    },
  };
}
