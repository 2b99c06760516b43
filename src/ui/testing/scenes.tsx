/**
 * Plays every scene of the first screen on demand, with a made-up nara: `/scenes` in `npm run dev`.
 * `?mine=7` chooses another nara.
 */
import { render } from "solid-js/web";
import { withDelta } from "../../worker/protocol.ts";
import { App } from "../app.tsx";
import { type SceneName, sceneNameOf, scenes } from "../scene/scenes.ts";
import { preferredLanguage, translateDocument } from "../texts/page-language.ts";
import { createFakeHost, runningState } from "./fake-host.ts";
import { sampleNews } from "./sample-news.ts";

const asked = new URLSearchParams(location.search);
localStorage.setItem("nara-tab:birth-shown", "yes");
localStorage.setItem("nara-tab:introduced", "yes");
const page = await (await fetch("/index.html")).text();
const landscape = new DOMParser().parseFromString(page, "text/html").querySelector(".landscape");
if (landscape !== null) document.querySelector("#landscape")?.replaceWith(landscape);

let state = runningState(8, Date.now(), Number(asked.get("mine") ?? 5));
const host = createFakeHost(state);
const root = document.querySelector("#page");
const translation = await translateDocument(window, preferredLanguage(window));
if (root !== null) render(() => <App host={host} translation={translation} />, root);

let isMine = true;

const playNow = (name: SceneName): void => {
  if (state.status !== "running") return;
  const delta = sampleNews(name, state.view, Date.now(), isMine);
  state = { ...state, view: withDelta(state.view, delta) };
  host.sendDelta(delta);
};

const names = Object.keys(scenes).flatMap((name) => sceneNameOf(name) ?? []);
const choice = document.querySelector("#choice");
if (choice !== null) {
  render(
    () => (
      <>
        <label>
          <input
            type="checkbox"
            checked={isMine}
            onChange={({ currentTarget }) => (isMine = currentTarget.checked)}
          />{" "}
          with my nara
        </label>
        {names.map((name) => (
          <button type="button" onClick={() => playNow(name)}>
            {name}
          </button>
        ))}
      </>
    ),
    choice,
  );
}
