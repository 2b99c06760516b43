/** The public type of a nara. library-nara.ts implements it. */

import type { CloutMoment } from "../app/services/own-clout/clout-history.ts";
import type { TraceBatch } from "../app/view/trace-view.ts";
import type { Cancel } from "../nara/base/ports.ts";
import type { Result } from "../nara/base/result.ts";
import { createNara } from "../nara/nara.ts";
import type { EmitError } from "../nara/runtime/behaviour.ts";
import type { EventReader } from "../nara/runtime/event-queries.ts";
import type { Service } from "../nara/runtime/service.ts";
import type { CommandsOf, ViewsOf } from "../nara/runtime/service-api.ts";
import type { ServiceEvent, ServiceEventKind } from "../nara/runtime/stored-event.ts";
import type { CloutExplanation } from "./beliefs.ts";
import type { NaraCommands } from "./commands.ts";
import type { DeliveryError, HistoryError } from "./errors.ts";
import type { NaraView } from "./library-view.ts";
import type { NaraEvents, NaraListener } from "./nara-events.ts";
import type { HistoryOptions, StartOptions } from "./options.ts";

/**
 * A nara, as returned by {@link createNara}. It has the members of:
 *
 * - {@link NaraControls}: `start`, `stop`, `emit`, `events`, `follow`, `view`, `watch`, `on` and more
 * - {@link NaraCommands}: `invite`, `writeLetter`, `sendPostcard` and the other commands
 * - its custom services: each command is a method, and each view is a part of `view()`
 *
 * @typeParam Custom the union of the custom services, such as `typeof knocksService`
 * @category Nara
 */
export type Nara<Custom extends Service = never> = NaraControls<NaraView & ViewsOf<Custom>> &
  NaraCommands &
  CommandsOf<Custom, { readonly message: string }>;

/**
 * The lifecycle, events and state of a nara.
 *
 * @category Nara
 */
export interface NaraControls<View = NaraView> extends EventReader {
  /** The nara's unique name, such as `noisy-bear-189`. It can change during `start`. */
  readonly name: string;
  /** The public key in base64, by which friends address this nara. */
  readonly key: string;
  /** The secret key. Anyone who has it can act as this nara, and read its letters. */
  readonly soul: string;
  /**
   * Connects to the network, and resolves when the nara's friends and letters are available.
   * Neighbours follow within seconds, so wait for the `neighbour` event before you address them.
   * From then on, the nara reconnects automatically. Idempotent until the nara is stopped.
   *
   * With `server`, the nara first takes the server's time. If the device's clock is wrong, its
   * services are set up again, so emit events only after `start` has resolved.
   *
   * A soul runs in one place at a time. If it is started elsewhere, or another tab opens its
   * `database`, this nara logs an error and stops, which ends the streams of `follow`.
   *
   * After a failure, you can call `start` again. Until then, the nara holds no sockets, timers or
   * locks, and its commands fail with `stopped`. It keeps its soul, user data, listeners, watchers
   * and streams, but its services are set up again. Only `stop` is final.
   *
   * @throws {@link ConnectionError} if the nara cannot connect
   * @throws {@link PersistenceError} if the storage cannot be read
   */
  start(options?: StartOptions): Promise<void>;
  /**
   * Sends pending letters and events for a few seconds, says chau and disconnects. Afterwards, the nara
   * no longer keeps the process alive. Idempotent.
   *
   * A nara whose soul is started somewhere else stops by itself, and keeps trying to hand its unsent
   * letters and changes to the server. `stop` gives that ten more seconds, and logs an error if it fails.
   */
  stop(): Promise<void>;
  /** Calls `stop`, for `await using`. */
  [Symbol.asyncDispose](): Promise<void>;
  /**
   * Resolves when a resident has supplied the whole history, which takes about as long as the
   * transfer. Without residents, the neighbours supply it, after about ten seconds. Until then,
   * `events` and projections know only a part of the past. Each call asks for what is new.
   *
   * @throws `TypeError` if an option is invalid
   */
  waitForHistory(options?: HistoryOptions): Promise<Result<void, HistoryError>>;
  /**
   * Signs an event of a service's kind, stores it in this nara's ledger, and spreads it in the
   * background. A service of this nara must list the kind in its `events`.
   *
   * @throws `TypeError` if `kind` is not a declaration from `storedEvent`
   */
  emit<Payload>(
    kind: ServiceEventKind<Payload>,
    payload: NoInfer<Payload>,
  ): Result<ServiceEvent<Payload>, EmitError>;
  /**
   * Resolves when an event that `emit` has just returned is stored where the next reader finds it: by a
   * resident, or on a network without residents, by any peer. Waits for half a minute at most.
   *
   * The event then survives this nara, and even a crash of a server that persists its residents.
   */
  waitForDelivery(event: ServiceEvent): Promise<Result<void, DeliveryError>>;
  /** Returns the clout that this nara gives the nara `name`, and the events behind it. */
  explainClout(name: string): CloutExplanation;
  /**
   * Returns the clout that this nara has given the nara `name` over the last two weeks, oldest first:
   * at the end of each day, after each deed, and now. It begins with the earliest remembered event.
   */
  cloutHistory(name: string): readonly CloutMoment[];
  /**
   * Returns the clout of every nara that had any at a time, highest first. It is replayed from the
   * events that this nara remembers.
   */
  cloutAt(
    atMs: number,
  ): readonly { readonly name: string; readonly nickname: string; readonly points: number }[];
  /** Adds a listener. Add it before `start`, so that it misses no event. */
  on<Name extends keyof NaraEvents>(name: Name, listener: NaraListener<Name>): this;
  /**
   * Adds a listener for each event of a service's kind that enters the ledger: new or old, and
   * including this nara's own.
   */
  on<Payload>(
    kind: ServiceEventKind<Payload>,
    listener: (event: ServiceEvent<Payload>) => unknown,
  ): this;
  /** Adds a listener for the next event only. */
  once<Name extends keyof NaraEvents>(name: Name, listener: NaraListener<Name>): this;
  /** Adds a listener for the next event of a service's kind only. */
  once<Payload>(
    kind: ServiceEventKind<Payload>,
    listener: (event: ServiceEvent<Payload>) => unknown,
  ): this;
  /** Removes a listener. */
  off<Name extends keyof NaraEvents>(name: Name, listener: NaraListener<Name>): this;
  /** Removes a listener for a service's kind. */
  off<Payload>(
    kind: ServiceEventKind<Payload>,
    listener: (event: ServiceEvent<Payload>) => unknown,
  ): this;
  /**
   * Returns a snapshot of the nara's state, as plain data. The snapshot and each of its parts remain
   * the same object until their content changes, as React's `useSyncExternalStore` requires. All
   * readers share them, so do not modify them.
   *
   * If a projection or a custom view has failed, reading its part throws its error.
   */
  view(): View;
  /**
   * Calls `listener` whenever one part of `view()` changes, but not for its current value.
   *
   * @param onError called instead with the error of a projection or a custom view that has failed.
   *   The error is also logged. If the part recovers, `listener` is called again
   * @returns a function that removes the listener
   */
  watch<Part extends keyof View>(
    part: Part,
    listener: (value: View[Part]) => unknown,
    onError?: (error: unknown) => unknown,
  ): Cancel;
  /**
   * Calls `listener`, at most ten times a second, with what the nara has sent, received, dropped,
   * stored and forgotten. The trace contains public events, but never letters, notes or secrets. It
   * is meant for observation: in a flood, the most frequent entries are omitted.
   *
   * @returns a function that removes the listener
   */
  trace(listener: (batch: TraceBatch) => unknown): Cancel;
}
