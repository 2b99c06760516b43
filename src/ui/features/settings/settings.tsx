/**
 * The settings dialog, with one tab for each group of settings. On a phone it shows only the chosen
 * group, because the page "Me" lists them all.
 */

import { type Component, createMemo, For, Show } from "solid-js";
import { useViews } from "../../app/navigation.tsx";
import { useTexts } from "../../app/page-context.ts";
import { Dialog } from "../../components/dialog.tsx";
import { Notice } from "../../components/notice.tsx";
import { Flair } from "../under-the-hood/badges/flair.tsx";
import { Mesh } from "../under-the-hood/connection/mesh.tsx";
import { PlazaChoice } from "../under-the-hood/connection/plaza-choice.tsx";
import { PublicWebApi } from "../under-the-hood/connection/public-web-api.tsx";
import { RejectedMessages } from "../under-the-hood/connection/rejected-messages.tsx";
import { Memory } from "../under-the-hood/memory/memory.tsx";
import { Manners } from "./manners.tsx";
import { Name } from "./name.tsx";
import "./settings.css";
import { Devices } from "../me/moving/devices.tsx";
import { Soul } from "./soul.tsx";
import { Sound } from "./sound.tsx";

const BehaviourSettings = () => (
  <>
    <Manners />
    <hr />
    <Sound />
  </>
);

const ConnectionSettings = () => (
  <>
    <PlazaChoice />
    <hr />
    <Mesh />
    <PublicWebApi />
    <hr />
    <RejectedMessages />
  </>
);

const tabs = [
  { id: "soul", Content: Soul },
  { id: "name", Content: Name },
  { id: "devices", Content: Devices },
  { id: "flair", Content: Flair },
  { id: "manners", Content: BehaviourSettings },
  { id: "connection", Content: ConnectionSettings },
  { id: "memory", Content: Memory },
] as const satisfies readonly { readonly id: string; readonly Content: Component }[];

/** @param props.tab the first tab is shown if no tab has this id. */
export const Settings = (props: { readonly tab: string }) => {
  const views = useViews();
  const texts = useTexts("settings");
  let list!: HTMLDivElement;
  const shown = createMemo(() => tabs.find(({ id }) => id === props.tab) ?? tabs[0]);
  const select = (id: string): void => views.replace("settings", id);
  const onKey = (event: KeyboardEvent): void => {
    const at = tabs.indexOf(shown());
    const right = document.dir === "rtl" ? -1 : 1;
    const to = { ArrowRight: at + right, ArrowLeft: at - right, Home: 0, End: tabs.length - 1 }[
      event.key
    ];
    const next = to === undefined ? undefined : tabs[(to + tabs.length) % tabs.length];
    if (next === undefined) return;
    event.preventDefault();
    select(next.id);
    list.querySelector<HTMLElement>(`#tab-${next.id}`)?.focus();
  };
  return (
    <Dialog
      id="settings"
      class="settings"
      title={
        <>
          {texts.title}
          <span class="shown-part">: {texts.tabs[shown().id]}</span>
        </>
      }
    >
      <Show when={!window.isSecureContext}>
        <Notice icon="🔓">{texts.cannotInstall}</Notice>
      </Show>
      <div class="tabs" role="tablist" aria-label={texts.title} onKeyDown={onKey} ref={list}>
        <For each={tabs}>
          {({ id }) => (
            <button
              type="button"
              role="tab"
              id={`tab-${id}`}
              aria-selected={shown().id === id}
              aria-controls={shown().id === id ? `panel-${id}` : undefined}
              tabindex={shown().id === id ? 0 : -1}
              onClick={() => select(id)}
            >
              {texts.tabs[id]}
            </button>
          )}
        </For>
      </div>
      <Show when={shown()} keyed>
        {({ id, Content }) => (
          <div
            class="settings-panel"
            role="tabpanel"
            id={`panel-${id}`}
            aria-labelledby={`tab-${id}`}
            tabindex="0"
          >
            <Content />
          </div>
        )}
      </Show>
    </Dialog>
  );
};
