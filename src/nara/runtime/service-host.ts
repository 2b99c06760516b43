/**
 * Gives each service its context, starts the services in order, and stops them in reverse order. If one
 * cannot start, all others are stopped.
 */
import { createListeners } from "../base/listeners.ts";
import { accept, errorMessage, type Outcome, refuse } from "../base/outcome.ts";
import type { KeyPair, Ports } from "../base/ports.ts";
import { noServer } from "../base/server-api.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import type { Identity } from "../identity/identity.ts";
import type { Vault } from "../identity/seal.ts";
import type { AnyBehaviour, Message, Self } from "./behaviour.ts";
import type { Handlers } from "./handlers.ts";
import { createLogger, type Logger } from "./log.ts";
import type {
  EventArrival,
  Service,
  ServiceContext,
  ServiceLifecycle,
  Surroundings,
} from "./service.ts";
import type { ServiceApi } from "./service-api.ts";
import type { NaraSettings } from "./settings.ts";
import { createTimers, type Timers } from "./timers.ts";

export interface ServiceHost {
  readonly apis: ReadonlyMap<Service, ServiceApi>;
  /** What the `setup` of a service has returned. @throws if the nara does not have the service */
  apiOf<Api extends object>(service: Service<Api>): Api;
  onViewChange(listener: (change: ViewChange) => void): void;
  start(): Promise<Outcome<void>>;
  /** The last service has stopped when this function returns its promise. */
  stop(): Promise<void>;
}

/** A service has called `viewChanged`, or `patchView` with this argument. */
interface ViewChange {
  readonly service: Service;
  readonly createPatch?: () => object | undefined;
}

/** The members of the context that `createContext` adds. */
type AddedMember =
  | keyof Surroundings
  | keyof Timers
  | "me"
  | "identity"
  | "keyPair"
  | "crypto"
  | "settings"
  | "personality"
  | "clock"
  | "random"
  | "log"
  | "seal"
  | "open"
  | "server"
  | "on"
  | "answer"
  | "contact"
  | "viewChanged"
  | "patchView";

export interface ServiceHostParts {
  readonly services: readonly Service[];
  readonly ports: Ports;
  readonly me: Self;
  readonly identity: Identity;
  readonly keyPair: KeyPair;
  readonly settings: NaraSettings;
  /** For tests: these APIs replace their services, which are then not set up. */
  readonly stubs?: ReadonlyMap<Service, object>;
  readonly vault: Vault;
  readonly eventHandlers: Handlers<[SyncEvent, EventArrival]>;
  readonly messageHandlers: Handlers<[Message]>;
  /** The members of the context that are the same for all services. */
  readonly shared: Omit<ServiceContext, AddedMember>;
  readonly surroundings?: Partial<Surroundings>;
  onContact?(name: string): string | undefined;
}

interface HostedService {
  readonly service: Service;
  readonly lifecycle: ServiceLifecycle;
  readonly log: Logger;
  readonly timers: Timers;
}

/** Sets up each service after those that it needs. They start in the order of the list, unlisted ones first. */
export function createServiceHost(parts: ServiceHostParts): ServiceHost {
  const apis = new Map<Service, ServiceApi>(parts.stubs);
  const entries: HostedService[] = [];
  const viewChanges = createListeners<ViewChange>();

  const setUp = (service: Service): ServiceApi => {
    const existing = apis.get(service);
    if (existing !== undefined) return existing;
    const needed = Object.entries(service.needs ?? {}).map(([key, need]) => [key, setUp(need)]);
    for (const behaviour of service.messages ?? []) parts.shared.register(behaviour);
    const log = createLogger(parts.ports.log, service.name);
    const timers = createTimers(parts.ports.clock, log);
    const context = createContext(parts, service, timers, viewChanges.notify);
    const lifecycle = service.setup(context, Object.fromEntries(needed) as never);
    apis.set(service, lifecycle);
    entries.push({ service, lifecycle, log, timers });
    return lifecycle;
  };
  parts.services.forEach(setUp);
  entries.sort((a, b) => parts.services.indexOf(a.service) - parts.services.indexOf(b.service));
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
    apis,
    apiOf<Api extends object>(service: Service<Api>) {
      const api = apis.get(service);
      if (api === undefined) throw new Error(`the nara has no service ${service.name}`);
      return api as Api;
    },
    onViewChange: viewChanges.add,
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

function createContext(
  parts: ServiceHostParts,
  service: Service,
  timers: Timers,
  onViewChange: (change: ViewChange) => void,
): ServiceContext {
  const { me, ports, shared, eventHandlers, messageHandlers } = parts;
  return {
    ...shared,
    me,
    identity: parts.identity,
    keyPair: parts.keyPair,
    crypto: ports.crypto,
    settings: parts.settings,
    personality: parts.identity.personality,
    clock: ports.clock,
    random: ports.random,
    log: createLogger(ports.log, service.name),
    seal: parts.vault.seal,
    open: parts.vault.open,
    server: ports.server ?? noServer,
    after: timers.after,
    every: timers.every,
    // A handler only gets messages of its behaviour, so its type is correct.
    on(behaviour: AnyBehaviour, handler: never) {
      const handlers = behaviour.type === "event" ? eventHandlers : messageHandlers;
      handlers.add(behaviour.kind, service.name, handler);
    },
    answer({ kind, answer }, handler) {
      messageHandlers.add(kind, service.name, (message) => {
        const to = { name: message.from, id: message.fromId };
        const send = (payload: unknown): void => {
          if (payload !== undefined)
            shared.emit(answer, payload as never, { to, inReplyTo: message.id });
        };
        const result = handler(message as never);
        return result instanceof Promise ? result.then(send) : send(result);
      });
    },
    contact(name) {
      // The claim is used until the neighbour has signed its id.
      const claimedId = parts.onContact?.(name);
      const id = shared.keyring.idOf(name) || claimedId;
      return id && id !== me.id ? { name, id } : undefined;
    },
    viewChanged: () => onViewChange({ service }),
    patchView: (createPatch) => onViewChange({ service, createPatch }),
    neighbours: () => [],
    isQuiet: () => false,
    ...parts.surroundings,
  };
}
