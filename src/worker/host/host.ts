/**
 * Connects pages to one nara. It works the same in a SharedWorker, in the worker of one tab and in
 * tests. Each page gets one snapshot, then at most one delta per frame or command result.
 * Everything that a page gets passes the stranger filter.
 *
 * | what happens | what the host does |
 * |---|---|
 * | the first page says hello | starts the nara |
 * | a page says hello in another language | changes its language, and sends all pages a new snapshot |
 * | the last page leaves, and the worker outlives it | waits {@link reloadWaitMs}, says chau, closes the worker |
 * | the last page leaves, and the worker ends with it | says chau immediately |
 * | the page that owns the worker leaves, and others remain | closes the worker without a chau; another page continues the nara |
 * | the server's first answer shows that the nara has started with a wrong time | starts the nara again |
 * | a page of another build, loaded after the host, says hello | tells its pages to reload, says chau and closes |
 */
import { bytesToHex } from "@noble/hashes/utils.js";
import * as v from "valibot";
import type { ServerTime } from "../../adapters/server-time.ts";
import { type Language, textsByLanguage } from "../../locales/languages.ts";
import { accept, refuse } from "../../nara/base/outcome.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { wholeNumber } from "../../nara/base/schemas.ts";
import type { Texts } from "../../nara/base/texts.ts";
import { shortText } from "../../nara/runtime/service-api.ts";
import { mergeDeltas, type NaraViewDelta } from "../../nara/view/view-parts.ts";
import { eventFileSchema } from "../hosted-nara/event-files.ts";
import {
  buildId,
  type HostState,
  hostIsEnding,
  type NaraCopy,
  type PagePort,
  type ToHost,
} from "../messaging/messages.ts";
import { createDispatcher } from "./commands.ts";
import { createNaraRunner, type NaraRunner, type NaraRunnerDeps } from "./nara-runner.ts";
import { filterDelta, filterResult, filterView } from "./stranger-filter.ts";

interface HostDeps extends NaraRunnerDeps, Pick<HostLanguage, "chooseLanguage"> {
  /** How the clock is corrected, if it is. */
  readonly time?: Pick<ServerTime, "offsetMs" | "onChange">;
  /** When the worker was loaded, by the clock of the device. */
  readonly loadedAtMs: number;
  /** Ends the worker. */
  close(): void;
}

/** A frame of a 60 Hz display, in whole milliseconds. */
const frameMs = 16;
/** A page that is reloaded comes back within this time, so the nara does not say chau before. */
const reloadWaitMs = 3000;
/** A page that connected but never says hello does not keep the nara alive. */
const helloTimeoutMs = 10_000;

