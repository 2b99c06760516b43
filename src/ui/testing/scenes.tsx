/**
 * A development page (`/scenes` in `npm run dev`) that plays each animation ("scene") of the home
 * page on demand, with sample data. `?mine=7` selects another nara, and `?count=30` sets the number
 * of neighbours.
 */
import { render } from "solid-js/web";
import type { NaraView, NaraViewDelta } from "../../app/view/view-parts.ts";
import { withDelta } from "../../worker/protocol.ts";
import { App } from "../app/app.tsx";
import { preferredLanguage } from "../browser/page-language.ts";
import { translateDocument } from "../context/page-context.ts";
import { createFakeHost, runningState } from "./fake-host.ts";
import { sampleFarNews, sampleNames, sampleNews } from "./sample-news.ts";

const query = new URLSearchParams(location.search);
for (const flag of ["birth-shown", "name-asked"]) localStorage.setItem(`nara-tab:${flag}`, "yes");
localStorage.setItem("nara-tab:introduced", "yes");
const page = await (await fetch("/index.html")).text();
const landscape = new DOMParser().parseFromString(page, "text/html").querySelector(".landscape");
if (landscape !== null) document.querySelector("#landscape")?.replaceWith(landscape);

let state = runningState(
  Number(query.get("count") ?? 8),
  Date.now(),
  Number(query.get("mine") ?? 5),
);
const host = createFakeHost(state);
const root = document.querySelector("#page");
const catalogue = await translateDocument(window, preferredLanguage(window));
if (root !== null) render(() => <App host={host} catalogue={catalogue} />, root);

/**
 * Sends each delta in a separate task, so that the page renders it before the next delta arrives.
 */
const send = (changesOf: (view: NaraView) => readonly NaraViewDelta[]): void => {
  if (state.status !== "running") return;
  for (const delta of changesOf(state.view)) {
    state = { ...state, view: withDelta(state.view, delta) };
    setTimeout(() => host.sendDelta(delta));
  }
};

// Each button reloads the page, because a running page rate-limits its scenes and does not repeat
// them.
const isMine = !query.has("others");
const chosen = sampleNames.find((name) => name === query.get("play"));
setTimeout(() => {
  if (chosen !== undefined) send((view) => [sampleNews(chosen, view, Date.now(), isMine)]);
  if (query.get("play") === "far away") send((view) => sampleFarNews(view, Date.now()));
}, 1000);

const choice = document.querySelector("#choice");
if (choice !== null) {
  render(
    () => (
      <>
        {["mine", "count"].map(
          (name) =>
            query.has(name) && <input type="hidden" name={name} value={query.get(name) ?? ""} />,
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
