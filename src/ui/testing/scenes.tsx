/**
 * Plays every scene of the first screen on demand, with a made-up nara: `/scenes` in `npm run dev`.
 * `?mine=7` chooses another nara, and `?count=30` the number of neighbours.
 */
import { render } from "solid-js/web";
import type { NaraView, NaraViewDelta } from "../../nara/view/view-parts.ts";
import { withDelta } from "../../worker/protocol.ts";
import { App } from "../app/app.tsx";
import { preferredLanguage, translateDocument } from "../base/page-context.ts";
import { createFakeHost, runningState } from "./fake-host.ts";
import { sampleFarNews, sampleNames, sampleNews } from "./sample-news.ts";

const asked = new URLSearchParams(location.search);
for (const flag of ["birth-shown", "name-asked"]) localStorage.setItem(`nara-tab:${flag}`, "yes");
localStorage.setItem("nara-tab:introduced", "yes");
const page = await (await fetch("/index.html")).text();
const landscape = new DOMParser().parseFromString(page, "text/html").querySelector(".landscape");
if (landscape !== null) document.querySelector("#landscape")?.replaceWith(landscape);

let state = runningState(
  Number(asked.get("count") ?? 8),
  Date.now(),
  Number(asked.get("mine") ?? 5),
);
const host = createFakeHost(state);
const root = document.querySelector("#page");
const catalogue = await translateDocument(window, preferredLanguage(window));
if (root !== null) render(() => <App host={host} catalogue={catalogue} />, root);

/** Each change has a task of its own, so that the page shows it before the next one. */
const send = (changesOf: (view: NaraView) => readonly NaraViewDelta[]): void => {
  if (state.status !== "running") return;
  for (const delta of changesOf(state.view)) {
    state = { ...state, view: withDelta(state.view, delta) };
    setTimeout(() => host.sendDelta(delta));
  }
};

// Each choice loads the page anew, because an open page paces its scenes and repeats none.
const isMine = !asked.has("others");
const chosen = sampleNames.find((name) => name === asked.get("play"));
setTimeout(() => {
  if (chosen !== undefined) send((view) => [sampleNews(chosen, view, Date.now(), isMine)]);
  if (asked.get("play") === "far away") send((view) => sampleFarNews(view, Date.now()));
}, 1000);

const choice = document.querySelector("#choice");
if (choice !== null) {
  render(
    () => (
      <>
        {["mine", "count"].map(
          (name) =>
            asked.has(name) && <input type="hidden" name={name} value={asked.get(name) ?? ""} />,
        )}
        <label>
          <input type="checkbox" name="others" checked={!isMine} /> without my nara
        </label>
        {[...sampleNames, "far away"].map((name) => (
          <button type="submit" name="play" value={name}>
            {name}
          </button>
        ))}
      </>
    ),
    choice,
  );
}
