/**
 * A service is one thing that a nara does. It contains only decisions. The runtime has the keys,
 * connections and timers, and reads and writes JSON.
 *
 * A declaration has no state, so all naras of a process share it. Each nara calls `setup` once, and
 * the closure holds the state. What `setup` returns is the API of the service, and all types are inferred from it:
 *
 * - `views` and `commands` are for the owner of the nara (service-api.ts).
 * - `start` and `stop` are for the runtime.
 * - Everything else is for the services that name this one in their `needs`.
 *
 * Dependencies have no cycles. A service informs those that depend on it through listeners, such as
 * `presence.onNeighbourChange`.
 */
import type { Outcome } from "../base/outcome.ts";
import type { Cancel, Clock, Crypto, KeyPair, Logger, Random } from "../base/ports.ts";
import type { ServerApi } from "../base/server-api.ts";
import type { CurrentTexts, Wording, Words } from "../base/texts.ts";
import type { EventKindName, Payloads, SyncEvent, SyncEventOf } from "../events/sync-event.ts";
import type { Identity } from "../identity/identity.ts";
import type { Personality } from "../identity/looks.ts";
import type { Vault } from "../identity/seal.ts";
import type { Mesh } from "../mesh/mesh.ts";
import type { Neighbour } from "../neighbours/neighbour.ts";
import type { IntakeSource } from "../trust/gate.ts";
import type { Intake } from "../trust/intake.ts";
import type { UserData } from "../user-data/user-data.ts";
import type { Airmail } from "./airmail.ts";
import type {
  AnyBehaviour,
  Behaviour,
  BehaviourWithAnswer,
  CallOutcome,
  EventBehaviour,
  Message,
  Self,
} from "./behaviour.ts";
import type { Memory } from "./memory.ts";
import type { PlazaConnection } from "./plaza-connection.ts";
import type { ServiceApi } from "./service-api.ts";
import type { NaraSettings } from "./settings.ts";

/** The receiver of a message. */
export interface Addressee {
  readonly name: string;
  readonly id: string;
}

export interface EmitOptions {
  readonly to?: Addressee;
  readonly inReplyTo?: string;
}

export interface EmitEventOptions {
  /** When it happened, Unix nanoseconds. Default: now. */
  readonly atNs?: bigint;
}

export interface CallOptions {
  readonly to: Addressee;
  readonly timeoutMs: number;
}

/** An exception in a handler is logged. What the handler did before it remains. */
export type Handler<Payload> = (message: Message<Payload>) => void | Promise<void>;

/**
 * Checks the beginning of a message that is neither read nor verified yet, so anybody may have
 * written it. Reading and verifying a message takes much longer.
 */
export interface Preview {
  /** A message has arrived. It may wait for seconds before it is read. */
  onArrival(beginning: string): void;
  /** Whether the message contains nothing new. It is then dropped without reading it. */
  isNeedless(beginning: string): boolean;
}

/**
 * Gets each event that was added to the ledger, whether it came from the plaza or over the mesh.
 */
export type EventHandler<Kind extends EventKindName> = (
  event: SyncEventOf<Kind>,
  arrival: EventArrival,
) => void;

export interface EventArrival {
  readonly source: IntakeSource;
  /** An id in a hey_there or chau that the signature does not cover; "" for none. */
  readonly claimedId: string;
}

/** A line of the timeline that does not come from an event in the ledger. */
export interface TimelineNote {
  readonly kind: "howdy" | "howdy-sent" | "met" | "trend" | "game" | "checkpoint";
  /** The name of the nara that the line is about; "" for none. */
  readonly about: string;
  readonly icon: string;
  /** Chooses one of the texts in src/locales/en/nara.ts. */
  readonly words: Wording<Words>;
  /** What happened exactly: the result of a game, or what this nara does with a trend. */
  readonly action?: string;
  /** Only games have it: this nara has begun the game. */
  readonly isChallenger?: boolean;
}

/**
 * What every service can use. In services, this object is called `nara`. `seal` and `open` encrypt and
 * decrypt data that others keep for this nara.
 */
