/**
 * A village has no relay. So it keeps the latest chau of each reader itself, and publishes it if the reader
 * disappears without saying chau (docs/decisions/leaving.md).
 */
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { encodeSyncEvent } from "../../nara/events/sync-event.ts";
import { villageLimits } from "../limits.ts";
import { readIntroduction } from "../relay/introductions.ts";
import { maxIntroductionBytes } from "../relay/limits.ts";
import type { ClientConnection } from "./client-connection.ts";

export interface VillageChaus {
  /** The same connection, which may now leave a chau. */
  keepFor(client: ClientConnection): ClientConnection;
  stop(): void;
}

export function createVillageChaus(clock: Clock, publish: (chau: string) => void): VillageChaus {
  /** By the names of readers whose connection has ended. The plaza limits the number of names. */
  const waiting = new Map<string, Cancel>();
  let isStopped = false;

  const forget = (name: string): void => {
    waiting.get(name)?.();
    waiting.delete(name);
  };
  /** The naras that receive it check its signature. */
  const publishSoon = (name: string, text: string): void => {
    forget(name);
    const cancel = clock.after(villageLimits.keptChauMs, () => {
      forget(name);
      const introduction = readIntroduction(text, clock.nowNs());
      if (introduction?.event.kind === "chau" && introduction.author.name === name)
        publish(encodeSyncEvent(introduction.event));
    });
    waiting.set(name, cancel);
  };

  return {
    keepFor(client) {
      let kept = { name: "", text: "" };
      client.stream.once("close", () => {
        if (kept.text !== "" && !isStopped) publishSoon(kept.name, kept.text);
      });
      return {
        ...client,
        keepChau(name, chau) {
          // The reader is back with a new connection.
          forget(name);
          kept = { name, text: chau.length > maxIntroductionBytes ? "" : chau.toString() };
        },
      };
    },
    stop() {
      isStopped = true;
      for (const name of [...waiting.keys()]) forget(name);
    },
  };
}
