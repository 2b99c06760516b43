/**
 * The stream of `/events`: new events as server-sent events (docs/reference/protocol/ui-and-api.md §b, SSE).
 */

import type { Cancel } from "../base/ports.ts";
import { goString } from "../codec/go-json.ts";
import { describeEvent, type SyncEvent } from "../events/sync-event.ts";
import type { WebApiParts } from "./parts.ts";
import { mapOf } from "./printed.ts";

/** Gets one or more complete server-sent events. */
export type StreamListener = (text: string) => void;

/** Largest number of listeners. A page needs one. */
export const maxListeners = 32;
/** Older events are not sent. */
const newsAgeNs = 60_000_000_000n;

export interface Stream {
  /**
   * Calls `listener` with all new events, and first with a greeting. Undefined if there are too
   * many listeners.
   */
  subscribe(listener: StreamListener): Cancel | undefined;
}

export function createStream({ me, clock, ledger }: WebApiParts): Stream {
  const listeners = new Set<StreamListener>();
  let stopListening: Cancel = () => {};

  const isNews = (event: SyncEvent): boolean => {
    if (clock.nowNs() - event.tsNs > newsAgeNs) return false;
    switch (event.kind) {
      case "hey-there":
      case "chau":
        return true;
      case "social":
        return event.payload.actor === me.name || event.payload.target === me.name;
      case "observation":
        return event.payload.observer === me.name;
      default:
        return false;
    }
  };

  return {
    subscribe(listener) {
      if (listeners.size >= maxListeners) return undefined;
      if (listeners.size === 0) {
        stopListening = ledger.onAdd(({ event, proof }) => {
          if (proof !== "proven" || !isNews(event)) return;
          const text = shown(event);
          for (const other of listeners) other(text);
        });
      }
      const subscriber: StreamListener = (text) => listener(text);
      listeners.add(subscriber);
      subscriber(`event: connected\ndata: {"server":${goString(me.name)}}\n\n`);
      return () => {
        if (listeners.delete(subscriber) && listeners.size === 0) stopListening();
      };
    },
  };
}

function shown(event: SyncEvent): string {
  const { icon, text, detail } = describeEvent(event);
  const data = mapOf({
    id: goString(event.id),
    service: goString(event.kind),
    timestamp: String(event.tsNs),
    emitter: goString(event.emitter),
    icon: goString(icon),
    text: goString(text),
    detail: goString(detail),
  });
  return `event: ${event.kind}\ndata: ${data}\n\n`;
}
