/**
 * Wraps a nara in the library's public API. The ports are injected, so that the same API runs
 * against a server (create-nara.ts) and on the in-memory network (testing.ts).
 */

import type { PlazaWatchable } from "../adapters/server-time.ts";
import {
  type DeviceStore,
  hpkePort,
  type PolicySource,
  provideAppPorts,
} from "../app/base/app-ports.ts";
import { hpke } from "../app/base/hpke.ts";
import type { ServerApi } from "../app/base/server-api.ts";
import { admitTrace } from "../app/outputs/beliefs.ts";
import { admitOutput, each, viewRules } from "../app/outputs/outputs.ts";
import { resultRules } from "../app/outputs/results.ts";
import { appearancesService } from "../app/services/appearances.ts";
import { markEstablished } from "../app/services/established-name.ts";
import { invitationTtlMs } from "../app/services/friends/contacts.ts";
import { friendsService } from "../app/services/friends/friends.ts";
import { gateService } from "../app/services/gate.ts";
import { naraCacheService } from "../app/services/nara-cache.ts";
import { removalsService } from "../app/services/removals.ts";
import { basicServices, userDataServices } from "../app/services/service-list.ts";
import { deviceSyncService } from "../app/services/user-data/device-sync.ts";
import { unreadableRecordsService } from "../app/services/user-data/unreadable-records.ts";
import { type UserData, userDataService } from "../app/user-data/user-data.ts";
import { watchTrace } from "../app/view/trace-view.ts";
import type { PlazaView } from "../app/view/view.ts";
import { viewServices } from "../app/view/viewable-nara.ts";
import type { Failure } from "../nara/base/failure.ts";
import { isolated } from "../nara/base/listeners.ts";
import { msOf } from "../nara/base/nanoseconds.ts";
import { type Cancel, createLogger, type Ports } from "../nara/base/ports.ts";
import { err, ok, type Result } from "../nara/base/result.ts";
import { waitAtMost } from "../nara/base/retry.ts";
import { cleanNickname } from "../nara/codec/written-text.ts";
import { type HostInfo, unknownHost } from "../nara/identity/host.ts";
import type { Identity } from "../nara/identity/identity.ts";
import { defaultPreferences } from "../nara/identity/preferences.ts";
import { createNara } from "../nara/nara.ts";
import type { Service } from "../nara/runtime/service.ts";
import { provide } from "../nara/runtime/service.ts";
import {
  type CommandsOf,
  joinTables,
  type ResultsOf,
  type ViewsOf,
} from "../nara/runtime/service-api.ts";
import { isServiceEventKind } from "../nara/runtime/stored-event.ts";
import type { IncompleteReason } from "../nara/services/history/completeness.ts";
import { historyService } from "../nara/services/history/history.ts";
import type { DeliveryResult } from "../nara/services/history/service-events.ts";
import type { ProtocolService } from "../nara/services/service-list.ts";
import { listServices } from "../nara/services/service-list.ts";
import { addressOf } from "../shared/addresses.ts";
import { admitBeliefs, beliefsService } from "./beliefs.ts";
import type { NaraCommands } from "./commands.ts";
import { ConnectionError, type ConnectionFailure } from "./connection-error.ts";
import {
  type BuiltInError,
  historyError,
  notOffered,
  waitError,
  withCustomMessage,
  withMessage,
} from "./errors.ts";
import { handOver } from "./library-handover.ts";
import { type NaraView, toLibraryPart } from "./library-view.ts";
import type { Nara, NaraControls } from "./nara-controls.ts";
import { englishJokeOf, eventsService, type Listener, type Subject } from "./nara-events.ts";
import { codeIn, validateHistoryOptions, validateStartOptions } from "./options.ts";
import { PersistenceError } from "./persistence-error.ts";
import { withLoginAdvice } from "./request-headers.ts";
import { createViewSnapshots } from "./view-snapshots.ts";

