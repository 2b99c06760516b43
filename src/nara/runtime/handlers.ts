/** The handlers that services have registered, by kind of event or message. */
import { isolated } from "../base/listeners.ts";
import type { Log } from "../base/ports.ts";
import { createLogger } from "./log.ts";

export interface Handlers<Args extends readonly unknown[]> {
  add(kind: string, service: string, handler: (...args: Args) => void | Promise<void>): void;
  /** Whether there is a handler for this kind. */
  has(kind: string): boolean;
  /** Calls all handlers. If one throws, the error is logged under the name of its service. */
  deliver(kind: string, ...args: Args): void;
}

export function createHandlers<Args extends readonly unknown[]>(log: Log): Handlers<Args> {
  const handlers = new Map<string, readonly ((...args: Args) => void)[]>();
  return {
    add(kind, service, handler) {
      const added = isolated(handler, createLogger(log, service), `The handler of ${kind}`);
      handlers.set(kind, [...(handlers.get(kind) ?? []), added]);
    },
    has: (kind) => handlers.has(kind),
    deliver(kind, ...args) {
      for (const handler of handlers.get(kind) ?? []) handler(...args);
    },
  };
}
