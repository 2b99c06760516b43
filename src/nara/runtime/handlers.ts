/** The handlers that services have registered, by kind of event or message. */
import { errorMessage } from "../base/outcome.ts";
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
  type Entry = {
    readonly service: string;
    readonly handler: (...args: Args) => void | Promise<void>;
  };
  const entries = new Map<string, readonly Entry[]>();
  return {
    add(kind, service, handler) {
      entries.set(kind, [...(entries.get(kind) ?? []), { service, handler }]);
    },
    has: (kind) => entries.has(kind),
    deliver(kind, ...args) {
      for (const { service, handler } of entries.get(kind) ?? []) {
        const logError = (error: unknown): void =>
          createLogger(log, service).error(`The handler of ${kind} failed: ${errorMessage(error)}`);
        try {
          Promise.resolve(handler(...args)).catch(logError);
        } catch (error) {
          logError(error);
        }
      }
    },
  };
}