export interface LibraryNaraDeps {
  readonly identity: Identity;
  readonly ports: Ports;
  readonly server: ServerApi | undefined;
  /** The server's URL, for invitation links and error messages. Undefined on a plain broker. */
  readonly serverUrl: string | undefined;
  readonly strangerPolicy?: PolicySource | undefined;
  readonly host?: HostInfo | undefined;
  readonly nickname?: string | undefined;
  readonly device?: DeviceStore | undefined;
  /** Names what the storage itself has found unreadable. */
  readonly unreadable?: readonly string[] | undefined;
  /** Resolves if another nara takes `device` over. */
  readonly takenOver?: Promise<void> | undefined;
  readonly services?: readonly Service[] | undefined;
  readonly transport: LibraryTransport;
  /** Whether the nara inherits the watchers of another, whose values are then outdated. */
  readonly isReplacement?: boolean;
}

/** The lifecycle of the network ports. Ports that cannot fail need only `close`. */
export interface LibraryTransport {
  /** Runs before `open`. Resolves with a failure if this nara must not start. */
  prepare?(): Promise<ConnectionFailure | undefined>;
  open?(nara: PlazaWatchable): void;
  /** Skips the backoff of the connection to the server. */
  reconnect?(): void;
  /** Returns why the connection has failed, or undefined if it has not. */
  findFailure?(plaza: PlazaView): ConnectionFailure | undefined;
  /** Returns the most recent socket error, if the platform exposes it. */
  lastSocketError?(): Error | undefined;
  close(): Promise<void>;
}

/** The services behind the library's API. Dreams, the album and the like exist only in the page. */
const libraryServices = [
  ...basicServices,
  ...userDataServices,
  ...viewServices,
  // The beliefs must learn of a change before the program's listeners, which may read them.
  beliefsService,
  eventsService,
] as const;
type LibraryService = (typeof libraryServices)[number];
const libraryViewRules = { ...viewRules, beliefs: each(admitBeliefs) };

/** A program's nara approaches nobody on its own, until `setPreferences` allows it. */
const quietPreferences = { ...defaultPreferences, teasesOthers: false, followsTrends: false };

const defaultTimeoutMs = 30_000;
/** How long `stop` waits for pending mail, and for new events, which must first find a peer. */
const flushTimeoutsMs = { mail: 2000, events: 10_000 };
const reuseInvitationMs = 86_400_000;
/** The fallback is the symbol that transpilers use on runtimes without `await using`. */
export const asyncDispose: typeof Symbol.asyncDispose =
  Symbol.asyncDispose ?? Symbol.for("Symbol.asyncDispose");

