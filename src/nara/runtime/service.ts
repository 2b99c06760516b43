/**
 * The types for declaring a service, and the context that a service receives. A service implements
 * one feature of a nara. It contains only logic: keys, connections, timers and serialisation belong
 * to the runtime, which is the framework that runs the services.
 *
 * A declaration is stateless, so all naras of a process share it. Each nara calls `setup` once, and
 * the closure holds the state. The return value of `setup` is the service's API, from which all
 * types are inferred:
 *
 * - `views` (getters for visible state) and `commands` are for the UI or the library user
 *   (service-api.ts).
 * - `start` and `stop` are for the runtime.
 * - All other members are for other services, which declare the dependency in their `needs`.
 *
 * Dependencies must be acyclic. A service notifies its dependants through listeners, such as
 * `presence.onNeighbourChange`, and any other service through local messages.
 */

import type { Personality } from "../base/appearance.ts";
import { type DropReason, isDropReason } from "../base/drops.ts";
import type { Listeners } from "../base/listeners.ts";
import type { Cancel, Clock, Crypto, KeyPair, Logger, Random } from "../base/ports.ts";
import type { Result } from "../base/result.ts";
import type { EventKindName, Payloads, SyncEvent, SyncEventOf } from "../events/sync-event.ts";
import type { Identity } from "../identity/identity.ts";
import type { Sealed, UnsealError } from "../identity/seal.ts";
import type { Mesh } from "../mesh/mesh.ts";
import type { Support } from "../neighbours/extensions.ts";
import type { Neighbour } from "../neighbours/neighbour.ts";
import type { EventOrigin } from "../trust/event-verifier.ts";
import type { Ingestion } from "../trust/ingestion.ts";
import type { Keyring } from "../trust/keyring.ts";
import {
  type AnyBehaviour,
  type Behaviour,
  type EmitError,
  type EventBehaviour,
  isBehaviour,
  isLocal,
  type Message,
  type RequestBehaviour,
  type RequestResult,
  type Self,
} from "./behaviour.ts";
import type { EventReader } from "./event-queries.ts";
import type { NetworkState } from "./network-state.ts";
import type { PlazaConnection } from "./plaza-connection.ts";
import type { ServiceApi } from "./service-api.ts";
import type { NaraSettings } from "./settings.ts";
import { isServiceEventKind, type ServiceEvent, type ServiceEventKind } from "./stored-event.ts";

/**
 * The recipient of a message. A message on a plaza topic needs no id.
 *
 * @category Service messages
 */
export interface Recipient {
  readonly name: string;
  readonly id?: string | undefined;
}

/**
 * A recipient whose id is known, as a direct message requires.
 *
 * @category Service messages
 */
export interface Addressee extends Recipient {
  readonly id: string;
}

/**
 * The options of `nara.emit`.
 *
 * @category Service messages
 */
export interface EmitOptions {
  /** The recipient of a direct message, as returned by `contact`. */
  readonly to?: Recipient;
  /** The id of the message to which this one responds. */
  readonly inReplyTo?: string | undefined;
}

export interface EmitEventOptions {
  /** The event's timestamp, in Unix nanoseconds. Default: now. */
  readonly atNs?: bigint;
  /** `ours` selects the topic that Go naras do not read, if the kind has one. Default: `all`. */
  readonly audience?: "all" | "ours";
}

/**
 * The options of `nara.request`.
 *
 * @category Service messages
 */
export interface RequestOptions {
  /** The recipient, as returned by `contact`. */
  readonly to: Addressee;
  /** How long to wait for the response, in milliseconds. */
  readonly timeoutMs: number;
}

/**
 * Handles a verified message. An exception is logged, and the handler's earlier changes are not
 * rolled back.
 *
 * @category Service messages
 */
export type Handler<Payload> = (message: Message<Payload>) => void | Promise<void>;

/**
 * Inspects the prefix of a message, to avoid the much higher cost of parsing and verifying a
 * redundant message. The prefix is untrusted input.
 */
export interface Preview {
  /**
   * Called as soon as a message arrives. The message may then be queued for seconds before it is
   * parsed.
   */
  onArrival(prefix: string): void;
  /** Returns whether the message is redundant. If so, it is dropped without being parsed. */
  isRedundant(prefix: string): boolean;
}

