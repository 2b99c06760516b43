/**
 * The client side of the page protocol (src/worker/protocol.ts), by which a page talks to its host:
 * the worker that runs the nara.
 *
 * The client replicates the host's state, including the view (all that a page may know about the
 * nara), into a Solid store, and sends commands. The host sends one snapshot and then numbered
 * deltas. After a sequence gap, the client sends another hello to get a new snapshot.
 */

import { type Accessor, batch, createComputed, createSignal, untrack } from "solid-js";
import { createStore, reconcile } from "solid-js/store";
import type { SyncState } from "../../app/services/user-data/device-sync.ts";
import type { TraceBatch } from "../../app/view/trace-view.ts";
import type { CarriedPostcard } from "../../app/view/view.ts";
import type { NaraView, ViewPartName } from "../../app/view/view-parts.ts";
import type { Catalogue } from "../../locales/catalogue.ts";
import { describeFailure } from "../../locales/event-wording.ts";
import type { ShownText } from "../../locales/phrase.ts";
import { type Failure, withDetail } from "../../nara/base/failure.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import type { Result } from "../../nara/base/result.ts";
import type { Capabilities, Capability } from "../../shared/capabilities.ts";
import type { NameResolver } from "../../shared/display-name.ts";
import type { HostError } from "../../worker/page/connect.ts";
import {
  type CommandErrors,
  type CommandInputs,
  type CommandName,
  type CommandResults,
  commandTimeoutMs,
  type HostedView,
  type HostState,
  type PageView,
  type Settings,
  type StorageState,
  type ToHost,
  type ToPage,
  viewPartOf,
  withDelta,
} from "../../worker/protocol.ts";

/** The connection to the host (src/worker/page/connect.ts). */
export interface NaraConnection {
  post(message: ToHost): void;
  onMessage(listener: (message: ToPage) => void): void;
  /**
   * Registers a listener that is called with the reason when the host stops responding, and with
   * undefined when the host recovers.
   */
  onError(listener: (error: HostError | undefined) => void): void;
  /** Requests a welcome message and a snapshot from the host. */
  hello(): void;
}

/** A postcard that the nara has forwarded, with its original, untranslated message. */
type WrittenPostcard = Pick<CarriedPostcard, "from" | "message">;

/** A page's reactive replica of its host's state, and its way to send commands. */
export interface NaraClient<View = PageView> {
  /** The state of the host, without the view. */
  readonly host: Accessor<HostStatus>;
  /**
   * A user-facing message that says why the host does not respond, or undefined while it is
   * healthy.
   */
  readonly hostError: Accessor<string | undefined>;
  /**
   * The number of snapshots received. The host sends one whenever a nara's standing changes, so
   * earlier results of commands may then contain what must no longer be shown.
   */
  readonly snapshotCount: Accessor<number>;
  /** Returns whether the deployment is known to have a capability. Promises depend on this. */
  offers(capability: Capability): boolean;
  /**
   * Returns whether the deployment is known not to have a capability. Only then is a control
   * hidden. Until the server has been reached, both this and `offers` return false.
   */
  lacks(capability: Capability): boolean;
  /** The nara's clock minus the device's clock, in milliseconds. */
  readonly clockOffsetMs: Accessor<number>;
  /**
   * Returns the nara's time in Unix milliseconds. Use this instead of `Date.now()`, because the
   * device's clock may be wrong.
   */
  nowMs(): number;
  /**
   * The state of the host's storage. Unless it is `"working"`, the nara and all changes exist
   * only in memory.
   */
  readonly storage: Accessor<StorageState>;
  /**
   * Returns whether the host has restored the nara after the browser lost its storage. Not
   * reactive.
   */
  isRestored(): boolean;
  /**
   * The view as a Solid store, so components re-render only for the properties that they read.
   * This getter and `settings` throw until `host().status` has been `"running"` once.
   */
  readonly view: View;
  /**
   * Returns the settings that the user has chosen. They may differ from the values in effect,
   * which are in `view`.
   */
  settings(): Settings;
  /**
   * Replaces the message of each forwarded postcard in the view with the result of `translate`,
   * now and after every change. `translate` runs in a tracking scope.
   */
  translatePostcards(translate: (card: WrittenPostcard) => string): void;
  /**
   * Sends a command to the host, and resolves with its result. Never rejects: a failure, a
   * timeout or a restart of the host resolves with a user-facing error message.
   */
  request<Name extends CommandName>(
    name: Name,
    input: CommandInputs[Name],
  ): Promise<ShownResult<CommandResults[Name]>>;
  /** Subscribes to the nara's trace. The host records it only while a page is subscribed. */
  onTrace(listener: (batch: TraceBatch) => void): Cancel;
}

/** A result whose error is a text for the user. If the host reported it, `code` identifies it. */
export type ShownResult<Value> = Result<Value, ShownText> & {
  readonly code?: CommandErrors["code"];
};

