/**
 * Fake naras for tests of the host (the worker that runs a nara). They record calls, and let tests
 * change their view.
 */

import * as v from "valibot";
import { type Hand, hands } from "../../app/base/hands.ts";
import type { ApiError, ServerApi } from "../../app/base/server-api.ts";
import { createEventFiles, type EventFilesDeps } from "../../app/device/event-files.ts";
import type { TraceBatch } from "../../app/view/trace-view.ts";
import { type NaraViewDelta, withDelta } from "../../app/view/view-parts.ts";
import { createListeners, type Listeners } from "../../nara/base/listeners.ts";
import { err, ok } from "../../nara/base/result.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import { checkedCommands, command } from "../../nara/runtime/service-api.ts";
import type { EarlierLife } from "../../nara/runtime/settings.ts";
import { sampleView } from "../../ui/testing/sample-view.ts";
import type {
  HostedNara,
  NaraFactory,
  PageView,
  StartSettings,
} from "../hosted-nara/hosted-nara.ts";

export interface FakeNara {
  /** The interface that the host sees. */
  readonly hosted: HostedNara;
  readonly identity: Identity;
  /** Returns the current settings. */
  settings(): StartSettings;
  /** The lifecycle calls so far, such as `start` and `stop`, in order. */
  readonly calls: readonly string[];
  isRunning(): boolean;
  life(): EarlierLife;
  /** Simulates another device opening the same soul. */
  openOnOtherDevice(): void;
  /** Simulates an erasure by another device or by the operator. */
  eraseElsewhere(): void;
  signOutElsewhere(): void;
  /** The simulated server, which tests may modify. */
  readonly server: { state: ReturnType<ServerApi["state"]>; error?: ApiError };
  /** Makes every later `stop` hang forever. */
  hang(): void;
  /** Makes the reachability check fail after this many more calls. */
  loseConnectionAfter(checks: number): void;
  /** Applies a delta to the view, and notifies the watchers. */
  change(delta: NaraViewDelta): void;
  readonly traceListeners: Listeners<TraceBatch>;
  /** The fake ledger, to which tests may add events. Imports skip duplicates. */
  readonly memories: SyncEvent[];
  /** Waits for all imports that have begun, which run outside virtual time, and returns the ledger. */
  ledgerAfterImports(): Promise<readonly SyncEvent[]>;
}

export interface FakeNaras {
  readonly naraFactory: NaraFactory;
  /** All naras that were created, oldest first. */
  readonly all: readonly FakeNara[];
  /** Returns the first nara. Throws if there is none yet. */
  first(): FakeNara;
  /** Returns the naras that have been started and not stopped. */
  running(): readonly FakeNara[];
}

export function createFakeNaras(): FakeNaras {
  const all: FakeNara[] = [];
  return {
    all,
    first: () => {
      const [first] = all;
      if (first === undefined) throw new Error("no nara was made");
      return first;
    },
    running: () => all.filter((nara) => nara.isRunning()),
    naraFactory: {
      publicKeyOf: (identity) => `key of ${identity.soul.seed.join(",")}`,
      create: (identity, settings, continuation) => {
        const fake = createFakeNara(identity, settings, continuation);
        all.push(fake);
        return fake.hosted;
      },
    },
  };
}

const fakeCommands = (identity: Identity) => ({
  readNote: command({
    takes: [],
    sends: false,
    run: () => ok({ note: { text: identity.name } }),
  }),
  play: command({
    takes: [v.string(), v.picklist(hands)],
    sends: true,
    run(name: string, mine: Hand) {
      if (name === "defect") throw new Error("a defect");
      if (name === "nobody") return err({ code: "not-met", name: "nobody" });
      return ok({ name, mine, theirs: "scissors", outcome: "won" });
    },
  }),
});

