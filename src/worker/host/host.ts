/**
 * The host: connects any number of pages to one nara. The same code runs in a SharedWorker, in a
 * tab's dedicated worker, and in tests.
 *
 * The view is all that a page may know about the nara. Each page receives a snapshot of the view,
 * and then deltas. Deltas are throttled to one per display frame, but a pending delta may be sent
 * early, before a command's result. All that comes from the nara passes its gate (app/gate/gate.ts).
 *
 * | event | reaction |
 * |---|---|
 * | the first page says hello | start the nara |
 * | the last page leaves, and the worker outlives it | wait {@link reloadWaitMs}, say chau, and close the worker |
 * | the last page leaves, and the worker ends with it | say chau immediately |
 * | a dedicated worker's own tab leaves, and other pages remain | close the worker without a chau; another page resumes the nara |
 * | the server's first response shows that the nara started with a skewed clock | restart the nara |
 * | a page of another build, loaded later than the host, says hello | tell the existing pages to reload, say chau, and close |
 */

import { bytesToHex } from "@noble/hashes/utils.js";
import * as v from "valibot";
import type { ServerTime } from "../../adapters/server-time.ts";
import { mergeDeltas, type NaraViewDelta } from "../../app/view/view-parts.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { err, ok } from "../../nara/base/result.ts";
import { wholeNumber } from "../../nara/base/schemas.ts";
import { type Identity, mintIdentity, mintSuitableIdentity } from "../../nara/identity/identity.ts";
import { shortText } from "../../nara/runtime/service-api.ts";
import { noticesClout } from "../../nara/trust/personality-filter.ts";
import { buildId } from "../../shared/build-id.ts";
import type { HostedNara } from "../hosted-nara/hosted-nara.ts";
import {
  type HostState,
  hostIsEnding,
  type NaraCopy,
  type PagePort,
  type ToHost,
} from "../messaging/messages.ts";
import type { CapabilityTracker } from "../storage/capability-tracker.ts";
import type { HostRuntime } from "./host-runtime.ts";
import { createNaraRunner, type NaraRunner } from "./nara-runner.ts";
import type { NaraRunnerDeps } from "./runner-startup.ts";

interface HostDeps extends Omit<NaraRunnerDeps, "mint"> {
  /**
   * The offset between the device clock and the server's clock. Absent if the clock is not
   * corrected.
   */
  readonly time?: Pick<ServerTime, "offsetMs" | "onChange">;
  readonly capabilities: Pick<CapabilityTracker, "current" | "onChange">;
  /** When the worker was loaded, in Unix milliseconds of the uncorrected device clock. */
  readonly loadedAtMs: number;
  loadRuntime(): Promise<HostRuntime>;
  /** Terminates the worker. */
  close(): void;
}

/** The duration of one frame at 60 Hz, rounded down. */
const frameMs = 16;
/**
 * The grace period after the last page has left. A reloading page returns within this time, so a
 * reload causes no chau.
 */
const reloadWaitMs = 3000;
/**
 * A page that does not say hello within this time is dropped, so that it cannot keep the nara
 * alive.
 */
const helloTimeoutMs = 10_000;

