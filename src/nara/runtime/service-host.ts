/**
 * Gives each service its context, starts the services in order, and stops them in reverse order. If one
 * cannot start, all others are stopped.
 */
import { isolated } from "../base/listeners.ts";
import { accept, errorMessage, type Outcome, refuse } from "../base/outcome.ts";
import { createLogger, type Logger, type Ports } from "../base/ports.ts";
import type { AnyBehaviour, Message } from "./behaviour.ts";
import type { HandlerArguments } from "./receiver.ts";
import type { Service, ServiceContext, ServiceLifecycle } from "./service.ts";
import type { ServiceApi } from "./service-api.ts";
import { createTimers, type Timers } from "./timers.ts";

/** A service has called `viewChanged`, or `patchView` with this argument. */
export interface ViewChange {
  readonly service: Service;
  readonly createPatch?: () => object | undefined;
}

export interface ServiceHostDeps {
  readonly services: readonly Service[];
  /** For tests: these APIs replace their services, which are then not set up. */
  readonly stubs?: ReadonlyMap<Service, object> | undefined;
  readonly ports: Pick<Ports, "clock" | "log">;
  /** The members of the context that are the same for all services. */
  readonly shared: Omit<
    ServiceContext,
    "log" | "after" | "every" | "on" | "answer" | "viewChanged" | "patchView"
  >;
  addHandler(behaviour: AnyBehaviour, handler: (...args: HandlerArguments) => void): void;
  onViewChange(change: ViewChange): void;
}

interface HostedService {
  readonly service: Service;
  readonly lifecycle: ServiceLifecycle;
  readonly log: Logger;
  readonly timers: Timers;
}

/** Sets up each service after those that it needs. They start in the order of the list, unlisted ones first. */
export function createServiceHost(deps: ServiceHostDeps) {
  const apis = new Map<Service, ServiceApi>(deps.stubs);
  const entries: HostedService[] = [];

  const setUp = (service: Service): ServiceApi => {
    const existing = apis.get(service);
    if (existing !== undefined) return existing;
    const needed = Object.entries(service.needs ?? {}).map(([key, need]) => [key, setUp(need)]);
    for (const behaviour of service.messages ?? []) deps.shared.register(behaviour);
    const log = createLogger(deps.ports.log, service.name);
    const timers = createTimers(deps.ports.clock, log);
    const context = createContext(deps, service, log, timers);
    const lifecycle = service.setup(context, Object.fromEntries(needed) as never);
    apis.set(service, lifecycle);
    entries.push({ service, lifecycle, log, timers });
    return lifecycle;
  };
  deps.services.forEach(setUp);
  entries.sort((a, b) => deps.services.indexOf(a.service) - deps.services.indexOf(b.service));
  let started: typeof entries = [];

  /** The last service has stopped when this function returns its promise. */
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
    apis: apis as ReadonlyMap<Service, ServiceApi>,
    /** What the `setup` of a service has returned. @throws if the nara does not have the service */
    apiOf<Api extends object>(service: Service<Api>) {
      const api = apis.get(service);
      if (api === undefined) throw new Error(`the nara has no service ${service.name}`);
      return api as Api;
    },
    stop,
    async start(): Promise<Outcome<void>> {
      for (const entry of entries) {
        try {
          await entry.lifecycle.start?.();
        } catch (error) {
          entry.timers.cancelAll();
          await stop();
          return refuse(`${entry.service.name} could not start: ${errorMessage(error)}`);
        }
        started.push(entry);
      }
      return accept(undefined);
    },
  };
}

function createContext(
  { shared, addHandler, onViewChange }: ServiceHostDeps,
  service: Service,
  log: Logger,
  { after, every }: Timers,
): ServiceContext {
  const on = (behaviour: AnyBehaviour, handler: (...args: never) => unknown): void => {
    // A handler only gets events or messages of its behaviour, so its type is correct.
    const untyped = handler as (...args: HandlerArguments) => unknown;
    addHandler(behaviour, isolated(untyped, log, `The handler of ${behaviour.kind}`));
  };
  return {
    ...shared,
    log,
    after,
    every,
    on,
    answer(behaviour, handler) {
      on(behaviour, (message: Message<never>) => {
        const to = { name: message.from, id: message.fromId };
        const send = (payload: unknown): void => {
          if (payload !== undefined)
            shared.emit(behaviour.answer, payload as never, { to, inReplyTo: message.id });
        };
        const result = handler(message);
        return result instanceof Promise ? result.then(send) : send(result);
      });
    },
    viewChanged: () => onViewChange({ service }),
    patchView: (createPatch) => onViewChange({ service, createPatch }),
  };
}