/** Translates the failure of a command. Its technical detail goes only to the console. */
export function translateResult(
  errors: Catalogue["errors"],
  result: Result<unknown, Failure>,
  shownName: NameResolver,
): ShownResult<unknown> {
  if (result.ok) return result;
  const error = result.error as CommandErrors;
  // If this does not compile, a command has a code that locales/en/errors.ts lacks.
  const text = describeFailure(errors, error, shownName);
  if (result.error.detail) console.warn(withDetail(String(text), error));
  return { ok: false, error: text, code: error.code };
}

type HostStatus =
  | Exclude<HostState, { status: "running" }>
  | Omit<Extract<HostState, { status: "running" }>, "view" | "settings" | "storage">;

/** @param shownName names the naras in error messages */
export const createNaraClient = (
  connection: NaraConnection,
  { client: texts, errors }: Pick<Catalogue, "client" | "errors">,
  shownName: NameResolver,
): NaraClient => {
  const [host, setHost] = createSignal<HostStatus>({ status: "starting" });
  const [view, setView] = createStore<Partial<NaraView>>({});
  const [snapshotCount, setSnapshotCount] = createSignal(0);
  const [settings, setSettings] = createSignal<Settings>();
  const [clockOffsetMs, setClockOffsetMs] = createSignal(0);
  const [capabilities, setCapabilities] = createSignal<Capabilities>();
  const [storage, setStorage] = createSignal<StorageState>("working");
  const [writtenCards, setWrittenCards] = createSignal<ReturnType<typeof locateCards>>([]);
  const notRunningYet = (): Error => new Error("no nara has run here yet");
  const [hostError, setHostError] = createSignal<string | undefined>();
  const pendingCommands = new Map<number, (result: ShownResult<unknown>) => void>();
  const traceListeners = createListeners<TraceBatch>();
  let replica: HostReplica = emptyReplica;
  let lastId = 0;
  let isHelloSent = false;

  // Solid's types for `setView` do not accept a path that is computed at runtime.
  const writeView = setView as (...pathAndValue: readonly unknown[]) => void;

  /**
   * Writes a list to the store. If no item has moved or been removed, only the changed items are
   * written, because a delta usually changes few.
   */
  const showList = (name: ViewPartName, key: string, next: Items, before: Items): void => {
    if (next.length < before.length || before.some((item, at) => next[at]?.[key] !== item[key])) {
      writeView(name, reconcile(deepCopy(next), { key }));
      return;
    }
    next.forEach((item, at) => {
      if (item !== before[at]) writeView(name, at, reconcile(deepCopy(item)));
    });
  };

  const showView = (next: HostedView, before: HostedView | undefined): void => {
    for (const name of Object.keys(next) as ViewPartName[]) {
      const [part, partBefore] = [next[name], before?.[name]];
      if (part === partBefore) continue;
      if (name === "postcards" || name === "activities") setWrittenCards(locateCards(next));
      const { key } = viewPartOf(name);
      if (isList(part) && isList(partBefore)) showList(name, key, part, partBefore);
      else writeView(name, reconcile(deepCopy(part), { key }));
    }
  };

  const show = (state: HostState, before: HostState): void => {
    if (state.status !== "running") {
      // Ignore a return to "starting": a new host is about to resume the nara, and open dialogs
      // should stay open.
      if (state.status !== "starting") setHost(state);
      return;
    }
    batch(() => {
      showView(state.view, before.status === "running" ? before.view : undefined);
      setSettings(state.settings);
      setStorage(state.storage);
      const { status, village } = state;
      const shown = host();
      if (shown.status !== status || shown.village !== village) setHost({ status, village });
    });
  };

  /** Fails all pending commands, because a restarted host never responds to them. */
  const failPendingCommands = (): void => {
    for (const resolve of pendingCommands.values()) {
      resolve({ ok: false, error: texts.restarted });
    }
    pendingCommands.clear();
  };

  const sendTraceSubscription = (): void =>
    connection.post({ type: "trace", isSubscribed: traceListeners.size > 0 });

  connection.onMessage((message) => {
    if (message.type === "trace") return traceListeners.notify(message.batch);
    // The welcome may come from a new host, which does not know the subscription.
    if (message.type === "welcome" && traceListeners.size > 0) sendTraceSubscription();
    if (message.type === "result") {
      pendingCommands.get(message.id)?.(translateResult(errors, message.result, shownName));
      pendingCommands.delete(message.id);
      return;
    }
    const step = applyMessage(replica, message);
    if (step.kind === "gap") {
      if (!isHelloSent) connection.hello();
      isHelloSent = true;
    } else if (step.kind === "changed") {
      if (replica.epoch !== undefined && step.replica.epoch !== replica.epoch)
        failPendingCommands();
      const before = replica.host;
      replica = step.replica;
      if (message.type === "state") {
        setSnapshotCount((count) => count + 1);
        setClockOffsetMs(message.clockOffsetMs ?? 0);
        setCapabilities((known) => message.capabilities ?? known);
      }
      if (message.type !== "welcome") show(replica.host, before);
      isHelloSent = false;
    }
  });
  connection.onError((error) => setHostError(error && texts.hostErrors[error.type]));
  connection.hello();

  return {
    host,
    hostError,
    snapshotCount,
    onTrace(listener) {
      const remove = traceListeners.add(listener);
      if (traceListeners.size === 1) sendTraceSubscription();
      return () => {
        remove();
        if (traceListeners.size === 0) sendTraceSubscription();
      };
    },
    offers: (capability: Capability): boolean => capabilities()?.has(capability) === true,
    lacks: (capability: Capability): boolean => capabilities()?.has(capability) === false,
    clockOffsetMs,
    nowMs: () => Date.now() + untrack(clockOffsetMs),
    storage,
    isRestored: () => replica.host.status === "running" && replica.host.isRestored === true,
    get view() {
      if (untrack(settings) === undefined) throw notRunningYet();
      return view as PageView;
    },
    settings: () => {
      const chosen = settings();
      if (chosen === undefined) throw notRunningYet();
      return chosen;
    },
    translatePostcards: (translate: (card: WrittenPostcard) => string) =>
      // `createComputed` runs before effects, so no effect ever sees the untranslated message.
      createComputed(() => {
        for (const { path, card } of writtenCards()) writeView(...path, "message", translate(card));
      }),
    request<Name extends CommandName>(name: Name, input: CommandInputs[Name]) {
      lastId += 1;
      const id = lastId;
      return new Promise<ShownResult<CommandResults[Name]>>((resolve) => {
        const timer = setTimeout(() => {
          pendingCommands.delete(id);
          resolve({ ok: false, error: texts.noResponse });
        }, commandTimeoutMs(name));
        pendingCommands.set(id, (result) => {
          clearTimeout(timer);
          resolve(result as ShownResult<CommandResults[Name]>);
        });
        connection.post({ type: "command", id, name, input });
      });
    },
  };
};

