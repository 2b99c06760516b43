/**
 * Arranges the panels of the Network page. A wide screen shows all of them. A narrow screen shows
 * the map, and the other panels as tabs.
 */
import { createEffect, createSignal, createUniqueId, For, on, Show } from "solid-js";
import { createMediaQuery } from "../../base/scoped.ts";
import { Boundary } from "../../components/boundary.tsx";
import { useDisplay } from "../../context/display-context.ts";
import { useNetworkTexts } from "./base/network-texts.ts";
import type { PanelProps } from "./base/source.ts";
import { LifePanel } from "./life/life-panel.tsx";
import { LogPanel } from "./log/log-panel.tsx";
import { MapPanel } from "./map/map-panel.tsx";
import { MemoryPanel, type MemoryPanelProps } from "./memory/memory-panel.tsx";
import { OpinionsPanel } from "./opinions/opinions-panel.tsx";
import "./dashboard.css";

type Tab = "life" | "log" | "opinions" | "memory";

export const Dashboard = (props: MemoryPanelProps) => {
  const id = createUniqueId();
  const texts = useNetworkTexts("page");
  const { names, reducedMotion } = useDisplay();
  const isWide = createMediaQuery("(width >= 68rem)");

  const tabs = (): readonly Tab[] =>
    props.selection.nara ? ["life", "log", "opinions", "memory"] : ["log", "opinions", "memory"];
  const [chosen, choose] = createSignal<Tab>("log");
  const current = (): Tab => (tabs().includes(chosen()) ? chosen() : "log");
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
      () => props.selection.nara,
      (nara) => nara && reveal("life"),
    ),
  );
  createEffect(
    on(
      () => props.selection.event,
      (event) => event && reveal("log"),
    ),
  );

  let map!: HTMLDivElement;
  /** Deselecting the nara removes its panel, which has the focus. */
  const selectFromLife: PanelProps["onSelect"] = (change) => {
    if ("nara" in change) map.focus();
    props.onSelect(change);
  };

  const panels = {
    life: () => (
      <Show when={props.selection.nara} keyed>
        {(name) => <LifePanel {...props} name={name} onSelect={selectFromLife} />}
      </Show>
    ),
    log: () => <LogPanel {...props} />,
    opinions: () => <OpinionsPanel {...props} />,
    memory: () => <MemoryPanel {...props} />,
  };
  const moveWithArrows = ({ key }: KeyboardEvent): void => {
    if (key !== "ArrowLeft" && key !== "ArrowRight") return;
    const step = (key === "ArrowRight") === (document.dir !== "rtl") ? 1 : -1;
    const next = tabs().at((tabs().indexOf(current()) + step) % tabs().length) ?? "log";
    choose(next);
    document.getElementById(`${id}-${next}-tab`)?.focus();
  };

  return (
    <div class="dashboard" data-layout={isWide() ? "grid" : "tabs"}>
      <div data-panel="map" tabindex="-1" ref={map}>
        <Boundary>
          <MapPanel {...props} />
        </Boundary>
      </div>
      <Show when={!isWide()}>
        <div ref={tabList} role="tablist" aria-label={texts.panels} onKeyDown={moveWithArrows}>
          <For each={tabs()}>
            {(tab) => (
              <button
                type="button"
                role="tab"
                id={`${id}-${tab}-tab`}
                aria-controls={`${id}-${tab}`}
                aria-selected={tab === current()}
                tabindex={tab === current() ? 0 : -1}
                translate={tab === "life" ? "no" : undefined}
                onClick={() => reveal(tab)}
              >
                {tab === "life" ? names.shownName(props.selection.nara ?? "") : texts.tabs[tab]}
              </button>
            )}
          </For>
        </div>
      </Show>
      {/* Hidden tabs stay mounted, so that they keep what they have collected from the trace. */}
      <For each={tabs()}>
        {(tab) => (
          <div
            id={`${id}-${tab}`}
            data-panel={tab}
            {...(isWide()
              ? {}
              : {
                  role: "tabpanel",
                  "aria-labelledby": `${id}-${tab}-tab`,
                  hidden: tab !== current(),
                })}
          >
            <Boundary>{panels[tab]()}</Boundary>
          </div>
        )}
      </For>
    </div>
  );
};
