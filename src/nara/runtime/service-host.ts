/**
 * Starts services in order, and stops them in reverse order. If one cannot start, all others are
 * stopped.
 */
import { errorMessage } from "../base/error-message.ts";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import type { Clock, Log } from "../base/ports.ts";
import { createLogger } from "./log.ts";
import type { Service, ServiceContext } from "./service.ts";
import type { ServiceApi } from "./service-api.ts";
import { createTimers, type Timers } from "./timers.ts";

export interface ServiceHost {
  readonly apis: ReadonlyMap<Service, ServiceApi>;
  start(): Promise<Outcome<void>>;
  /** The last service has stopped when this function returns its promise. */
  stop(): Promise<void>;
}

export interface ServiceHostParts {
  readonly services: readonly Service[];
  readonly clock: Clock;
  readonly log: Log;
  contextFor(service: Service, timers: Timers): ServiceContext;
}

/** Calls `setup` of all services. */
export function createServiceHost(parts: ServiceHostParts): ServiceHost {
  const entries = parts.services.map((service) => {
    const log = createLogger(parts.log, service.name);
    const timers = createTimers(parts.clock, log.error);
    const lifecycle = service.setup(parts.contextFor(service, timers));
    return { service, lifecycle, log, timers };
  });
  let started: typeof entries = [];

  const stop = async (): Promise<void> => {
    const stopping = started.reverse();
    started = [];
    for (const { lifecycle, log, timers } of stopping) {
      timers.cancelAll();
      try {
        await lifecycle.stop?.();
      } catch (error) {
        log.error(`The service could not stop: ${errorMessage(error)}`);
      }
    }
  };

  return {
    apis: new Map(entries.map(({ service, lifecycle }) => [service, lifecycle])),
    stop,
    async start() {
      for (const entry of entries) {
        let outcome: Outcome<void>;
        try {
          outcome = (await entry.lifecycle.start?.()) ?? accept(undefined);
        } catch (error) {
          outcome = refuse(errorMessage(error));
        }
        if (!outcome.ok) {
          entry.timers.cancelAll();
          await stop();
          return refuse(`${entry.service.name} could not start: ${outcome.refusal}`);
        }
        started.push(entry);
      }
      return accept(undefined);
    },
  };
}
