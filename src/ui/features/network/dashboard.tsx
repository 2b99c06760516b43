/**
 * Arranges the panels of the Network page. A wide screen shows all of them. A narrow screen shows
 * the map, and the other panels as tabs. The details of a nara or an opinion cover the log on a wide
 * screen, and are a sheet on a narrow one.
 */

import {
  createEffect,
  createMemo,
  createSignal,
  createUniqueId,
  For,
  mergeProps,
  on,
  Show,
} from "solid-js";
import { createMediaQuery } from "../../base/scoped.ts";
import { Boundary } from "../../components/boundary.tsx";
import { Prose } from "../../components/nara-name.tsx";
import { useDisplay } from "../../context/display-context.ts";
import { useNetworkTexts } from "./base/network-texts.ts";
import type { NetworkSelection } from "./base/source.ts";
import { Details } from "./details.tsx";
import { LogPanel } from "./log/log-panel.tsx";
import { MapPanel, type MapPanelProps } from "./map/map-panel.tsx";
import { MemoryPanel, type MemoryPanelProps } from "./memory/memory-panel.tsx";
import { OpinionsPanel } from "./opinions/opinions-panel.tsx";
import "./dashboard.css";

const tabs = ["log", "opinions", "memory"] as const;
type Tab = (typeof tabs)[number];

const noDetails = { nara: undefined, giver: undefined, subject: undefined };

export const Dashboard = (props: MapPanelProps & MemoryPanelProps) => {
  const id = createUniqueId();
  const texts = useNetworkTexts("page");
  const { names, reducedMotion } = useDisplay();
  const isWide = createMediaQuery("(width >= 68rem)");

  const [current, choose] = createSignal<Tab>(props.selection.giver ? "opinions" : "log");
  let tabList: HTMLDivElement | undefined;
  /** Shows a tab, and scrolls to it if most of its panel would be below the screen. */
  const reveal = (tab: Tab): void => {
    choose(tab);
    requestAnimationFrame(() => {
      if (tabList && tabList.getBoundingClientRect().top > innerHeight / 2)
        tabList.scrollIntoView({ behavior: reducedMotion ? "instant" : "smooth" });
    });
  };
  createEffect(
    on(
      () => props.selection.event,
      (event) => event && reveal("log"),
    ),
  );

  const filter = createMemo(() => props.selection.nara ?? props.selection.about);
  const panelProps = mergeProps(props, {
    selection: mergeProps(props.selection, {
      get nara() {
        return filter();
      },
    }),
    onSelect(change: NetworkSelection): void {
      if ("nara" in change) props.onSelect({ ...noDetails, about: undefined, ...change });
      // The filter and the event stay, so that nothing moves behind the details.
      else if ("giver" in change)
        props.onSelect({ ...noDetails, about: filter(), event: props.selection.event, ...change });
      else props.onSelect(change);
    },
  });
  const focusPanel = () =>
    document.getElementById(`${id}-${current()}`)?.focus({ preventScroll: true });
  const showLog = (event?: string): void => {
    props.onSelect({ ...noDetails, about: filter(), event });
    reveal("log");
    requestAnimationFrame(focusPanel);
  };
  const FilterNotice = () => (
    <Show when={props.selection.about}>
      {(name) => (
        <p class="network-filter">
          <span>
            <Prose text={texts.filter(names.shownName(name()))} />
          </span>
          <button
            type="button"
            onClick={() => {
              focusPanel();
              props.onSelect({ about: undefined });
            }}
          >
            {texts.showAll}
          </button>
        </p>
      )}
    </Show>
  );

  const panels = {
    log: () => <LogPanel {...panelProps} />,
    opinions: () => <OpinionsPanel {...panelProps} />,
    memory: () => <MemoryPanel {...panelProps} />,
  };
  const moveWithArrows = ({ key }: KeyboardEvent): void => {
    if (key !== "ArrowLeft" && key !== "ArrowRight") return;
    const step = (key === "ArrowRight") === (document.dir !== "rtl") ? 1 : -1;
    const next = tabs.at((tabs.indexOf(current()) + step) % tabs.length) ?? "log";
    choose(next);
    document.getElementById(`${id}-${next}-tab`)?.focus();
  };

  return (
    <div class="dashboard" data-layout={isWide() ? "grid" : "tabs"}>
      <div data-panel="map">
        <Boundary>
          <MapPanel {...panelProps} />
        </Boundary>
      </div>
      <Show when={!isWide()}>
        <div ref={tabList} role="tablist" aria-label={texts.panels} onKeyDown={moveWithArrows}>
          <For each={tabs}>
            {(tab) => (
              <button
                type="button"
                role="tab"
                id={`${id}-${tab}-tab`}
                aria-controls={`${id}-${tab}`}
                aria-selected={tab === current()}
                tabindex={tab === current() ? 0 : -1}
                onClick={() => reveal(tab)}
              >
                {texts.tabs[tab]}
              </button>
            )}
          </For>
        </div>
      </Show>
      {/* Hidden tabs stay mounted, so that they keep what they have collected from the trace. */}
      <For each={tabs}>
        {(tab) => (
          <div
            id={`${id}-${tab}`}
            data-panel={tab}
            tabindex="-1"
            {...(isWide()
              ? {}
              : {
                  role: "tabpanel",
                  "aria-labelledby": `${id}-${tab}-tab`,
                  hidden: tab !== current(),
                })}
          >
            <Show when={tab === (isWide() ? "log" : current())}>
              <FilterNotice />
            </Show>
            <Boundary>{panels[tab]()}</Boundary>
          </div>
        )}
      </For>
      <Details
        source={props.source}
        selection={props.selection}
        isPane={isWide()}
        onShowLog={showLog}
        onClose={() => props.onSelect(noDetails)}
      />
    </div>
  );
};
