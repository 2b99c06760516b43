/** The requests of a bus that wait for their answer. The first end of a request counts. */
import { refuse } from "../../nara/base/outcome.ts";
import type { BusAnswer } from "./bus.ts";

export interface OpenBusRequests {
  /** Calls `send` with a new id. After `timeoutMs` the request ends with "no answer". */
  start(timeoutMs: number, send: (id: string) => void): Promise<BusAnswer>;
  end(id: string, answer: BusAnswer): void;
  loseAll(): void;
}

export function createOpenRequests(): OpenBusRequests {
  const open = new Map<string, (answer: BusAnswer) => void>();
  let count = 0;
  const end = (id: string, answer: BusAnswer): void => open.get(id)?.(answer);
  return {
    start: (timeoutMs, send) =>
      new Promise((resolve) => {
        count += 1;
        const id = String(count);
        const timer = setTimeout(end, timeoutMs, id, refuse("no answer"));
        open.set(id, (answer) => {
          open.delete(id);
          clearTimeout(timer);
          resolve(answer);
        });
        send(id);
      }),
    end,
    loseAll() {
      for (const id of open.keys()) end(id, refuse("lost"));
    },
  };
}