/** @throws if a custom service uses a name that is taken, or if its `setup` throws */
export function createLibraryNara<Custom extends Service>(
  deps: LibraryNaraDeps,
): { readonly nara: Nara<Custom>; readonly userData: UserData } {
  const { identity, ports, serverUrl, transport } = deps;
  const address = serverUrl ?? ports.plaza.address;
  const log = createLogger(ports.log, "nara");
  let markClosed = (): void => {};
  const closed = new Promise<void>((resolve) => {
    markClosed = resolve;
  });
  const close = (): Promise<void> => {
    markClosed();
    return transport.close();
  };
  let requestStop = (): void => {};
  const stopRequested = new Promise<void>((resolve) => {
    requestStop = resolve;
  });
  const handOverUnsent = async (): Promise<void> => {
    markClosed();
    const { server, device } = deps;
    if (server === undefined) return;
    // Wait for the writes that are in progress.
    await userData.load();
    const unsent = await handOver(
      {
        identity,
        ports,
        hpke,
        server,
        device,
        inMemory: device === undefined ? userData : undefined,
        mayOfferSync: sync.views.sync().state !== "unsupported",
        connect: () => transport.reconnect?.(),
      },
      stopRequested,
    );
    if (unsent === undefined) return;
    const cause =
      unsent === "quota"
        ? "the sync quota is exceeded"
        : "the nara was stopped before the server had them";
    const effect = userData.isPersistent
      ? "They are sent when this storage is started again."
      : "They are lost.";
    log.error(`Some letters or changes could not be handed over, because ${cause}. ${effect}`);
  };
  const yieldSoul = (beforeClose?: () => Promise<void>): void => {
    if (stopping !== undefined) return;
    stopping = nara.stopWithoutChau().then(beforeClose).finally(close);
    failStart?.({ code: "stopped", reason: "its soul was started somewhere else" });
    log.error("This nara has stopped, because its soul was started somewhere else.");
  };
  const appPorts = provideAppPorts({
    device: deps.device,
    unreadable: Promise.resolve(deps.unreadable ?? []),
    server: deps.server,
    strangerPolicy: deps.strangerPolicy,
    onReplaced: () => yieldSoul(handOverUnsent),
  });
  const nara = createNara<LibraryService | Service>({
    identity,
    ports,
    host: deps.host ?? unknownHost,
    preferences: { ...quietPreferences, nickname: cleanNickname(deps.nickname ?? "") },
    services: [appPorts, provide(hpkePort, hpke), ...libraryServices, ...(deps.services ?? [])],
  });
  const { runtime } = nara;
  const gate = runtime.apiOf(gateService);
  /** The views and results of custom services are the program's own, and do not pass the gate. */
  const builtIn = new Set<Service>(listServices(libraryServices));
  const snapshots = createViewSnapshots(nara, log, (service, name, value) =>
    builtIn.has(service)
      ? toLibraryPart(
          name,
          admitOutput<Omit<ViewsOf<ProtocolService | LibraryService>, "neighbours">>(
            libraryViewRules,
            name,
            value,
            gate.open(),
          ),
        )
      : value,
  );
  gate.onChange(snapshots.notifyAll);
  const events = runtime.apiOf(eventsService);
  const userData = runtime.apiOf(userDataService);
  const sync = runtime.apiOf(deviceSyncService);
  const removals = runtime.apiOf(removalsService);
  const history = runtime.apiOf(historyService);
  let starting: Promise<void> | undefined;
  let stopping: Promise<void> | undefined;
  let failStart: ((failure: ConnectionFailure) => void) | undefined;
  // The nara that takes the storage over finds everything in it.
  void deps.takenOver?.then(() => yieldSoul());

  const connect = async (timeoutMs: number): Promise<void> => {
    const cleanups: Cancel[] = [];
    await new Promise<void>((resolve, reject) => {
      const fail = ({ code, reason }: ConnectionFailure): void => {
        const cause = transport.lastSocketError?.();
        const detail =
          code === "unreachable" && cause?.message ? withLoginAdvice(cause.message) : reason;
        const message = `Cannot connect to ${address}: ${detail}`;
        reject(new ConnectionError(code, message, cause && { cause }));
      };
      const check = (): void => {
        const plaza = runtime.plaza();
        const failure = transport.findFailure?.(plaza);
        if (failure !== undefined) fail(failure);
        // A listener cannot take back a letter, so the server's blocks must be known first.
        else if (plaza.state === "open")
          void sync
            .ensurePulled()
            .then(removals.flush)
            .then(() => resolve());
      };
      const open = async (): Promise<void> => {
        const failure = transport.prepare && (await transport.prepare());
        if (failure !== undefined || stopping !== undefined) return fail(failure ?? stopped);
        transport.open?.(nara);
        const started = await nara.start();
        if (!started.ok) reject(new Error(started.error, { cause: started.cause }));
      };
      failStart = fail;
      if (stopping !== undefined) return fail(stopped);
      cleanups.push(
        ports.clock.after(timeoutMs, () =>
          fail(
            runtime.plaza().state === "waiting"
              ? { code: "busy", reason: `the server is still busy after ${timeoutMs} ms` }
              : { code: "timeout", reason: `no response within ${timeoutMs} ms` },
          ),
        ),
        ports.mesh.onChange(check),
        runtime.onPlazaChange(check),
      );
      if (deps.isReplacement) snapshots.notifyAll();
      open().catch(reject);
    }).finally(() => {
      for (const cleanUp of cleanups) cleanUp();
    });
    await runtime.apiOf(naraCacheService).load();
    if (!(await userData.load()).ok)
      throw new PersistenceError(
        "storage-unavailable",
        `Cannot read the data of ${nara.name} from its device.`,
      );
    events.startMail();
    logOutages();
    void markEstablished(userData, identity.name);
  };

  /** Logs the problems that persist until someone acts, because a program has no UI for them. */
  const logOutages = (): void => {
    const logged = new Set<string>();
    const logOnce = (text: string): void => {
      if (!logged.has(text) && stopping === undefined) log.error(text);
      logged.add(text);
    };
    const logFailure = (): void => {
      const failure = transport.findFailure?.(runtime.plaza());
      if (failure !== undefined && failure.code !== "unreachable")
        logOnce(`Disconnected from ${address}: ${failure.reason}`);
    };
    const logUnreadable = (): void => {
      if (runtime.apiOf(unreadableRecordsService).views.unreadableRecords().length > 0)
        logOnce(
          "Some stored records cannot be read. They are kept, and view().unreadableRecords lists them.",
        );
    };
    logUnreadable();
    userData.unreadable.onChange(logUnreadable);
    ports.mesh.onChange(logFailure);
    if (serverUrl === undefined) runtime.onPlazaChange(logFailure);
    // With `nara.watch`, the nara would compute every changed view, although nobody may read it.
    runtime.onViewChange(({ service }) => {
      if (service === deviceSyncService && sync.views.sync().state === "quota")
        logOnce(quotaExceeded);
    });
  };

  const disconnect = async (): Promise<void> => {
    failStart?.(stopped);
    if (runtime.plaza().state === "open")
      await Promise.all([
        waitAtMost(ports.clock, flushTimeoutsMs.mail, runtime.apiOf(friendsService).flushOutbox()),
        waitAtMost(ports.clock, flushTimeoutsMs.events, history.flushServiceEvents()),
      ]);
    await nara.stop().finally(close);
  };
  const stop = (): Promise<void> => {
    requestStop();
    stopping ??= disconnect();
    return stopping;
  };

  const controls: NaraControls = {
    name: nara.name,
    key: runtime.me.publicKey,
    soul: identity.soulText,
    async start(options = {}) {
      validateStartOptions(options);
      // A stopped nara cannot be restarted, so do not return the result of its earlier start.
      if (stopping !== undefined) starting = undefined;
      starting ??= connect(options.timeoutMs ?? defaultTimeoutMs).catch(async (error: unknown) => {
        await stop();
        throw error;
      });
      return starting;
    },
    stop,
    [asyncDispose]: stop,
    async waitForHistory(options = {}) {
      validateHistoryOptions(options);
      if (serverUrl === undefined) return notOffered("the history");
      const { timeoutMs = defaultTimeoutMs } = options;
      let outcome: Result<void, IncompleteReason> | undefined;
      const waiting = new AbortController();
      const ended = history.waitUntilComplete(waiting.signal).then(async (result) => {
        outcome = result;
        // The history has introduced the sleepers, whose faces take one more request.
        if (result?.ok) await runtime.apiOf(appearancesService).flush();
      });
      await waitAtMost(ports.clock, timeoutMs, Promise.race([ended, closed]));
      waiting.abort();
      if (outcome !== undefined) return outcome.ok ? outcome : historyError(outcome.error);
      const message = `The history is still incomplete after ${timeoutMs} ms.`;
      return stopping ? waitError("stopped") : err({ code: "timed-out", message });
    },
    emit(kind, payload) {
      if (!isServiceEventKind(kind))
        throw new TypeError("emit takes a declaration from storedEvent.");
      return runtime.emit(kind, payload);
    },
    async waitForDelivery({ id }) {
      if (typeof id !== "string") throw new TypeError("Expected the event that emit has returned.");
      let delivery: DeliveryResult | undefined;
      const ended = history.deliveryOf(id).then((result) => (delivery = result));
      await waitAtMost(ports.clock, defaultTimeoutMs, Promise.race([ended, closed]));
      if (delivery === undefined) return waitError(stopping ? "stopped" : "timed-out");
      return delivery.ok ? delivery : waitError(delivery.error);
    },
    events: runtime.events,
    follow: runtime.follow,
    explainClout: (name) => runtime.apiOf(beliefsService).explainClout(name, gate.open()),
    cloutHistory: (name) => runtime.apiOf(beliefsService).cloutHistory(name, gate.open()),
    cloutAt: (atMs) => runtime.apiOf(beliefsService).cloutAt(atMs, gate.open()),
    on(name: Subject, listener: Listener) {
      events.subscribe(name, { listener, isOnce: false });
      return controls;
    },
    once(name: Subject, listener: Listener) {
      events.subscribe(name, { listener, isOnce: true });
      return controls;
    },
    off(name: Subject, listener: Listener) {
      events.unsubscribe(name, listener);
      return controls;
    },
    view: () => snapshots.view() as NaraView,
    watch: snapshots.watch,
    trace: (listener) =>
      watchTrace(
        nara,
        ports.clock,
        isolated((batch) => listener(admitTrace(batch, gate.open())), log),
      ),
  };
  // Hide the secret from `console.log(nara)` and `JSON.stringify(nara)`.
  Object.defineProperty(controls, "soul", { enumerable: false });

  const builtInNames = [...builtIn].flatMap((service) =>
    Object.keys(runtime.apis.get(service)?.commands ?? {}),
  );
  const present = (command: string, result: Result<unknown, Failure>) => {
    if (!builtInNames.includes(command)) return withCustomMessage(result);
    return result.ok
      ? ok(
          admitOutput<ResultsOf<CommandsOf<ProtocolService | LibraryService>>>(
            resultRules,
            command,
            result.value,
            gate.open(),
          ),
        )
      : withMessage(result as Result<unknown, BuiltInError>);
  };
  const methods = Object.fromEntries(
    [...runtime.commands].map(([name, { run }]) => [
      name,
      async (...args: unknown[]) => present(name, await run(args)),
    ]),
  ) as CommandsOf<ProtocolService | LibraryService, { readonly message: string }>;
  const lacksSync = (): boolean =>
    serverUrl === undefined || sync.views.sync().state === "unsupported";
  // The type annotation proves that the services implement the documented commands.
  const commands: NaraCommands = {
    ...methods,
    async tease(name) {
      const sent = await methods.tease(name);
      return sent.ok ? ok({ ...sent.value, text: englishJokeOf(sent.value) }) : sent;
    },
    async invite() {
      if (serverUrl === undefined) return notOffered("invitation links");
      const nowMs = msOf(ports.clock.nowNs());
      const unused = nara
        .view()
        .friends.invitations.findLast(
          ({ askedKey, acceptedCount, expiresAtMs }) =>
            askedKey === undefined &&
            acceptedCount === 0 &&
            expiresAtMs - nowMs > invitationTtlMs - reuseInvitationMs,
        );
      const invitation = unused === undefined ? await methods.invite() : ok(unused);
      if (!invitation.ok) return invitation;
      const { code, from, expiresAtMs } = invitation.value;
      return ok({ code, from, expiresAtMs, url: `${serverUrl}${addressOf("accept")}#${code}` });
    },
    sendPostcard: async (text) =>
      serverUrl === undefined ? notOffered("postcards") : methods.sendPostcard(text),
    syncNow: async () => (lacksSync() ? notOffered("sync") : methods.syncNow()),
    // Without storage, a note can only be stashed with neighbours.
    writeNote: async (text, replaces) =>
      serverUrl === undefined && deps.device === undefined
        ? notOffered("the stash, so a note needs storage")
        : methods.writeNote(text, replaces),
    setSyncEnabled: async (isEnabled) =>
      isEnabled && lacksSync() ? notOffered("sync") : methods.setSyncEnabled(isEnabled),
    acceptInvitation: (link) => methods.acceptInvitation(codeIn(String(link))),
    dismissInvitation: (link) => methods.dismissInvitation(codeIn(String(link))),
  };
  return {
    nara: joinTables<object>([commands], controls) as Nara<Custom>,
    userData,
  };
}

const stopped: ConnectionFailure = { code: "stopped", reason: "the nara was stopped" };

const quotaExceeded =
  "The sync quota is exceeded or the server is full, so the mailbox will fill up. Remove friends, ask the operator, or call setSyncEnabled(false).";