/**
 * Handles an event that has been added to the ledger, whether it came from the plaza or over the
 * mesh.
 */
export type EventHandler<Kind extends EventKindName> = (
  event: SyncEventOf<Kind>,
  arrival: EventArrival,
) => void;

export interface EventArrival {
  readonly source: EventOrigin;
  /** The unsigned nara id in a hey_there or chau, if there is one. */
  readonly claimedId: string | undefined;
}

/**
 * The context that every service receives in `setup`, conventionally named `nara`.
 *
 * @category Services
 */
export interface PublicContext extends EventReader {
  /** This nara's public identity. */
  readonly me: Self;
  /** This nara's character traits, which derive from its soul. */
  readonly personality: Personality;
  /** The time. Use it instead of `Date`, so that tests can control it. */
  readonly clock: Pick<Clock, "nowNs" | "monotonicMs">;
  /** Random numbers. Use them instead of `Math.random`, so that tests are deterministic. */
  readonly random: Random;
  /** Writes to the nara's log, under the name of the service. */
  readonly log: Logger;
  /** Returns all known naras, in the order in which they became known. */
  neighbours(): readonly Neighbour[];
  /**
   * Returns whether the nara is in its quiet hours or in read-only mode. A service should then not
   * initiate anything.
   */
  isQuiet(): boolean;
  /**
   * Registers a handler for one kind of event from other naras. Events are verified and stored
   * before the handler is called.
   *
   * @internal
   */
  on<Kind extends EventKindName>(
    behaviour: EventBehaviour<Kind>,
    handler: EventHandler<Kind>,
  ): void;
  /**
   * Registers a handler for each event of a service's kind that enters the ledger, including this
   * nara's own. Old events arrive late and in any order, and again after a restart, so derive state
   * from `events` or a projection instead of counting calls.
   */
  on<Payload>(
    kind: ServiceEventKind<Payload>,
    handler: (event: ServiceEvent<Payload>) => void | Promise<void>,
  ): void;
  /** Registers a handler for a kind of message. It receives only the declaration's version. */
  on<Payload>(behaviour: Behaviour<Payload>, handler: Handler<Payload>): void;
  /**
   * Signs an event, and publishes it if its behaviour has a topic. The event is also stored in the
   * ledger, unless the nara's personality filters it out. Fails if the ledger already contains the
   * event.
   *
   * @internal
   */
  emit<Kind extends EventKindName>(
    behaviour: EventBehaviour<Kind>,
    payload: Partial<Payloads[Kind]>,
    options?: EmitEventOptions,
  ): Result<SyncEventOf<Kind>, EmitError>;
  /**
   * Signs an event of a service's kind, stores it in this nara's ledger, and spreads it in the
   * background.
   */
  emit<Payload>(
    kind: ServiceEventKind<Payload>,
    payload: NoInfer<Payload>,
  ): Result<ServiceEvent<Payload>, EmitError>;
  /**
   * Signs and sends a message, without waiting for a response. A local message goes to this nara's
   * own handlers instead.
   */
  emit<Payload>(
    behaviour: Behaviour<Payload>,
    payload: Payload,
    options?: EmitOptions,
  ): Result<Message<Payload>, EmitError>;
  /**
   * Returns the `Addressee` for a neighbour, and makes sure that the neighbour learns this nara's
   * key. Call it before sending a direct message. Returns undefined if `name` is this nara's own
   * name, or if the neighbour's id is unknown.
   */
  contact(name: string): Addressee | undefined;
  /**
   * Sends a request to one peer, and resolves with the response or an error. Never rejects. Fails
   * at once with `not-sent` if the neighbour has no handler for it, or may be a Go nara.
   */
  request<Payload, Reply>(
    behaviour: RequestBehaviour<Payload, Reply>,
    payload: Payload,
    options: RequestOptions,
  ): Promise<RequestResult<Reply>>;
  /**
   * Registers a handler for requests. The handler returns the payload of the response, or undefined
   * to send no response.
   */
  onRequest<Payload, Reply>(
    behaviour: RequestBehaviour<Payload, Reply>,
    handler: (
      message: Message<Payload>,
    ) => NoInfer<Reply> | undefined | Promise<NoInfer<Reply> | undefined>,
  ): void;
  /** Returns whether the neighbour `name` handles this kind of direct message. */
  supportOf(name: string, behaviour: Pick<Behaviour, "kind">): Support;
  /**
   * Records that a handler has rejected a message, so that the trace and the counters explain why.
   *
   * @throws TypeError if the reason is unknown
   */
  drop(message: Message, reason: DropReason): void;
  /** Runs a task after a delay, unless the service stops first. */
  after(delayMs: number, task: () => void): Cancel;
  /** Runs a task repeatedly until the service stops. `periodMs` is called before each period. */
  every(periodMs: () => number, task: () => void): Cancel;
  /** Notifies the runtime that one of this service's `views` has changed. */
  viewChanged(): void;
  /** Encrypts data that other naras store on this nara's behalf. Only this nara can decrypt it. */
  seal(plaintext: Uint8Array): Sealed;
  /** Decrypts the result of `seal`. */
  open(sealed: Sealed): Result<Uint8Array, UnsealError>;
}

