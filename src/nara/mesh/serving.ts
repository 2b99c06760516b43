/**
 * Stores the function that answers requests from peers. There is none at first. A new one replaces
 * the old one.
 */
import type { MeshHandler, MeshTransport } from "../base/ports.ts";

export interface Serving {
  readonly serve: MeshTransport["serve"];
  handler(): MeshHandler | undefined;
}

export function createServing(): Serving {
  let handler: MeshHandler | undefined;
  return {
    serve: (next) => {
      handler = next;
      return () => {
        if (handler === next) handler = undefined;
      };
    },
    handler: () => handler,
  };
}