function createFakeNara(
  identity: Identity,
  first: StartSettings,
  { earlierLife, onReplaced, onErased, onSignedOut }: Parameters<NaraFactory["create"]>[2],
): FakeNara {
  const calls: string[] = [];
  const traceListeners = createListeners<TraceBatch>();
  const listeners = new Set<(delta: NaraViewDelta) => void>();
  const memories: SyncEvent[] = [];
  const imports: unknown[] = [];
  let hangs = false;
  let checksLeft = Number.POSITIVE_INFINITY;
  let settings = first;
  let view = firstView(identity, first.plazaUrl);
  const server: FakeNara["server"] = { state: "connected" };
  const eventFiles = setUpEventFiles(identity, memories);
  const hosted: HostedNara = {
    serverState: () => server.state,
    async erase() {
      calls.push("erase");
      return server.error ? err(server.error) : ok(undefined);
    },
    start: async () => ok(void calls.push("start")),
    stop: () => {
      calls.push("stop");
      eventFiles.stop();
      return hangs ? new Promise(() => {}) : Promise.resolve();
    },
    stopWithoutChau: () => {
      calls.push("stop without chau");
      return Promise.resolve();
    },
    life: () => earlierLife ?? { startTimeS: 1, restarts: 0, lastRestartS: 1, totalUptimeS: 0 },
    view: () => view,
    flushView() {},
    watchTrace: traceListeners.add,
    watch: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    gate: {
      admitView: (shown) => shown,
      admitDelta: (delta) => delta,
      admitTrace: (batch) => batch,
      admitResult: (_, result) => result,
      onChange: () => () => {},
    },
    syncNow: async () => ok(void calls.push("sync")),
    addCookieKey: async () => ok(`cookie key of ${identity.name}`),
    unsubscribePush: async () => ok(void calls.push("unsubscribe")),
    canReachPeers: async () => checksLeft-- > 0,
    userData: { load: async () => ok(undefined) },
    exportUserData: async () => ok(""),
    importUserData: async () => ok(undefined),
    setMemory: (next) => {
      settings = { ...settings, memory: next };
    },
    setTransport: (next) => {
      settings = { ...settings, transport: next };
    },
    setPublicWebApi: (next) => {
      settings = { ...settings, publicWebApi: next };
    },
    commands: checkedCommands([{ commands: fakeCommands(identity) }, eventFiles], () => false),
    exportEvents: async () => eventFiles.commands.exportEvents.run(),
    async importEvents(dump) {
      const imported = eventFiles.commands.importEvents.run(dump);
      imports.push(imported);
      return imported;
    },
  };
  return {
    hosted,
    identity,
    settings: () => settings,
    calls,
    memories,
    ledgerAfterImports: () => Promise.all(imports).then(() => memories),
    life: hosted.life,
    openOnOtherDevice: () => onReplaced?.(),
    signOutElsewhere: () => onSignedOut?.(),
    eraseElsewhere: () => onErased?.(),
    server,
    isRunning: () => calls.at(-1) === "start",
    hang: () => {
      hangs = true;
    },
    loseConnectionAfter: (checks) => {
      checksLeft = checks;
    },
    traceListeners,
    change: (delta) => {
      view = withDelta(view, delta);
      for (const listener of listeners) listener(delta);
    },
  };
}

/** Sets up the real event-files service, with an array in place of the ledger. */
function setUpEventFiles(me: Identity, memories: SyncEvent[]) {
  const nara: EventFilesDeps = {
    me,
    ledger: { events: () => memories, mayExport: () => true },
    keyring: { idOf: () => undefined },
    ingestion: {
      async ingest(events: readonly SyncEvent[]) {
        const news = events.filter(({ id }) => memories.every((known) => known.id !== id));
        memories.push(...news);
        const known = events.length - news.length;
        return {
          added: news.length,
          dropped: new Map(known === 0 ? [] : [["duplicate", known]]),
          disputed: [],
        };
      },
    },
  };
  return createEventFiles(nara, { yieldToEventLoop: async () => {} }, false);
}

function firstView({ name, id, bondValid }: Identity, address: string): PageView {
  const sample = sampleView(0, 0);
  return {
    ...sample,
    sync: {
      state: "empty",
      isEnabled: true,
      hasUserData: false,
      restored: "nothing",
      syncedAtMs: undefined,
    },
    me: { ...sample.me, name, id, bondValid },
    plaza: { state: "connecting", address, attempt: 1 },
  };
}