/** The parts of the nara's network state that built-in services can access (network-state.ts). */
type SharedNetworkState = Pick<
  NetworkState,
  | "ledger"
  | "serviceKinds"
  | "eventGate"
  | "projections"
  | "directory"
  | "trust"
  | "lives"
  | "neighbourStore"
  | "offlineTracker"
  | "hazyPast"
  | "isBlocked"
  | "drops"
>;

/**
 * The context of built-in services, which also exposes internals. The internals may change in any
 * release.
 */
export interface ServiceContext extends PublicContext, SharedNetworkState {
  /** Read access to the keys. A claim goes to `directory`. */
  readonly keyring: Keyring;
  readonly identity: Identity;
  readonly keyPair: KeyPair;
  readonly crypto: Crypto;
  readonly settings: NaraSettings;
  /** Sends requests to single peers. */
  readonly mesh: Mesh;
  /** Verifies events from other naras, and adds them to the ledger. */
  readonly ingestion: Pick<Ingestion, "ingest" | "isSecondHand" | "arrivalOf" | "setValidator">;
  readonly ignoredEvents: Pick<NetworkState["ignoredEvents"], "get" | "all">;
  readonly plaza: Pick<PlazaConnection, "state" | "isOpen" | "beforeOpen" | "onOpen" | "onChange">;
  /**
   * Counts and traces that a handler has dropped a received message, or else `eventCount` of its
   * events. `drops.count` only counts.
   */
  drop(message: Message, reason: DropReason, eventCount?: number): void;
  /** Registers a preview for one kind of message on the plaza. */
  preview(behaviour: Pick<AnyBehaviour, "kind">, preview: Preview): void;
  /** Resolves when all messages that have arrived so far have been handled. */
  inboxHandled(): Promise<void>;
  /**
   * Sends a loopback probe through the plaza, to detect whether this nara is losing messages (see
   * `createEchoes`).
   */
  sendEcho(): void;
  /** Signs an event without storing or publishing it. */
  sign<Kind extends EventKindName>(
    behaviour: EventBehaviour<Kind>,
    payload: Partial<Payloads[Kind]>,
    options?: EmitEventOptions,
  ): Result<SyncEventOf<Kind>, EmitError>;
  /**
   * Publishes an event that is already signed. The event is lost if the nara is not connected to
   * the plaza.
   */
  publish<Kind extends EventKindName>(
    behaviour: EventBehaviour<Kind>,
    event: SyncEventOf<Kind>,
    options?: Pick<EmitEventOptions, "audience">,
  ): void;
  /**
   * Calls `listener` with a neighbour's name whenever a service calls `contact` for that neighbour.
   */
  onContact(listener: (name: string) => void): void;
  /** Notified when work depends on peers knowing this nara, so that its hey_there skips the jitter. */
  readonly heyThereNeeded: Listeners<void>;
  /**
   * Calls `listener` with each stored event of any kind, including this nara's own events. Teases
   * from or to this nara, and the return of its postcards, are always passed to `listener`, even if
   * the nara's personality keeps them out of the ledger.
   */
  onEvent(listener: (event: SyncEvent) => void): void;
  /**
   * Sends an incremental update of the view immediately (view/view-parts.ts), as an alternative to
   * `viewChanged`. `createPatch` is called only while the view has a watcher, and returns undefined
   * if nothing has changed.
   */
  patchView(createPatch: () => object | undefined): void;
  /**
   * Returns the kinds of extensions that this nara's services handle (neighbours/extensions.ts), and
   * the labels of their events.
   */
  extensions(): readonly string[];
  /** Registers a behaviour whose stages depend on the state of the service. Call it in `setup`. */
  register<Registered extends Behaviour>(behaviour: Registered): Registered;
}

