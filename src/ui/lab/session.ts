/** Connects the page to a player: holds its latest frame, and opens and creates links. */

import { createEffect, createMemo, createSignal } from "solid-js";
import { createStore, reconcile } from "solid-js/store";
import type { LabFrame } from "../../lab/contract/player-api.ts";
import type { LabError } from "../../lab/contract/snapshot.ts";
import type { Language } from "../../locales/languages.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import { listen } from "../base/scoped.ts";
import { createPageVisibility } from "../connection/page-visibility.ts";
import type { LabContext, LabTexts } from "./base/lab-context.ts";
import { createCompletedExperiments } from "./completed-experiments.ts";
import { connectPlayer } from "./connect-player.ts";

export interface LabNotice {
  readonly type: keyof LabTexts["page"]["notices"];
  /** A text for the user to copy: a link or an error message. */
  readonly detail?: string;
  readonly failure?: { readonly nara: string; readonly error: LabError };
}

export interface LabSession {
  /** Undefined until the first frame arrives. */
  lab(): LabContext | undefined;
  notice(): LabNotice | undefined;
  dismissNotice(): void;
  copyLink(): Promise<void>;
  /** Reloads the page in another language, at the same moment of the run. */
  switchLanguage(language: Language): Promise<void>;
}

const firstRun = { seed: 1, naraCount: 8 };

export function createLabSession(texts: LabTexts): LabSession {
  const [state, setState] = createStore<{ frame?: LabFrame }>({});
  const [notice, setNotice] = createSignal<LabNotice>();
  const frames = createListeners<LabFrame>();
  const player = connectPlayer({
    onFrame(frame) {
      setState("frame", reconcile(copyAsTree(frame), { key: "key", merge: true }));
      frames.notify(frame);
    },
    onError: (detail) => setNotice({ type: "workerFailed", detail }),
  });

  /** The URL that the session has last opened or written. */
  let address = location.href;
  /** Removes a link from the URL once the run has left it, or a reload would return to it. */
  const leaveLink = (): void => {
    if (location.hash === "") return;
    address = location.href.replace(/#.*/, "");
    history.replaceState(history.state, "", address);
  };
  const start: LabContext["start"] = (run) => {
    setNotice(undefined);
    void (typeof run === "string" ? player.startExperiment(run) : player.start(run));
    leaveLink();
  };
  const act: LabContext["act"] = async (action) => {
    setNotice(undefined);
    const result = await player.act(action);
    if (result.ok) leaveLink();
    else setNotice({ type: result.error });
  };

  // A nara can refuse a command much later, and on a phone, the journal is out of sight.
  let previous: LabFrame | undefined;
  frames.add((frame) => {
    const failure = frame.journal.find((entry) => entry.type === "failure");
    const isLive = previous?.playback.state !== "replaying" && frame.playback.state !== "replaying";
    if (failure && isLive && !previous?.journal.some(({ key }) => key === failure.key))
      setNotice({ type: "refused", failure });
    previous = frame;
  });

  const completed = createCompletedExperiments(() =>
    state.frame?.guide?.phase === "finished" ? state.frame.guide.experiment : undefined,
  );

  // The inspector looks like another page, so Back must return to the lab, and keep the run.
  createEffect(() => {
    if (!state.frame?.inspected || history.state === "inspector") return;
    history.replaceState("lab", "");
    history.pushState("inspector", "");
  });
  listen(window, "popstate", () => {
    if (history.state !== "lab") return;
    history.replaceState(null, "", address);
    void player.inspect(undefined);
  });

  const openAddress = async (): Promise<void> => {
    address = location.href;
    setNotice(undefined);
    const opened = location.hash ? await player.open(location.hash.slice(1)) : undefined;
    if (opened?.ok) return;
    if (state.frame === undefined) await player.start(firstRun);
    if (opened) setNotice({ type: opened.error });
  };
  void openAddress();
  listen(window, "hashchange", () => location.href !== address && openAddress());
  const isVisible = createPageVisibility(document);
  // In an iframe, the lab can also be scrolled out of sight.
  const [isInViewport, setInViewport] = createSignal(true);
  new IntersectionObserver((entries) => {
    for (const { isIntersecting } of entries) setInViewport(isIntersecting);
  }).observe(document.body);
  createEffect(() => void player.setVisible(isVisible() && isInViewport()));

  let lastVerdict: LabFrame["verdict"];
  const outcome = createMemo(() => {
    const [playback, verdict] = [state.frame?.playback.state, state.frame?.verdict];
    // A link to the last moment of a run gets its verdict as the run ends.
    const isNewVerdict = verdict !== undefined && verdict !== lastVerdict;
    lastVerdict = verdict;
    return playback === "failed" || (playback === "ended" && !isNewVerdict) ? playback : verdict;
  });
  createEffect(() => {
    const type = outcome();
    const playback = type === "failed" ? state.frame?.playback : undefined;
    setNotice(type && { type, ...(playback?.state === "failed" && { detail: playback.error }) });
  });

  const linkToMoment = async () => new URL(`#${await player.link()}`, location.href);

  return {
    lab: createMemo(
      () =>
        state.frame && {
          frame: state.frame,
          onFrame: frames.add,
          player,
          start,
          act,
          completed,
          texts,
        },
    ),
    notice,
    dismissNotice: () => setNotice(undefined),
    async copyLink() {
      const { href } = await linkToMoment();
      address = href;
      try {
        history.replaceState(history.state, "", address);
        await navigator.clipboard.writeText(href);
        setNotice({ type: "copied" });
      } catch {
        // There is no clipboard without HTTPS, and an iframe may not be allowed to use it.
        setNotice({ type: "notCopied", detail: href });
      }
    },
    async switchLanguage(code) {
      const url = await linkToMoment();
      url.searchParams.set("lang", code);
      location.replace(url);
    },
  };
}

/**
 * Copies plain data so that no object occurs twice, unlike `structuredClone`. `reconcile` updates
 * objects in place, so it would otherwise change all occurrences.
 */
function copyAsTree<Value>(value: Value): Value {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(copyAsTree) as Value;
  const entries = Object.entries(value).map(([key, part]) => [key, copyAsTree(part)]);
  return Object.fromEntries(entries);
}
