/**
 * A setup file of Vitest. It records in each test's metadata what the test's servers have logged, and
 * how many of its connections have reached one. Node announces both processes and sockets on
 * diagnostics channels, so the tests need not know of this.
 */
import type { ChildProcess } from "node:child_process";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { type EventEmitter, errorMonitor } from "node:events";
import { afterAll, beforeEach } from "vitest";

export interface AttackRecord {
  readonly log: string;
  readonly connections: number;
  /** Connections that failed before they reached a server, for example for lack of file descriptors. */
  readonly unsent: number;
}

declare module "vitest" {
  interface TaskMeta {
    attack?: AttackRecord;
  }
}

const emptyRecord = () => ({ log: "", connections: 0, unsent: 0 });
let record = emptyRecord();

const listeners = {
  child_process(message: unknown): void {
    const { process: child } = message as { readonly process: ChildProcess };
    child.once("spawn", () =>
      child.stderr?.on("data", (text) => {
        record.log += text;
      }),
    );
  },
  "net.client.socket"(message: unknown): void {
    const [{ socket }, current] = [message as { readonly socket: EventEmitter }, record];
    current.connections += 1;
    socket.on(errorMonitor, ({ syscall, code }: NodeJS.ErrnoException) => {
      // A reset comes from the server, which defends itself.
      if ((syscall === "connect" || syscall === "bind") && code !== "ECONNRESET")
        current.unsent += 1;
    });
  },
};

for (const [channel, listener] of Object.entries(listeners)) subscribe(channel, listener);
afterAll(() => {
  for (const [channel, listener] of Object.entries(listeners)) unsubscribe(channel, listener);
});
beforeEach(({ task }) => {
  record = emptyRecord();
  task.meta.attack = record;
});