/**
 * The dependencies of a function that only reads a nara's state: the nara's name, and the given
 * members of the context.
 */
export type ReaderDeps<Member extends keyof ServiceContext> = Pick<ServiceContext, Member> & {
  readonly me: Pick<Self, "name">;
};

/**
 * The members of a service's API that the runtime uses. If `start` throws, all services are
 * stopped.
 *
 * @category Services
 */
export interface ServiceLifecycle extends ServiceApi {
  /** Called when the nara starts. */
  start?(): void | Promise<void>;
  /** Called once, when the nara stops or when a later service fails to start. */
  stop?(): void | Promise<void>;
}

/**
 * The dependencies of a service, under keys of its choice.
 *
 * @category Services
 */
export type Needs = Readonly<Record<string, Service>>;

/**
 * The argument of {@link service}.
 *
 * @category Services
 */
export interface ServiceDeclaration<Api, Needed extends Needs, Context> {
  /** A name that is unique within the nara. It appears in log lines. */
  readonly name: string;
  /**
   * The service's dependencies. They are set up first, and `setup` receives their APIs under the
   * same keys.
   */
  readonly needs?: Needed;
  /**
   * The kinds of messages that the service sends or receives, in every version that it supports.
   * There is no need to list responses, or the local messages of other services.
   */
  readonly messages?: readonly Behaviour[];
  /** The kinds of events that the nara stores for this service, as declared with `storedEvent`. */
  readonly events?: readonly ServiceEventKind[];
  /**
   * The throttle interval for view updates. Default: 50 ms. With 0, each update is sent
   * synchronously.
   */
  readonly viewIntervalMs?: number;
  /**
   * Called once for each nara, before it starts. Declare state and register handlers here.
   *
   * @param nara the context
   * @param needed the APIs of the services in `needs`
   * @returns the API of the service: `views` and `commands` for users, `start` and `stop` for the
   * runtime, and any other members for the services that need this one
   */
  setup(
    nara: Context,
    needed: NoInfer<{ readonly [Key in keyof Needed]: ApiOf<Needed[Key]> }>,
  ): Api & ServiceLifecycle;
}

/**
 * A declared service. It is stateless, so several naras can share it.
 *
 * @typeParam Api the return type of its `setup`
 * @category Services
 */
export interface Service<Api extends object = object>
  extends Omit<ServiceDeclaration<Api, Needs, never>, "setup"> {
  /** Only a nara calls this. The types of views and commands are inferred from its result. */
  setup(nara: PublicContext, needed: never): Api;
  /**
   * Whether this service takes the place of others with its name (see `provide`).
   *
   * @internal
   */
  readonly isProvider?: true;
}

/**
 * The return type of a service's `setup`.
 *
 * @category Services
 */
export type ApiOf<Declared> = Declared extends Service<infer Api> ? Api : never;

/**
 * Declares a service that uses internals.
 *
 * @example
 * export const trendsService = builtInService({
 *   name: "trends",
 *   needs: { presence: presenceService },
 *   setup(nara, { presence }) { … },
 * });
 */
export const builtInService = <Api extends object, Needed extends Needs>(
  declared: ServiceDeclaration<Api, Needed, ServiceContext>,
): Service<Api> => declared;

/**
 * Declares a dependency that only a host can supply, such as storage. Services list it in their
 * `needs`, and the host passes the result of {@link provide} to `createNara`.
 */
export const hostPort = <Api extends object>(name: string): Service<Api> => ({
  name,
  setup() {
    throw new Error(`a service needs “${name}”, which the host does not provide`);
  },
});

/**
 * Returns a service that supplies `api` in place of `needed`. They are matched by name, because a
 * plugin brings its own copy of each declaration.
 */
