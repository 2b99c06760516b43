/**
 * In-memory BroadcastChannels, for simulated tabs and workers that can be frozen and terminated.
 */
import type { Channel, OpenChannel } from "../messaging/leading-tab.ts";

/** A simulated tab or worker. */
export interface Agent {
  readonly openChannel: OpenChannel;
  /** Queues incoming messages until `resume` is called. */
  freeze(): void;
  resume(): void;
  /** Terminates the agent, which then neither sends nor receives messages. */
  end(): void;
}

interface OpenedChannel extends Channel {
  deliver(message: unknown): void;
}

/** Simulates one browser profile, and returns a factory for its agents. */
export function createMemoryChannels(): () => Agent {
  const byName = new Map<string, Set<OpenedChannel>>();

  return () => {
    let state: "running" | "frozen" | "ended" = "running";
    const waiting: (() => void)[] = [];
    const run = (task: () => void): void => {
      if (state === "running") task();
      else if (state === "frozen") waiting.push(task);
    };
    return {
      openChannel: (name) => {
        const channels = byName.get(name) ?? new Set();
        byName.set(name, channels);
        let listener: ((message: unknown) => void) | undefined;
        const channel: OpenedChannel = {
          deliver: (message) =>
            queueMicrotask(() =>
              run(() => {
                if (channels.has(channel)) listener?.(structuredClone(message));
              }),
            ),
          post: (message) => {
            if (state === "ended" || !channels.has(channel)) return;
            for (const other of channels) if (other !== channel) other.deliver(message);
          },
          onMessage: (next) => {
            listener = next;
          },
          close: () => void channels.delete(channel),
        };
        channels.add(channel);
        return channel;
      },
      freeze: () => {
        state = "frozen";
      },
      resume: () => {
        state = "running";
        for (const task of waiting.splice(0)) task();
      },
      end: () => {
        state = "ended";
      },
    };
  };
}
