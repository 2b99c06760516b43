/**
 * Arranges the panels of the Network page. A wide screen shows all of them. A narrow screen shows
 * them as tabs. The details of a nara or an opinion cover the log on a wide screen, and are a sheet
 * on a narrow one.
 */

import { createMemo, createUniqueId, For, mergeProps, type ParentProps, Show } from "solid-js";
import { createMediaQuery } from "../../base/scoped.ts";
import { Boundary } from "../../components/boundary.tsx";
import { Prose } from "../../components/nara-name.tsx";
import { useDisplay } from "../../context/display-context.ts";
import { useNetworkTexts } from "./base/network-texts.ts";
import { type NetworkSelection, tabs } from "./base/source.ts";
import { Details } from "./details.tsx";
import { LogPanel } from "./log/log-panel.tsx";
import { MapPanel, type MapPanelProps, trackLastMessages } from "./map/map-panel.tsx";
import { MemoryPanel, type MemoryPanelProps } from "./memory/memory-panel.tsx";
import { OpinionsPanel } from "./opinions/opinions-panel.tsx";
import { createRewind } from "./rewind/rewind.ts";
import { Strip } from "./rewind/strip.tsx";
import "./dashboard.css";

const noDetails = { nara: undefined, giver: undefined, subject: undefined };

/** Builds a panel when it is first shown. It then stays, with its state. */
const OnceShown = (props: ParentProps<{ readonly isShown: boolean }>) => {
  const wasShown = createMemo((before) => before || props.isShown, false);
  return (
    <Show when={wasShown()}>
      <Boundary>{props.children}</Boundary>
    </Show>
  );
};

export const Dashboard = (props: MapPanelProps & MemoryPanelProps) => {
  const id = createUniqueId();
  const texts = useNetworkTexts("page");
  const rewindTexts = useNetworkTexts("rewind");
  const { names } = useDisplay();
  const isWide = createMediaQuery("(width >= 68rem)");

  const current = () => props.selection.tab ?? "log";

  const filter = createMemo(() => props.selection.nara ?? props.selection.about);
  const rewind = createRewind(props);
  const panelProps = mergeProps(props, {
    source: rewind.source,
    get past() {
      return rewind.past();
    },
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
    document
      .getElementById(`${id}-${isWide() ? "log" : current()}`)
      ?.focus({ preventScroll: true });
  const showLog = (event?: string): void => {
    props.onSelect({ ...noDetails, tab: undefined, about: filter(), event });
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

  /** For the panels that cannot be rewound. A narrow screen shows them without the strip. */
  const PresentNotice = ({ tab }: { readonly tab: "map" | "memory" }) => (
    <p class="network-filter">
      <span>{rewindTexts.presentPanels[tab]}</span>
      <Show when={!isWide()}>
        <button
          type="button"
          onClick={() => {
            focusPanel();
            rewind.moveTo(undefined, true);
          }}
        >
          {rewindTexts.live}
        </button>
      </Show>
    </p>
  );

  const Title = () => (
    <h1 id="page-title">
      {texts.title(<bdi translate="no">{names.shownName(props.source.view.me.name)}</bdi>)}
    </h1>
  );

  const lastMessageOf = trackLastMessages(rewind.source);
  const panels = {
    map: () => (
      <MapPanel
        {...panelProps}
        lastMessageOf={lastMessageOf}
        title={isWide() && <Title />}
        labLink={isWide() && props.labLink}
      />
    ),
    log: () => <LogPanel {...panelProps} />,
    opinions: () => <OpinionsPanel {...panelProps} />,
    memory: () => <MemoryPanel {...panelProps} />,
  };
  const moveWithArrows = ({ key }: KeyboardEvent): void => {
    if (key !== "ArrowLeft" && key !== "ArrowRight") return;
    const step = (key === "ArrowRight") === (document.dir !== "rtl") ? 1 : -1;
    const next = tabs.at((tabs.indexOf(current()) + step) % tabs.length) ?? "log";
    props.onSelect({ tab: next });
    document.getElementById(`${id}-${next}-tab`)?.focus();
  };

  return (
    <div class="dashboard" data-layout={isWide() ? "grid" : "tabs"}>
      <Show when={!isWide()}>
        <header>
          <Title />
          {props.labLink}
        </header>
        <div role="tablist" aria-label={texts.panels} onKeyDown={moveWithArrows}>
          <For each={tabs}>
            {(tab) => (
              <button
                type="button"
                role="tab"
                id={`${id}-${tab}-tab`}
                aria-controls={`${id}-${tab}`}
                aria-selected={tab === current()}
                tabindex={tab === current() ? 0 : -1}
                onClick={() => props.onSelect({ tab })}
              >
                {texts.tabs[tab]}
              </button>
            )}
          </For>
        </div>
      </Show>
      <For each={["map", "log", "opinions", "memory"] as const}>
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
              <Show when={tab === "log" || tab === "opinions"}>
                <Boundary>
                  <Strip rewind={rewind} />
                </Boundary>
              </Show>
              <FilterNotice />
            </Show>
            <Show when={rewind.past() && (tab === "map" || tab === "memory") && tab}>
              {(shown) => <PresentNotice tab={shown()} />}
            </Show>
            {/* The log collects drops and messages from the trace, even while it is hidden. */}
            <OnceShown isShown={tab === "log" || isWide() || tab === current()}>
              {panels[tab]()}
            </OnceShown>
          </div>
        )}
      </For>
      <Details
        source={rewind.source}
        selection={props.selection}
        past={rewind.past()}
        isPane={isWide()}
        onShowLog={showLog}
        onClose={() => props.onSelect(noDetails)}
      />
    </div>
  );
};