/** Lists the forwarded postcards in a view, each with its path in the store. */
const locateCards = ({ postcards, activities }: HostedView) => [
  ...(postcards?.carriedCards ?? []).map((card, at) => ({
    card,
    path: ["postcards", "carriedCards", at],
  })),
  ...activities.flatMap((item, at) =>
    item.type === "postcard-carried" ? { card: item.card, path: ["activities", at, "card"] } : [],
  ),
];

type Items = readonly Readonly<Record<string, unknown>>[];
const isList = (part: unknown): part is Items => Array.isArray(part);

/**
 * Copies plain objects and arrays recursively. The store mutates its objects in place, so no object
 * may appear in the store twice. Unlike `structuredClone`, this function also duplicates objects
 * that are shared within the value, such as the default aura of new neighbours.
 */
function deepCopy(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(deepCopy);
  if (typeof value !== "object" || value?.constructor !== Object) return value;
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, deepCopy(member)]));
}

// Pure functions that maintain the page's replica of the host's state.

export interface HostReplica {
  /** Identifies one run of the host. Undefined until the first welcome message. */
  readonly epoch?: string;
  /** The sequence number of the last snapshot or delta. */
  readonly seq: number;
  readonly host: HostState;
}

export type ApplyResult =
  | { readonly kind: "same" }
  | { readonly kind: "changed"; readonly replica: HostReplica }
  /** A message was lost, or comes from a different host. The page must request a new snapshot. */
  | { readonly kind: "gap" };

export const emptyReplica: HostReplica = { seq: 0, host: { status: "starting" } };

export const applyMessage = (replica: HostReplica, message: ToPage): ApplyResult => {
  switch (message.type) {
    case "welcome":
      return message.epoch === replica.epoch
        ? { kind: "same" }
        : { kind: "changed", replica: { ...replica, epoch: message.epoch, seq: 0 } };
    case "state":
      return {
        kind: "changed",
        replica: { epoch: message.epoch, seq: message.seq, host: message.state },
      };
    case "delta": {
      if (message.epoch !== replica.epoch) return { kind: "gap" };
      if (message.seq <= replica.seq) return { kind: "same" };
      if (message.seq !== replica.seq + 1 || replica.host.status !== "running")
        return { kind: "gap" };
      const host = { ...replica.host, view: withDelta(replica.host.view, message.delta) };
      return { kind: "changed", replica: { ...replica, seq: message.seq, host } };
    }
    case "result":
    case "trace":
      return { kind: "same" };
  }
};

/** Counts the passkeys that are known to work on this page's domain. */
export const countPasskeysHere = ({ view }: NaraClient): number =>
  view.recoveryKeys.all.filter(({ domain }) => domain === location.hostname).length;

/** Returns whether a recovery link has been shown. The user may not have saved it. */
export const hasRecoveryLink = ({ view }: NaraClient): boolean =>
  view.recoveryKeys.all.some(({ type }) => type === "link");

/**
 * Returns the sync state to show. The nara's own state describes only its current connection, which
 * may be down, or lead to a website village without the server API.
 */
export function syncStateOf({ view: { sync }, offers, lacks }: NaraClient): SyncState {
  if (lacks("sync")) return "unsupported";
  return sync.state === "unsupported" && offers("sync") ? "offline" : sync.state;
}

/** Returns whether the user has sync enabled, and the deployment does not rule it out. */
export const canSync = (client: NaraClient): boolean =>
  client.view.sync.isEnabled && syncStateOf(client) !== "unsupported";
