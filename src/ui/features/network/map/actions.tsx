/** The map's actions: their state, and the bar with their buttons and status. */
import { createEffect, createMemo, createSignal, For, Index, on, onCleanup, Show } from "solid-js";
import { useDisplay, useTexts } from "../../../context/display-context.ts";
import { createQueryWith } from "../../../context/query.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import type { NetworkSource } from "../base/source.ts";
import { type ActionName, listAvailableActions } from "./availability.ts";
import {
  ballotOverlay,
  emptyOverlay,
  isOutdated,
  type Overlay,
  postcardOverlay,
  stashOverlay,
} from "./overlays.ts";
import type { SignalDeps } from "./signals.ts";

export interface MapActions {
  /** The action whose overlay is shown. */
  shown(): ActionName | undefined;
  /** Its status is the progress of the shown action, or why it did not start. */
  overlay(): Overlay;
  available(): readonly ActionName[];
  /** Starts the action, and shows its overlay. */
  start(action: ActionName): Promise<void>;
  close(): void;
}

type ActionAttempt = { readonly action: ActionName } & (
  | { readonly state: "starting" | "watching" }
  | { readonly state: "failed"; readonly error: string }
);

export function createActions(source: NetworkSource, deps: SignalDeps): MapActions {
  const { view } = source;
  const { texts } = deps;
  const { now, catalogue } = useDisplay();
  const [attempt, setAttempt] = createSignal<ActionAttempt>();
  const shown = createMemo(() => attempt()?.action);

  const readiness = createQueryWith(source, "describeCheckpointReadiness", () => [], {
    pollIntervalMs: 5000,
    refetchOn: () => view.checkpoints.ballot?.outcome,
  });

  const definitions = {
    postcard: {
      request: () => source.request("sendPostcard", [texts.postcard.message]),
      overlay: () => postcardOverlay(view.postcards, deps),
    },
    checkpoint: {
      request: () => source.request("proposeCheckpoint", []),
      overlay: () => ballotOverlay(view.checkpoints.ballot, deps, catalogue.errors),
    },
    stash: {
      request: () => source.request("refreshStash", []),
      overlay: () => stashOverlay(view.stash, deps),
    },
  };
  /** Returns what the view says about an action, unless that is an outdated result. */
  const recentOverlay = (action: ActionName): Overlay | undefined => {
    const found = definitions[action].overlay();
    return found === emptyOverlay || isOutdated(found, now()) ? undefined : found;
  };

  // A postcard or a vote that was started elsewhere is shown too, until its result is outdated.
  const follow = (action: ActionName, latest: () => unknown): void => {
    const isRecent = createMemo(() => recentOverlay(action) !== undefined);
    createEffect(
      on(createMemo(latest), () => {
        // When the page opens, both actions may have a result, and the later one is shown.
        const isLatest =
          (recentOverlay(action)?.endedAtMs ?? Infinity) >= (overlay().endedAtMs ?? 0);
        if (isRecent() && isLatest) setAttempt({ action, state: "watching" });
      }),
    );
    createEffect(
      on(isRecent, (is) => {
        if (!is && shown() === action && attempt()?.state === "watching") setAttempt(undefined);
      }),
    );
  };
  follow("postcard", () => view.postcards.home[0]?.id);
  follow("checkpoint", () => view.checkpoints.ballot?.endsAtMs);

  const overlay = createMemo((): Overlay => {
    const current = attempt();
    if (current === undefined) return emptyOverlay;
    if (current.state === "watching") return recentOverlay(current.action) ?? emptyOverlay;
    return { ...emptyOverlay, status: current.state === "failed" ? current.error : texts.starting };
  });

  return {
    shown,
    overlay,
    available: () => listAvailableActions(view, readiness.value()),
    async start(action) {
      if (shown() === action && attempt()?.state === "starting") return;
      const mine = setAttempt<ActionAttempt>({ action, state: "starting" });
      const result = await definitions[action].request();
      if (attempt() !== mine) return;
      setAttempt(
        result.ok
          ? { action, state: "watching" }
          : { action, state: "failed", error: String(result.error) },
      );
    },
    close: () => setAttempt(undefined),
  };
}

export const ActionBar = (props: { readonly actions: MapActions }) => {
  const { actions } = props;
  const texts = useNetworkTexts("map");
  const common = useTexts("common");
  const buttons = new Map<ActionName, HTMLElement>();
  let status!: HTMLDivElement;
  return (
    <div class="map-actions">
      <For each={actions.available()}>
        {(action) => {
          // Starting an action can make it unavailable, which removes the focused button.
          onCleanup(() => {
            if (buttons.get(action) === document.activeElement) status.focus();
            buttons.delete(action);
          });
          return (
            <button
              type="button"
              ref={(button) => buttons.set(action, button)}
              classList={{ primary: actions.shown() === action }}
              title={texts[action].explanation}
              onClick={() => actions.start(action)}
            >
              {texts[action].start}
            </button>
          );
        }}
      </For>
      <div class="map-status" ref={status} tabindex="-1">
        <p>
          <span role="status">{actions.overlay().status}</span>
          <Show when={!actions.shown() && actions.available().length > 0}>
            <span class="soft">{texts.invitation}</span>
          </Show>
        </p>
        <Show when={actions.shown()} keyed>
          {(action) => {
            // An overlay can close by itself, while one of these controls has the focus.
            onCleanup(
              () => status.matches(":focus-within") && (buttons.get(action) ?? status).focus(),
            );
            return (
              <>
                <details>
                  <summary>{texts.details}</summary>
                  <ul aria-label={texts.details} tabindex="0">
                    <li>{texts[action].explanation}</li>
                    <Index each={actions.overlay().details}>{(line) => <li>{line()}</li>}</Index>
                  </ul>
                </details>
                <button type="button" aria-label={common.close} onClick={actions.close}>
                  ×
                </button>
              </>
            );
          }}
        </Show>
      </div>
    </div>
  );
};