export interface PublicContext extends Pick<Vault, "seal" | "open"> {
  readonly me: Self;
  readonly clock: Pick<Clock, "nowNs" | "monotonicMs">;
  readonly random: Random;
  readonly log: Logger;
  /** For the owner of the nara. Logs and answers to other naras do not use them. */
  readonly texts: CurrentTexts;
  /** What the user has made. It is persisted on the device, and synced. */
  readonly userData: UserData;
  /** All known naras, in the order in which they became known. */
  neighbours(): readonly Neighbour[];
  /** Whether the nara has its quiet hours or is read-only. It should then begin nothing by itself. */
  isQuiet(): boolean;
  /**
   * Registers a handler for the events of others. They are verified and remembered before it is
   * called.
   */
  on<Kind extends EventKindName>(
    behaviour: EventBehaviour<Kind>,
    handler: EventHandler<Kind>,
  ): void;
  /** Registers a handler for a kind of message. */
  on<Payload>(behaviour: Behaviour<Payload>, handler: Handler<Payload>): void;
  /**
   * Signs an event and publishes it if the behaviour says so. The ledger keeps it if the nara's
   * personality is interested in it. Refused if the ledger already contains the same.
   */
  emit<Kind extends EventKindName>(
    behaviour: EventBehaviour<Kind>,
    payload: Partial<Payloads[Kind]>,
    options?: EmitEventOptions,
  ): Outcome<SyncEventOf<Kind>>;
  /** Sends a message through the emit pipeline. */
  emit<Payload>(
    behaviour: Behaviour<Payload>,
    payload: Payload,
    options?: EmitOptions,
  ): Outcome<Message<Payload>>;
  /**
   * Call it before sending to a neighbour. It makes sure that the neighbour can verify the message.
   * Undefined for this nara, and for one whose id is unknown.
   */
  contact(name: string): Addressee | undefined;
  /** Sends a message to one peer and waits for its answer. */
  call<Payload, Answer>(
    behaviour: BehaviourWithAnswer<Payload, Answer>,
    payload: Payload,
    options: CallOptions,
  ): Promise<CallOutcome<Answer>>;
  /** Registers a handler for calls. It returns the payload of the answer, or undefined for no answer. */
  answer<Payload, Answer>(
    behaviour: BehaviourWithAnswer<Payload, Answer>,
    handler: (
      message: Message<Payload>,
    ) => NoInfer<Answer> | undefined | Promise<NoInfer<Answer> | undefined>,
  ): void;
  /** Runs a task after a delay, unless the service stops before. */
  after(delayMs: number, task: () => void): Cancel;
  /** Runs a task repeatedly until the service stops. `periodMs` is called before each period. */
  every(periodMs: () => number, task: () => void): Cancel;
  /** One of the `views` of this service has changed. */
  viewChanged(): void;
}

/** What services use of the nara's memory (memory.ts). */
type SharedMemory = Pick<
  Memory,
  | "ledger"
  | "projections"
  | "keyring"
  | "trust"
  | "lives"
  | "neighbourStore"
  | "listening"
  | "drops"
  | "onErased"
>;