const messageSchema = v.union([
  // A hello from another build. Only these fields are stable across builds.
  v.object({
    type: v.literal("hello"),
    protocol: v.pipe(wholeNumber(), v.notValue(buildId)),
    loadedAtMs: wholeNumber(),
  }),
  v.object({
    type: v.literal("hello"),
    protocol: wholeNumber(),
    loadedAtMs: wholeNumber(),
    pageLock: v.optional(shortText),
    outlivesPages: v.boolean(),
    origin: v.pipe(
      shortText,
      v.check((origin) => /^https?:\/\//.test(origin) && URL.canParse(origin)),
    ),
    bringsNara: v.boolean(),
    // The invitation code comes from the page's URL. If it is too long, ignore it instead of
    // dropping the hello.
    invitation: v.fallback(v.optional(shortText), undefined),
    copy: v.optional(
      v.object({
        naraId: shortText,
        life: v.object({
          startTimeS: wholeNumber(0),
          restarts: wholeNumber(0),
          lastRestartS: wholeNumber(0),
          totalUptimeS: wholeNumber(0),
        }),
        memories: v.blob(),
      }),
    ),
  }),
  v.object({ type: v.literal("leaving") }),
  v.object({ type: v.literal("ping") }),
  v.object({
    type: v.literal("fingerprint"),
    bytes: v.pipe(v.instance(Uint8Array), v.length(32)),
  }),
  v.object({ type: v.literal("trace"), isSubscribed: v.boolean() }),
  // Each command validates its own `input`.
  v.object({ type: v.literal("command"), id: wholeNumber(), name: shortText, input: v.unknown() }),
]);

interface ConnectedPage {
  readonly port: PagePort;
  /**
   * Which updates the page receives. `waiting` means that its snapshot is due with the next frame.
   */
  updates: "nothing" | "waiting" | "everything";
  /** Cancels the hello timeout, or the wait for the page's lock. */
  stopWatching: Cancel;
  hasFocus?: boolean;
}

export interface Host {
  /** Accepts a page, which must then say hello within {@link helloTimeoutMs}. */
  connect(port: PagePort): void;
  /**
   * Closes a worker whose code has failed to load. Its pages retry with a new worker, because this
   * one has cached the failure, and the server may have another build by now.
   */
  abort(): void;
}

export function createHost(deps: HostDeps): Host {
  const { clock, locks } = deps;
  const epoch = bytesToHex(deps.random.bytes(8));
  const pages = new Set<ConnectedPage>();
  let seq = 0;
  let pendingDeltas: NaraViewDelta[] = [];
  let cancelFrame: Cancel | undefined;
  let cancelClose: Cancel | undefined;
  let outlivesPages = false;
  let nextFingerprint: Uint8Array | undefined;

  const mint = (): Identity => {
    const fingerprint = nextFingerprint;
    nextFingerprint = undefined;
    return fingerprint
      ? mintIdentity(fingerprint)
      : mintSuitableIdentity(deps.random, noticesClout);
  };
  const runnerDeps = { ...deps, mint };

  const admittedState = (): HostState => {
    const [state, nara] = [runner.state(), runner.nara()];
    if (state.status !== "running" || !nara.ok) return state;
    return { ...state, view: nara.value.gate.admitView(state.view) };
  };

  const sendState = (page: ConnectedPage): void => {
    page.updates = "everything";
    const clockOffsetMs = deps.time?.offsetMs() ?? 0;
    const [state, capabilities] = [admittedState(), deps.capabilities.current()];
    page.port.post({ type: "state", epoch, seq, state, clockOffsetMs, capabilities });
  };

  const sendFrame = (): void => {
    cancelFrame?.();
    cancelFrame = undefined;
    const deltas = pendingDeltas;
    pendingDeltas = [];
    if (deltas.length > 0) {
      seq += 1;
      const delta = mergeDeltas(deltas);
      for (const page of pages) {
        if (page.updates === "everything") page.port.post({ type: "delta", epoch, seq, delta });
      }
    }
    for (const page of pages) if (page.updates === "waiting") sendState(page);
  };

  const sendStateToAll = (): void => {
    pendingDeltas = [];
    cancelFrame?.();
    cancelFrame = undefined;
    seq += 1;
    for (const page of pages) if (page.updates !== "nothing") sendState(page);
  };

  const runner = createNaraRunner(runnerDeps, {
    onDelta: (delta, { gate }) => {
      if (pages.size === 0) return;
      pendingDeltas.push(gate.admitDelta(delta));
      cancelFrame ??= clock.after(frameMs, sendFrame);
    },
    onState() {
      sendStateToAll();
      traceFeed.followNara();
      // The pages have something to show now, so the download no longer delays them.
      void deps.loadRuntime();
    },
  });
  const traceFeed = createTraceFeed(runner);

  deps.time?.onChange(({ isFirstResponse }) => {
    sendStateToAll();
    // The check is queued too, because a nara that is being launched may have read the wrong time.
    if (isFirstResponse)
      void runner.enqueue(async () => (runner.nara().ok ? runner.restart() : undefined));
  });
  deps.storage.onState(sendStateToAll);
  deps.capabilities.onChange(sendStateToAll);

  let dispatcher: ReturnType<HostRuntime["createDispatcher"]> | undefined;
  /** Runs a command. Commands that arrive before the runtime wait for it, and keep their order. */
  const dispatch = async (name: string, args: unknown) => {
    const { createDispatcher, naraFactory } = await deps.loadRuntime();
    dispatcher ??= createDispatcher(runner, { ...runnerDeps, naraFactory });
    return dispatcher(name, args);
  };
  const copies = createNaraCopies(clock, runner, () =>
    pages.size > 1 ? [...pages].map(({ port }) => port) : [],
  );

  /**
   * Records whether a page has the focus. The nara is focused if at least one page has it.
   */
  const setFocus = (page: ConnectedPage, hasFocus: boolean) => {
    page.hasFocus = hasFocus;
    return dispatch("setFocused", [[...pages].some((other) => other.hasFocus)]);
  };

  const removePage = (page: ConnectedPage): void => {
    page.stopWatching();
    page.updates = "nothing";
    traceFeed.setSubscribed(page.port, false);
    if (!pages.delete(page)) return;
    // A crashed page cannot report that it has lost the focus, so clear it here.
    if (page.hasFocus) void setFocus(page, false);
    if (pages.size > 0) {
      if (page.port.ownsWorker) deps.close();
      return;
    }
    if (outlivesPages) cancelClose = clock.after(reloadWaitMs, () => void stopAndClose());
    else void runner.stop();
  };

  const stopAndClose = async (): Promise<void> => {
    await runner.stop();
    if (pages.size === 0) deps.close();
  };

  const addPage = (page: ConnectedPage): void => {
    cancelClose?.();
    cancelClose = undefined;
    pages.add(page);
  };

  const receiveHello = (page: ConnectedPage, hello: Extract<ToHost, { type: "hello" }>): void => {
    page.port.post({ type: "welcome", protocol: buildId, epoch });
    addPage(page);
    outlivesPages = hello.outlivesPages;
    page.stopWatching();
    page.stopWatching = watchPage(page, hello.pageLock);
    // Pages also say hello when they become visible, which is a good time to check whether the
    // browser has cleared the storage.
    if (runner.nara().ok) void deps.storage.check();
    runner.start(hello);
    copies.receiveHello(page.port, hello.copy);
    if (pendingDeltas.length === 0) sendState(page);
    else page.updates = "waiting";
  };

  /**
   * Detects when a page closes or crashes. The page holds its lock for its whole lifetime, so
   * acquiring the lock means that the page is gone.
   */
  const watchPage = (page: ConnectedPage, pageLock: string | undefined): Cancel => {
    if (pageLock === undefined) return () => {};
    return locks.acquire(pageLock, (release) => {
      release();
      removePage(page);
    });
  };

  /**
   * Shuts down in favour of another build. Pages that have completed the handshake are told to
   * reload. The other pages are told to open a new worker.
   */
  const yieldToBuild = (protocol: number): void => {
    for (const page of pages) {
      const shownProtocol = page.updates === "nothing" ? hostIsEnding : protocol;
      page.port.post({ type: "welcome", protocol: shownProtocol, epoch });
    }
    pages.clear();
    void runner.stop();
    deps.close();
  };

  const runCommand = async (
    page: ConnectedPage,
    id: number,
    name: string,
    input: unknown,
  ): Promise<void> => {
    try {
      const result = await (name === "setFocused" && Array.isArray(input)
        ? setFocus(page, input[0] === true)
        : dispatch(name, input));
      const nara = runner.nara();
      // Send pending view changes first, so that the page sees a command's effects before its
      // result. Skip this for read-only commands. Pages repeat those commands on every view change,
      // so flushing for each one would defeat the throttling.
      if (nara.ok && !nara.value.commands.get(name)?.onlyReads) {
        nara.value.flushView();
        sendFrame();
      }
      // The host's own commands concern only the user's naras.
      const admitted =
        result.ok && nara.ok && nara.value.commands.has(name)
          ? ok(nara.value.gate.admitResult(name, result.value))
          : result;
      page.port.post({ type: "result", id, result: admitted });
    } catch (error) {
      page.port.post({ type: "result", id, result: err({ code: "unexpected" }) });
      deps.log({ level: "warn", service: "host", text: `${name}: ${String(error)}`, error });
    }
  };

  const receive = (page: ConnectedPage, data: unknown): void => {
    const parsed = v.safeParse(messageSchema, data);
    if (!parsed.success) return;
    const message = parsed.output;
    if (message.type === "command") void runCommand(page, message.id, message.name, message.input);
    else if (message.type === "leaving") removePage(page);
    else if (message.type === "ping") page.port.post({ type: "pong" });
    else if (message.type === "fingerprint") nextFingerprint = message.bytes;
    else if (message.type === "trace")
      traceFeed.setSubscribed(page.port, message.isSubscribed && pages.has(page));
    else if ("origin" in message) receiveHello(page, message);
    // The page and the host have different builds. Whichever was loaded later has the server's
    // current build.
    else if (message.loadedAtMs > deps.loadedAtMs) yieldToBuild(message.protocol);
    else {
      page.port.post({ type: "welcome", protocol: buildId, epoch });
      removePage(page);
    }
  };

  return {
    connect: (port: PagePort) => {
      const page: ConnectedPage = { port, updates: "nothing", stopWatching: () => {} };
      page.stopWatching = clock.after(helloTimeoutMs, () => removePage(page));
      addPage(page);
      port.onMessage((message) => receive(page, message));
      port.post({ type: "started" });
    },
    abort() {
      for (const page of pages) page.port.post({ type: "aborted" });
      deps.close();
    },
  };
}

/** Sends the trace of whichever nara is running to the pages that have subscribed to it. */
function createTraceFeed(runner: Pick<NaraRunner, "nara">) {
  const subscribers = new Set<PagePort>();
  let traced: HostedNara | undefined;
  let stopTracing: Cancel | undefined;

  const followNara = (): void => {
    const running = runner.nara();
    const nara = running.ok && subscribers.size > 0 ? running.value : undefined;
    if (nara === traced) return;
    stopTracing?.();
    traced = nara;
    stopTracing = nara?.watchTrace((entries) => {
      const batch = nara.gate.admitTrace(entries);
      for (const page of subscribers) page.post({ type: "trace", batch });
    });
  };

  return {
    followNara,
    setSubscribed(page: PagePort, isSubscribed: boolean): void {
      if (isSubscribed) subscribers.add(page);
      else subscribers.delete(page);
      followNara();
    },
  };
}

/** The minimum interval between the copies of the nara's state that `createNaraCopies` sends. */
const minCopyIntervalMs = 60_000;
/**
 * The interval is at least this multiple of the last copy's duration, so that copying takes at most
 * 0.5 % of the worker's time.
 */
const idleRatio = 200;

/**
 * Periodically sends the pages a copy of the nara's ledger and life (its start time, restarts and
 * uptime). If the host terminates unexpectedly, a page passes its copy to the next host, which
 * resumes the nara.
 *
 * @param receivers returns the pages that need copies. Copying pauses while there are none.
 */
function createNaraCopies(clock: Clock, runner: NaraRunner, receivers: () => readonly PagePort[]) {
  let isCopying = false;
  let latest: NaraCopy | undefined;

  const copyNow = async (): Promise<void> => {
    const startedMs = clock.monotonicMs();
    // Wait until the nara has started.
    await runner.settled();
    const copy = await runner.copy();
    if (copy !== undefined) {
      latest = copy;
      for (const page of receivers()) page.post({ type: "copy", copy });
    }
    const tookMs = clock.monotonicMs() - startedMs;
    clock.after(Math.max(minCopyIntervalMs, idleRatio * tookMs), continueCopying);
  };

  const continueCopying = (): void => {
    isCopying = receivers().length > 0;
    if (isCopying) void copyNow();
    else latest = undefined;
  };

  return {
    /**
     * Sends the latest copy to a page that has said hello, and starts copying if necessary.
     * @param copy the copy that the page holds from an earlier host, if any
     */
    receiveHello(page: PagePort, copy: NaraCopy | undefined): void {
      if (latest !== undefined) page.post({ type: "copy", copy: latest });
      if (isCopying || receivers().length === 0) return;
      isCopying = true;
      if (copy === undefined) {
        void copyNow();
        return;
      }
      // Reuse the page's copy for now. The nara may still be importing it, so a fresh copy would be
      // incomplete.
      latest = copy;
      clock.after(minCopyIntervalMs, continueCopying);
    },
  };
}
