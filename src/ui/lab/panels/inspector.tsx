/** Shows the Network page of the inspected nara, which can only be read. */
import { createComputed, createSignal, mergeProps, onCleanup, onMount, Show } from "solid-js";
import { createStore } from "solid-js/store";
import type { InspectedNara } from "../../../lab/contract/player-api.ts";
import { listen, runEvery } from "../../base/scoped.ts";
import { DisplayContextProvider, useDisplay } from "../../context/display-context.ts";
import type { NetworkSelection, NetworkSource } from "../../features/network/base/source.ts";
import { Dashboard } from "../../features/network/dashboard.tsx";
import { eventIdOf } from "../../features/network/log/log-items.ts";
import { useLab } from "../base/lab-context.ts";
import { formatRunTime } from "../base/run-time.ts";
import "./panels.css";
import { translateResult } from "../../connection/nara-client.ts";

const pollIntervalMs = 1000;

/** Takes the focus when it is mounted, and returns it afterwards. */
export const Inspector = () => {
  const { frame, player, onFrame } = useLab();
  const texts = useLab().texts.panels.inspector;
  const display = useDisplay();
  const [selection, select] = createStore<NetworkSelection>({});
  const state = () => frame.naras.find(({ name }) => name === frame.inspected?.name)?.state;
  const title = () =>
    texts.states[state() ?? "running"](display.names.shownName(frame.inspected?.name ?? ""));

  // Virtual time may race or stand still. So queries refetch at a real interval while it passes,
  // and after each step or action while it does not.
  const [pollKey, setPollKey] = createSignal("");
  const poll = () => setPollKey(`${frame.nowMs} ${frame.script.actions.length}`);
  runEvery(pollIntervalMs, poll);
  createComputed(() => frame.playback.state === "paused" && poll());

  // The nara's log shows the same times as the time bar.
  const timeWithSeconds = (atMs: number) => formatRunTime(atMs - frame.epochMs);
  const dates = { ...display.catalogue.dates, timeWithSeconds };

  const createSource = ({ key, name, view }: InspectedNara): NetworkSource => ({
    // A crashed nara had no time to notice that it lost its connections.
    view: mergeProps(view, () =>
      state() === "running"
        ? {}
        : {
            plaza: { ...view.plaza, state: "offline" },
            mesh: { ...view.mesh, error: { code: "no-mesh", detail: title() } },
          },
    ) as NetworkSource["view"],
    request: (async (command, input) =>
      translateResult(
        display.catalogue.errors,
        await player.query(name, command, input),
        display.names.shownName,
      )) as NetworkSource["request"],
    onTrace: (listener) =>
      onFrame(({ inspected }) => inspected?.key === key && inspected.trace.forEach(listener)),
  });

  const close = () => player.inspect(undefined);
  const [untraceable, setUntraceable] = createSignal<string>();
  const follow = async (): Promise<void> => {
    await player.focus({ event: selection.event && eventIdOf(selection.event) });
    if (frame.spread) await close();
    else setUntraceable(selection.event);
  };
  const opener = document.activeElement;
  onCleanup(() => queueMicrotask(() => opener instanceof HTMLElement && opener.focus()));
  listen(window, "keydown", ({ key, defaultPrevented, target }: KeyboardEvent) => {
    const isClearingSearch =
      target instanceof Element && target.matches("[type=search]:not(:placeholder-shown)");
    if (key === "Escape" && !defaultPrevented && !isClearingSearch) void close();
  });

  return (
    <section class="lab-inspector" aria-label={title()}>
      <header>
        <button type="button" ref={(back) => onMount(() => back.focus())} onClick={close}>
          {texts.back}
        </button>
        <h2 classList={{ hidden: state() === "running" }}>{title()}</h2>
        <button type="button" class="primary" hidden={!selection.event} onClick={follow}>
          {texts.follow}
        </button>
        <p role="status">
          {selection.event && selection.event === untraceable() && texts.untraceable}
        </p>
      </header>
      <DisplayContextProvider.Provider
        value={{ ...display, catalogue: { ...display.catalogue, dates }, pollKey }}
      >
        <Show when={frame.inspected?.key} keyed>
          {(_key) => {
            const source = frame.inspected && createSource(frame.inspected);
            return (
              source && (
                <Dashboard
                  source={source}
                  selection={selection}
                  onSelect={(change) => select({ event: undefined, ...change })}
                />
              )
            );
          }}
        </Show>
      </DisplayContextProvider.Provider>
    </section>
  );
};
