/**
 * Manages the lifecycle of services: gives each service its context, starts the services in order,
 * and stops them in reverse order. If a service fails to start, the services that have already
 * started are stopped.
 */
import { isolated } from "../base/listeners.ts";
import { createLogger, type Logger, type Ports } from "../base/ports.ts";
import { err, errorMessage, ok, type Result } from "../base/result.ts";
import { type AnyBehaviour, isBehaviour, type Message } from "./behaviour.ts";
import { onServiceEvent } from "./event-queries.ts";
import type { HandlerArguments } from "./receiver.ts";
import type { Service, ServiceContext, ServiceLifecycle } from "./service.ts";
import { joinTables, type ServiceApi } from "./service-api.ts";
import { isServiceEventKind, type ServiceEventKind } from "./stored-event.ts";
import { createTimers, type Timers } from "./timers.ts";

/**
 * A notification that a service's views (the state that it exposes to the UI) have changed.
 * `createPatch` is set if the service called `patchView` instead of `viewChanged`.
 */
export interface ViewChange {
  readonly service: Service;
  readonly createPatch?: () => object | undefined;
}

/** If a service has failed to start, `cause` is what it has thrown. */
export type StartResult = Result<void> & { readonly cause?: unknown };

export interface ServiceHostDeps {
  readonly services: readonly Service[];
  readonly ports: Pick<Ports, "clock" | "log">;
  /** The members of the context that are the same for all services. */
  readonly shared: Omit<
    ServiceContext,
    "log" | "after" | "every" | "on" | "onRequest" | "viewChanged" | "patchView"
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

/**
 * Sets up all services, each after its dependencies. Services start in the order of
 * `deps.services`. Dependencies that are not in that list start first.
 *
 * @throws if two services or two views have the same name
 */
export function createServiceHost(deps: ServiceHostDeps) {
  const apis = new Map<Service, ServiceApi>();
  const entries: HostedService[] = [];

  const setUp = (declared: Service): ServiceApi => {
    const service =
      deps.services.find(({ name, isProvider }) => isProvider && name === declared.name) ??
      declared;
    const existing = apis.get(service);
    if (existing !== undefined) return existing;
    const needed = Object.entries(service.needs ?? {}).map(([key, need]) => [key, setUp(need)]);
    for (const kind of service.events ?? []) {
      if (!isServiceEventKind(kind))
        throw new TypeError(`the events of ${service.name} must be declared with storedEvent`);
      deps.shared.serviceKinds.add(kind);
    }
    for (const behaviour of service.messages ?? []) {
      if (isServiceEventKind(behaviour))
        throw new TypeError(
          `${service.name} must list stored events in "events", not in "messages"`,
        );
      if (!isBehaviour(behaviour))
        throw new TypeError(`the messages of ${service.name} must be declarations, not names`);
      deps.shared.register(behaviour);
    }
    const log = createLogger(deps.ports.log, service.name);
    const timers = createTimers(deps.ports.clock, log);
    const context = createContext(deps, service, log, timers);
    const lifecycle = service.setup(context, Object.fromEntries(needed) as never);
    apis.set(service, lifecycle);
    entries.push({ service, lifecycle, log, timers });
    return lifecycle;
  };
  deps.services.forEach(setUp);
  // Detect name conflicts now, and not when the view is first built.
  joinTables(entries.map(({ service }) => ({ [service.name]: service })));
  joinTables(entries.map(({ lifecycle }) => lifecycle.views ?? {}));
  entries.sort((a, b) => deps.services.indexOf(a.service) - deps.services.indexOf(b.service));
  let started: typeof entries = [];

  /**
   * Stops the services in reverse order. The `stop` of the last service is called synchronously,
   * before the first `await`.
   */
  const stop = async (): Promise<void> => {
    const stopping = started.reverse();
    started = [];
    for (const { lifecycle, log, timers } of stopping) {
      timers.cancelAll();
      try {
        await lifecycle.stop?.();
      } catch (error) {
        log.error(`Failed to stop the service: ${errorMessage(error)}`, error);
      }
    }
  };

  return {
    apis: apis as ReadonlyMap<Service, ServiceApi>,
    /**
     * Returns the API that the `setup` of a service has returned.
     * @throws if the nara does not have the service
     */
    apiOf<Api extends object>(service: Service<Api>) {
      const api = apis.get(service);
      if (api === undefined) throw new Error(`the nara has no service ${service.name}`);
      return api as Api;
    },
    stop,
    async start(): Promise<StartResult> {
      for (const entry of entries) {
        try {
          await entry.lifecycle.start?.();
        } catch (error) {
          entry.timers.cancelAll();
          await stop();
          const text = `${entry.service.name} failed to start: ${errorMessage(error)}`;
          return { ...err(text), cause: error };
        }
        started.push(entry);
      }
      return ok(undefined);
    },
  };
}

function createContext(
  { shared, addHandler, onViewChange }: ServiceHostDeps,
  service: Service,
  log: Logger,
  { after, every }: Timers,
): ServiceContext {
  const on = (
    behaviour: AnyBehaviour | ServiceEventKind,
    handler: (...args: never) => unknown,
  ): void => {
    // The cast is safe, because a handler receives only the events or messages of its own
    // behaviour.
    const untyped = handler as (...args: readonly unknown[]) => unknown;
    const guarded = isolated(untyped, log, `The handler of ${behaviour.kind}`);
    if (behaviour.type === "service-event") onServiceEvent(shared, behaviour, guarded);
    else addHandler(behaviour, guarded);
  };
  return {
    ...shared,
    log,
    after,
    every,
    on,
    onRequest(behaviour, handler) {
      on(behaviour, (message: Message<never>) => {
        const to = { name: message.from, id: message.fromId };
        const send = (payload: unknown): void => {
          if (payload === undefined) return;
          const options = { to, inReplyTo: message.id };
          const sent = shared.emit(behaviour.response, payload as never, options);
          // The handler cannot see this result, so the log must report its mistake.
          if (!sent.ok && sent.error.code === "invalid-payload") log.error(sent.error.message);
        };
        const result = handler(message);
        return result instanceof Promise ? result.then(send) : send(result);
      });
    },
    viewChanged: () => onViewChange({ service }),
    patchView: (createPatch) => onViewChange({ service, createPatch }),
  };
}
