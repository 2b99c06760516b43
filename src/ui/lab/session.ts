/** Connects the page to a player: holds its latest frame, and opens and creates links. */
import { createEffect, createMemo, createSignal } from "solid-js";
import { createStore, reconcile } from "solid-js/store";
import type { LabFrame } from "../../lab/contract/player-api.ts";
import type { Language } from "../../locales/languages.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import { createPageVisibility } from "../base/page-visibility.ts";
import { listen } from "../base/scoped.ts";
import type { LabContext, LabTexts } from "./base/lab-context.ts";
import { connectPlayer } from "./connect-player.ts";

export interface LabNotice {
  readonly type: keyof LabTexts["page"]["notices"];
  /** A text for the user to copy: a link or an error message. */
  readonly detail?: string;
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

export function createLabSession(language: Language, texts: LabTexts): LabSession {
  const [state, setState] = createStore<{ frame?: LabFrame }>({});
  const [notice, setNotice] = createSignal<LabNotice>();
  const frames = createListeners<LabFrame>();
  const player = connectPlayer({
    language,
    onFrame(frame) {
      setState("frame", reconcile(copyAsTree(frame), { key: "key", merge: true }));
      frames.notify(frame);
    },
    onError: (detail) => setNotice({ type: "workerFailed", detail }),
  });
  const act: LabContext["act"] = async (action) => {
    const result = await player.act(action);
    setNotice(result.ok ? undefined : { type: result.error });
  };

  const openAddress = async (): Promise<void> => {
    setNotice(undefined);
    const opened = location.hash ? await player.open(location.hash.slice(1)) : undefined;
    if (opened?.ok) return;
    if (state.frame === undefined) await player.start(firstRun);
    if (opened) setNotice({ type: opened.error });
  };
  void openAddress();
  listen(window, "hashchange", openAddress);
  const isVisible = createPageVisibility(document);
  // In an iframe, the lab can also be scrolled out of sight.
  const [isInViewport, setInViewport] = createSignal(true);
  new IntersectionObserver((entries) => {
    for (const { isIntersecting } of entries) setInViewport(isIntersecting);
  }).observe(document.body);
  createEffect(() => void player.setVisible(isVisible() && isInViewport()));

  const outcome = createMemo(() => {
    const playback = state.frame?.playback.state;
    return playback === "failed" || playback === "ended" ? playback : state.frame?.verdict;
  });
  createEffect(() => {
    const type = outcome();
    const playback = type === "failed" ? state.frame?.playback : undefined;
    setNotice(type && { type, ...(playback?.state === "failed" && { detail: playback.error }) });
  });

  return {
    lab: createMemo(
      () => state.frame && { frame: state.frame, onFrame: frames.add, player, act, texts },
    ),
    notice,
    dismissNotice: () => setNotice(undefined),
    async copyLink() {
      const { href } = new URL(`#${await player.link()}`, location.href);
      try {
        history.replaceState(null, "", href);
        await navigator.clipboard.writeText(href);
        setNotice({ type: "copied" });
      } catch {
        // There is no clipboard without HTTPS, and an iframe may not be allowed to use it.
        setNotice({ type: "notCopied", detail: href });
      }
    },
    switchLanguage: async (code) => location.replace(`?lang=${code}#${await player.link()}`),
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