const messageSchema = v.union([
  // The hello of another build may look different, but it has these members. Legacy pages send no time.
  v.object({
    type: v.literal("hello"),
    protocol: v.pipe(wholeNumber(), v.notValue(buildId)),
    loadedAtMs: v.optional(wholeNumber(), 0),
  }),
  v.object({
    type: v.literal("hello"),
    protocol: wholeNumber(),
    loadedAtMs: wholeNumber(),
    pageLock: shortText,
    outlivesPages: v.boolean(),
    origin: v.pipe(
      shortText,
      v.check((origin) => /^https?:\/\//.test(origin) && URL.canParse(origin)),
    ),
    bringsNara: v.boolean(),
    // It comes from the address, so it may be too long.
    invitation: v.optional(v.fallback(shortText, "")),
    language: v.picklist(Object.keys(textsByLanguage) as Language[]),
    copy: v.optional(
      v.object({
        naraId: shortText,
        life: v.object({
          startTimeS: wholeNumber(0),
          restarts: wholeNumber(0),
          lastRestartS: wholeNumber(0),
          totalUptimeS: wholeNumber(0),
        }),
        memories: eventFileSchema,
      }),
    ),
  }),
  v.object({ type: v.literal("leaving") }),
  // The command parses its own arguments.
  v.object({ type: v.literal("command"), id: wholeNumber(), name: shortText, input: v.unknown() }),
]);

interface ConnectedPage {
  readonly port: PagePort;
  /** `waiting`: the page gets its snapshot with the next frame. */
  updates: "nothing" | "waiting" | "everything";
  /** Stops waiting for the hello or the lock of the page. */
  stopWatching: Cancel;
  hasFocus?: boolean;
}

export type Host = ReturnType<typeof createHost>;

export function createHost(deps: HostDeps) {
  const { clock, locks } = deps;
  const epoch = bytesToHex(deps.random.bytes(8));
  const pages = new Set<ConnectedPage>();
  let seq = 0;
  let pendingDeltas: NaraViewDelta[] = [];
  let cancelFrame: Cancel | undefined;
  let cancelClose: Cancel | undefined;
  let outlivesPages = false;

  const filteredState = (): HostState => {
    const [state, nara] = [runner.state(), runner.nara()];
    if (state.status !== "running" || !nara.ok) return state;
    return { ...state, view: filterView(state.view, nara.value.strangers) };
  };

  const sendState = (page: ConnectedPage): void => {
    page.updates = "everything";
    const clockOffsetMs = deps.time?.offsetMs() ?? 0;
    page.port.post({ type: "state", epoch, seq, state: filteredState(), clockOffsetMs });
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

  const runner = createNaraRunner(deps, {
    onDelta: (delta, { strangers }) => {
      if (pages.size === 0) return;
      pendingDeltas.push(filterDelta(delta, strangers));
      cancelFrame ??= clock.after(frameMs, sendFrame);
    },
    onState: sendStateToAll,
  });

  deps.time?.onChange(({ isFirstAnswer }) => {
    sendStateToAll();
    if (isFirstAnswer && runner.nara().ok) void runner.enqueue(runner.restart);
  });
  deps.storage.onState(sendStateToAll);

  const dispatch = createDispatcher(runner, deps);
  const copies = createNaraCopies(clock, runner, () =>
    pages.size > 1 ? [...pages].map(({ port }) => port) : [],
  );

  /** The nara has the focus while any page has it, in whatever order the pages report. */
  const setFocus = (page: ConnectedPage, hasFocus: boolean) => {
    page.hasFocus = hasFocus;
    return dispatch("setFocused", [[...pages].some((other) => other.hasFocus)]);
  };

  const removePage = (page: ConnectedPage): void => {
    page.stopWatching();
    page.updates = "nothing";
    if (!pages.delete(page)) return;
    // A page that crashes cannot report that it has lost the focus.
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
    if (deps.chooseLanguage(hello.language)) sendStateToAll();
    // A page also says hello when it becomes visible.
    if (runner.nara().ok) void deps.storage.check();
    runner.start(hello);
    copies.receiveHello(page.port, hello.copy);
    if (pendingDeltas.length === 0) sendState(page);
    else page.updates = "waiting";
  };

  /** The page holds the lock while it is open, so the host gets the lock when the page is closed. */
  const watchPage = (page: ConnectedPage, pageLock: string): Cancel => {
    if (pageLock === "") return () => {};
    return locks.take(pageLock, (release) => {
      release();
      removePage(page);
    });
  };

  /** Pages of this build reload. All that have not said hello open a new worker. */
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
      // The page must see what a command has changed before it gets the result. Queries do not flush:
      // pages repeat them when the view changes, which would defeat its throttling.
      if (nara.ok && !nara.value.commands.get(name)?.onlyReads) {
        nara.value.flushView();
        sendFrame();
      }
      const filtered =
        result.ok && nara.ok
          ? accept(filterResult(name, result.value, nara.value.strangers))
          : result;
      page.port.post({ type: "result", id, result: filtered });
    } catch (error) {
      page.port.post({ type: "result", id, result: refuse(deps.texts().host.error) });
      deps.log({ level: "warn", service: "host", text: `${name}: ${String(error)}` });
    }
  };

  const receive = (page: ConnectedPage, data: unknown): void => {
    const parsed = v.safeParse(messageSchema, data);
    if (!parsed.success) return;
    const message = parsed.output;
    if (message.type === "command") void runCommand(page, message.id, message.name, message.input);
    else if (message.type === "leaving") removePage(page);
    else if ("origin" in message) receiveHello(page, message);
    // Of two builds, the one that was loaded later is served now.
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
  };
}

const periodMs = 60_000;
/** Copies of a large memory are made less often, so that they take at most half a percent of the time. */
const pausePerWork = 200;

/**
 * Gives the pages copies of the nara's life and memories while there are several pages. If the host ends
 * without notice, the next one gets a copy from a page and continues the nara (docs/explanation/hosts.md).
 *
 * @param receivers no copies are made while there are none
 */
function createNaraCopies(clock: Clock, runner: NaraRunner, receivers: () => readonly PagePort[]) {
  let isCopying = false;
  let latest: NaraCopy | undefined;

  const copyNow = async (): Promise<void> => {
    const startedMs = clock.monotonicMs();
    // Waits until the nara has started.
    await runner.settled();
    const copy = await runner.copy();
    if (copy !== undefined) {
      latest = copy;
      for (const page of receivers()) page.post({ type: "copy", copy });
    }
    const tookMs = clock.monotonicMs() - startedMs;
    clock.after(Math.max(periodMs, pausePerWork * tookMs), keepCopying);
  };

  const keepCopying = (): void => {
    isCopying = receivers().length > 0;
    if (isCopying) void copyNow();
    else latest = undefined;
  };

  return {
    /** @param copy the one that the page has */
    receiveHello(page: PagePort, copy: NaraCopy | undefined): void {
      if (latest !== undefined) page.post({ type: "copy", copy: latest });
      if (isCopying || receivers().length === 0) return;
      isCopying = true;
      if (copy === undefined) {
        void copyNow();
        return;
      }
      // The nara may still be importing this copy, so a new one would be incomplete.
      latest = copy;
      clock.after(periodMs, keepCopying);
    },
  };
}

type HostLanguage = ReturnType<typeof createHostLanguage>;

/**
 * The language of a host and its nara (docs/explanation/texts.md).
 *
 * @param logDetail gets the technical details of refusals, which the user does not see
 */
export function createHostLanguage(logDetail: (detail: string) => void) {
  let chosen: Language = "en";
  let texts = { ...textsByLanguage[chosen], logDetail };
  return {
    texts: (): Texts => texts,
    /** @returns whether the language has changed */
    chooseLanguage(language: Language): boolean {
      const isChanged = language !== chosen;
      chosen = language;
      if (isChanged) texts = { ...textsByLanguage[chosen], logDetail };
      return isChanged;
    },
  };
}