/** The internals that built-in services get in addition. They may change in any release. */
export interface ServiceContext extends PublicContext, SharedMemory {
  readonly identity: Identity;
  readonly keyPair: KeyPair;
  readonly crypto: Crypto;
  readonly settings: NaraSettings;
  readonly personality: Personality;
  /** Signs and seals texts for one other nara. */
  readonly airmail: Airmail;
  /** The API of the nara's own server. */
  readonly server: ServerApi;
  /** Sends requests to single peers. */
  readonly mesh: Mesh;
  /** Checks events that others have sent, and adds them to the ledger. */
  readonly intake: Pick<Intake, "take" | "isSecondHand" | "arrivalOf" | "refuseFalse">;
  readonly ignoredTeases: Pick<Memory["ignoredTeases"], "get" | "all">;
  readonly plaza: Pick<PlazaConnection, "state" | "isOpen" | "onOpen" | "onChange">;
  /** Registers a preview for one kind of message on the plaza. */
  preview(behaviour: Pick<AnyBehaviour, "kind">, preview: Preview): void;
  /** Resolves when all messages that have arrived until now have been handled. */
  inboxHandled(): Promise<void>;
  /** Tests whether this nara keeps up with the plaza. See `Echoes.send`. */
  sendEcho(): void;
  /** Signs an event, but neither remembers nor publishes it. */
  sign<Kind extends EventKindName>(
    behaviour: EventBehaviour<Kind>,
    payload: Partial<Payloads[Kind]>,
    options?: EmitEventOptions,
  ): Outcome<SyncEventOf<Kind>>;
  /** Publishes an existing event. It is lost if the plaza is closed. */
  publish<Kind extends EventKindName>(
    behaviour: EventBehaviour<Kind>,
    event: SyncEventOf<Kind>,
  ): void;
  /** A service is about to send to this nara (`contact`). */
  onContact(listener: (name: string) => void): void;
  /** The listener gets each stored event of any kind, including own events and ignored teases. */
  onEvent(listener: (event: SyncEvent) => void): void;
  /** Adds a line to the timeline. */
  addNote(note: TimelineNote): void;
  onNote(listener: (note: TimelineNote) => void): void;
  /**
   * Like `viewChanged`, but sends only a patch (view/view-parts.ts), and at once. `createPatch` is only
   * called while a page watches. It returns undefined if nothing has changed.
   */
  patchView(createPatch: () => object | undefined): void;
  /** See `createClockSkew`. */
  clockSkewMs(): number | null;
  /** Adds a kind of message whose stages depend on the state of the service. Call it in `setup`. */
  register<Registered extends Behaviour>(behaviour: Registered): Registered;
}

/** For a function that only reads the nara: its name, and these members of the context. */
export type ReaderDeps<Member extends keyof ServiceContext> = Pick<ServiceContext, Member> & {
  readonly me: Pick<Self, "name">;
};

/** What the runtime uses of the result of `setup`. If `start` throws, all services are stopped. */
export interface ServiceLifecycle extends ServiceApi {
  start?(): void | Promise<void>;
  /** Called once, also if a later service could not start. */
  stop?(): void | Promise<void>;
}

type Needs = Readonly<Record<string, Service>>;

export interface ServiceDeclaration<Api, Needed extends Needs, Context> {
  readonly name: string;
  /** The services that it uses. They are set up first, and `setup` gets their APIs under the same keys. */
  readonly needs?: Needed;
  /** The kinds of messages that it sends or receives. Their answers and all events are known anyway. */
  readonly messages?: readonly Behaviour[];
  /** The shortest time between two updates of its views. The default is 50 ms. With 0, each one is sent synchronously. */
  readonly viewIntervalMs?: number;
  setup(
    nara: Context,
    needed: NoInfer<{ readonly [Key in keyof Needed]: ApiOf<Needed[Key]> }>,
  ): Api & ServiceLifecycle;
}

export interface Service<Api extends object = object>
  extends Omit<ServiceDeclaration<Api, Needs, ServiceContext>, "setup"> {
  setup(nara: ServiceContext, needed: never): Api;
}

/** What the `setup` of a service returns. */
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

/** Declares a service that uses only the public context (docs/tutorials/writing-a-service.md). */
export const service = <Api extends object, Needed extends Needs>(
  declared: ServiceDeclaration<Api, Needed, PublicContext>,
): Service<Api> => ({
  ...declared,
  setup: (nara, needed) => declared.setup(withoutInternals(nara), needed),
});

/** Plain JavaScript ignores types, so the internals must be absent at run time too. */
function withoutInternals(nara: ServiceContext): PublicContext {
  const { me, clock, random, log, texts, userData, neighbours, isQuiet, seal, open } = nara;
  const { on, emit, contact, call, answer, after, every, viewChanged } = nara;
  return {
    me,
    clock: { nowNs: clock.nowNs, monotonicMs: clock.monotonicMs },
    random,
    log,
    texts,
    userData,
    neighbours,
    isQuiet,
    seal,
    open,
    on,
    emit,
    contact,
    call,
    answer,
    after,
    every,
    viewChanged,
  };
}
