/**
 * A development page that renders the app with sample data, for example
 * `gallery.html?scene=home&count=12&mine=5`. It is not part of a build.
 *
 * - `scene`: home, birth, offline, alone, busy, starting, no-nara, unreadable, elsewhere or
 *   other-device.
 * - `count`: the number of neighbours.
 * - `mine`: the seed for the appearance of the user's nara.
 */

import { render } from "solid-js/web";
import type { HostState } from "../../worker/protocol.ts";
import { App } from "../app/app.tsx";
import { preferredLanguage } from "../browser/page-language.ts";
import { translateDocument } from "../context/page-context.ts";
import { createFakeHost, greeting, newbornState, offlinePlaza, runningState } from "./fake-host.ts";
import { sampleEvent } from "./sample-event.ts";
import { sampleNeighbour } from "./sample-view.ts";

const query = new URLSearchParams(location.search);
const scene = query.get("scene") ?? "home";
const count = Number(query.get("count") ?? 12);
const mine = Number(query.get("mine") ?? 5);
const now = Date.now();

const initialState = (): HostState => {
  switch (scene) {
    case "birth":
    case "alone":
      return newbornState(now, mine);
    case "starting":
      return { status: "starting" };
    case "unreadable":
      return {
        status: "soul-unreadable",
        stored: "not!a!soul",
        error: { code: "soul-character", character: "!" },
      };
    case "no-nara":
      return { status: "no-nara", reason: "requested" };
    case "elsewhere":
      return { status: "elsewhere", name: "noisy-bear-189" };
    case "other-device":
      return { status: "on-other-device", name: "noisy-bear-189", isSyncOff: false };
    default:
      return runningState(count, now, mine);
  }
};

if (scene !== "birth")
  for (const flag of ["birth-shown", "name-asked"]) localStorage.setItem(`nara-tab:${flag}`, "yes");
const page = await (await fetch("/index.html")).text();
const landscape = new DOMParser().parseFromString(page, "text/html").querySelector(".landscape");
if (landscape !== null) document.querySelector("#landscape")?.replaceWith(landscape);

const host = createFakeHost(initialState());
const root = document.querySelector("#page");
const catalogue = await translateDocument(window, preferredLanguage(window));
if (root !== null) render(() => <App host={host} catalogue={catalogue} />, root);

if (scene === "offline") host.sendDelta({ plaza: offlinePlaza(now), clockSkewMs: 130_000 });
if (scene === "birth") {
  for (let at = 0; at < 5; at++)
    setTimeout(() => host.sendDelta(greeting(at, Date.now())), 6500 + at * 900);
}

/**
 * A rendering stress test: sends 20 deltas per second, and replaces the nara after five seconds.
 */
if (scene === "busy") {
  let sentCount = 0;
  let { activities } = runningState(count, now, mine).view;
  setInterval(() => {
    sentCount += 1;
    const at = (sentCount * 7) % count;
    const neighbour = {
      ...sampleNeighbour(at, Date.now()),
      buzz: sentCount % 100,
      lastSeenAtMs: Date.now(),
    };
    activities = [
      ...activities.slice(-99),
      sampleEvent(1000 + sentCount, neighbour.name, Date.now()),
    ];
    host.sendDelta({ neighbours: new Map([[neighbour.name, neighbour]]), activities });
  }, 50);
  setTimeout(() => host.setState(runningState(count, Date.now(), mine + 1)), 5000);
}
