/** The lab's page: its header, its notices, and the places of its panels. */

import {
  type Component,
  createEffect,
  createMemo,
  createSignal,
  For,
  on,
  onMount,
  Show,
} from "solid-js";
import type { LabFrame } from "../../lab/contract/player-api.ts";
import { cast, castNamed } from "../../lab/contract/script.ts";
import { type Catalogue, languages } from "../../locales/catalogue.ts";
import { describeFailure } from "../../locales/event-wording.ts";
import type { Language } from "../../locales/languages.ts";

import { licenceFile } from "../../shared/licence-file.ts";
import { createMediaQuery, listen } from "../base/scoped.ts";
import { Boundary } from "../components/boundary.tsx";
import { type DisplayContext, DisplayContextProvider } from "../context/display-context.ts";
import { createCreatures } from "../naras/creatures.ts";
import { namesOf } from "../naras/names.ts";
import { appUrl } from "./app-url.ts";
import { LabContextProvider, type LabTexts, useLab } from "./base/lab-context.ts";
import { leadingGuide } from "./base/topic.ts";
import { NaraControls } from "./controls/nara-controls.tsx";
import { NetworkControls } from "./controls/network-controls.tsx";
import { TimeBar } from "./controls/time-bar.tsx";
import { ExperimentsPanel } from "./experiments-panel.tsx";
import { LabMap } from "./map/lab-map.tsx";
import { NaraDetails, TopicDetails } from "./panels/details.tsx";
import { Inspector } from "./panels/inspector.tsx";
import { createLabSession } from "./session.ts";

export const LabPage = (props: { readonly catalogue: Catalogue; readonly texts: LabTexts }) => {
  const { language, common, broken } = props.catalogue;
  const texts = props.texts.page;
  const session = createLabSession(props.texts);
  const otherLanguages = (Object.keys(languages) as Language[]).filter((code) => code !== language);
  return (
    <div class="lab" on:click={{ capture: true, handleEvent: ignoreSecondClick }}>
      <header>
        <h1>{texts.title}</h1>
        <p class="soft">{texts.tagline}</p>
        <For each={otherLanguages}>
          {(code) => (
            <button type="button" class="link" lang={code} onClick={[session.switchLanguage, code]}>
              {languages[code].name}
            </button>
          )}
        </For>
        <button type="button" onClick={session.copyLink}>
          {texts.copyLink}
        </button>
        <Show when={appUrl}>
          <a class="button" href={appUrl} target="_blank" rel="noopener">
            {texts.getNara}
          </a>
        </Show>
      </header>
      <div class="lab-notice" role="alert">
        <Show when={session.notice()} keyed>
          {({ type, detail, failure }) => (
            <div class="notice">
              <p id="notice">
                {texts.notices[type]}{" "}
                {failure &&
                  `${names.shownName(failure.nara)}: ${describeFailure(props.catalogue.errors, failure.error, names.shownName)}`}
              </p>
              {type === "workerFailed" ? (
                <button type="button" onClick={() => location.reload()}>
                  {broken.reload}
                </button>
              ) : (
                <button type="button" onClick={session.dismissNotice}>
                  {common.close}
                </button>
              )}
              {detail && <input readOnly aria-labelledby="notice" value={detail} ref={select} />}
            </div>
          )}
        </Show>
      </div>
      <Show when={session.lab()} keyed fallback={<main>{!session.notice() && texts.loading}</main>}>
        {(lab) => (
          <LabContextProvider.Provider value={lab}>
            <DisplayContextProvider.Provider value={createDisplay(props.catalogue, lab.frame)}>
              <Panels />
            </DisplayContextProvider.Provider>
          </LabContextProvider.Provider>
        )}
      </Show>
      <footer>
        <a href={licenceFile} target="_blank" rel="noopener">
          {texts.licences}
        </a>
      </footer>
    </div>
  );
};

const Panels = () => {
  const { frame, player } = useLab();
  const isInspecting = createMemo(() => frame.inspected !== undefined);
  const [selectedName, setSelectedName] = createSignal<string>();
  const selected = createMemo(() => frame.naras.find(({ name }) => name === selectedName()));
  // On a narrow map, the actions would cover another nara and seem to be its own.
  const isWide = createMediaQuery("(width >= 60rem)");
  const selectedButton = () => document.querySelector<HTMLElement>(".lab-map [aria-pressed=true]");
  const selectNara = (name: string | undefined): void => {
    if (name === undefined) selectedButton()?.focus();
    setSelectedName(name);
    // On a phone, the sheet must not cover the nara.
    selectedButton()?.closest(".sky-field")?.scrollIntoView({ block: "nearest" });
    void player.focus({ subject: castNamed(name) });
  };
  // A new run or a new step of an experiment has its own subject.
  const stage = createMemo(
    () =>
      `${frame.script.seed} ${frame.script.scenario} ${frame.guide?.step} ${frame.guide?.phase === "running"}`,
  );
  createEffect(on(stage, () => setSelectedName(undefined)));
  listen(window, "keydown", ({ key }: KeyboardEvent) => {
    if (key === "Escape" && !isInspecting() && !document.querySelector(":popover-open"))
      selectNara(undefined);
  });
  return (
    // The inspector only hides the other panels, so that they keep their state.
    <main class="lab-panels" classList={{ "is-inspecting": isInspecting() }}>
      {area("guide", ExperimentsPanel)}
      {area("map", () => (
        <LabMap selected={selected()} showsControls={isWide()} onSelect={selectNara} />
      ))}
      <Show when={isInspecting()}>{area("inspector", Inspector)}</Show>
      <div data-area="bar">
        <TimeBar />
        <Show when={!leadingGuide(frame)}>
          <NetworkControls />
        </Show>
      </div>
      {area("details", () => (
        <Show when={selected()} fallback={<TopicDetails />}>
          {(nara) => (
            <NaraDetails nara={nara()} onClose={() => selectNara(undefined)}>
              <Show when={!isWide() && nara()} keyed>
                {(shown) => <NaraControls nara={shown} />}
              </Show>
            </NaraDetails>
          )}
        </Show>
      ))}
    </main>
  );
};

/**
 * Makes a double click act once. After the first click, the button may mean the opposite, or another
 * may be in its place. Buttons that are meant to be pressed in a row have `data-repeats`.
 */
function ignoreSecondClick(event: MouseEvent): void {
  const button = (event.target as Element).closest("button:not([data-repeats], .dashboard *)");
  if (event.detail !== 2 || button === null) return;
  event.preventDefault();
  event.stopPropagation();
}

const area = (name: string, Content: Component) => (
  <div data-area={name}>
    <Boundary>
      <Content />
    </Boundary>
  </div>
);

const select = (input: HTMLInputElement): void =>
  onMount(() => {
    input.focus();
    input.select();
  });

const capitalise = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);

const names = namesOf(cast.map((name) => ({ name, nickname: capitalise(name), kind: "program" })));

const createDisplay = (catalogue: Catalogue, frame: LabFrame): DisplayContext => ({
  catalogue,
  names,
  creatures: createCreatures(window),
  appearanceOf: (name) => frame.naras.find((nara) => nara.name === name)?.appearance,
  now: () => frame.epochMs + frame.nowMs,
  reducedMotion: matchMedia("(prefers-reduced-motion: reduce)").matches,
});