export const provide = <Api extends object>(
  needed: Service<Api>,
  api: NoInfer<Api>,
): Service<Api> => ({ name: needed.name, isProvider: true, setup: () => api });

/**
 * Declares a service: one feature of a nara. Pass it to `createNara` in the option `services`. The
 * types of its views and commands are inferred from the return value of `setup`.
 *
 * @example
 * ```js
 * const counterService = service({
 *   name: "counter",
 *   setup(nara) {
 *     let count = 0;
 *     const run = () => {
 *       count += 1;
 *       nara.viewChanged();
 *       return ok(count);
 *     };
 *     return {
 *       views: { count: () => count },
 *       commands: { increment: command({ takes: [], sends: false, run }) },
 *     };
 *   },
 * });
 * ```
 * @category Services
 */
export const service = <Api extends object, Needed extends Needs>(
  declared: ServiceDeclaration<Api, Needed, PublicContext>,
): Service<Api & AbsentOffers<Api>> => ({
  ...declared,
  setup(nara: ServiceContext, needed) {
    const api = declared.setup(withoutInternals(nara), needed);
    if (typeof api !== "object" || api instanceof Promise)
      throw new TypeError(`the setup of ${declared.name} must return an object, and not be async`);
    return api as Api & AbsentOffers<Api>;
  },
});

/**
 * States what an API lacks. A service without views and commands would otherwise be a supertype of the
 * others, and TypeScript would drop their types from an array that contains it.
 */
type AbsentOffers<Api> = { readonly [Offer in Exclude<keyof ServiceApi, keyof Api>]?: never };

/** Removes the internals from a context. Types alone would not hide them from plain JavaScript. */
function withoutInternals(nara: ServiceContext): PublicContext {
  const { me, clock, random, log, neighbours, isQuiet, seal, open } = nara;
  const { personality, contact, supportOf, after, every, viewChanged, events, follow } = nara;
  const { on, emit, request, onRequest } = customMessaging(nara);
  return {
    me,
    personality,
    clock: { nowNs: clock.nowNs, monotonicMs: clock.monotonicMs },
    random,
    log,
    neighbours,
    isQuiet,
    seal,
    open,
    on,
    emit,
    events,
    follow,
    contact,
    request,
    onRequest,
    supportOf,
    drop(message, reason) {
      if (!isDropReason(reason)) throw new TypeError(`“${reason}” is not a reason for nara.drop`);
      nara.drop(message, reason);
    },
    after,
    every,
    viewChanged,
  };
}

type Declaration = Behaviour | ServiceEventKind;
type Messaging = Pick<PublicContext, "on" | "emit" | "request" | "onRequest">;

/** Wraps the messaging functions with the checks that the compiler makes for built-in services. */
function customMessaging(nara: ServiceContext): Messaging {
  const check = (method: keyof Messaging, behaviour: Declaration, second: unknown): void => {
    if (!isBehaviour(behaviour) && !isServiceEventKind(behaviour))
      throw new TypeError(
        `nara.${method} takes a declaration from storedEvent, meshRequest, ephemeral or local`,
      );
    const isRequest = behaviour.type === "message" && behaviour.response !== undefined;
    if ((method === "request" || method === "onRequest") && !isRequest)
      throw new TypeError(`nara.${method} takes a request, but ${behaviour.kind} has no response`);
    if ((method === "on" || method === "onRequest") && typeof second !== "function")
      throw new TypeError(`the handler of ${behaviour.kind} must be a function`);
  };
  const checked = <Method extends keyof Messaging>(method: Method) =>
    ((behaviour: Declaration, ...rest: unknown[]) => {
      check(method, behaviour, rest[0]);
      if (method === "emit" && behaviour.type === "message" && !isLocal(behaviour))
        nara.heyThereNeeded.notify();
      return Reflect.apply(nara[method], nara, [behaviour, ...rest]);
    }) as Messaging[Method];
  return {
    on: checked("on"),
    emit: checked("emit"),
    request: checked("request"),
    onRequest: checked("onRequest"),
  };
}

/** Returns whether a value from a plain JavaScript program has the shape of a service. */
export const isService = (value: unknown): value is Service =>
  typeof Object(value).name === "string" && typeof Object(value).setup === "function";
