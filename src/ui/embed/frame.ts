/**
 * Shows one nara inside a frame on any website. It has no worker, no storage and no origin. It follows
 * the news of the server, reports a pat to it, and tells the host page only its height and these news
 * (docs/explanation/embedding.md).
 */

import { common as commonEn } from "../../locales/en/common.ts";
import { frame as frameEn } from "../../locales/en/embed.ts";
import { common as commonEs } from "../../locales/es/common.ts";
import { frame as frameEs } from "../../locales/es/embed.ts";
import { buzzLevel } from "../../locales/formats.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import type { EmbeddedNara, LastAction } from "../../nara/view/view.ts";
import { addressOf, decodeSubject } from "../../shared/addresses.ts";
import { unknownLooks } from "../../shared/creature/drawing.ts";
import { temperOf } from "../../shared/creature/face.ts";
import { scenerySvg } from "../../shared/creature/scenery.ts";
import { shortName } from "../../shared/short-name.ts";
import { defaultAura } from "../../shared/tokens.ts";
import { applyAura } from "../base/apply-aura.ts";
import { createCreatures } from "../base/creatures.ts";
import { followNews } from "../base/embedding.ts";
import creatureStyles from "../components/creature.css?inline";
import { outdatedAfterMs } from "../features/scene/scene-queue.ts";
import { createStage, writeWords } from "../features/scene/stage.ts";
import thingStyles from "../features/scene/things.css?inline";
import { ownPartLastsMs, playOwnPart, wordsOf } from "./frame-actions.ts";
import { followHostPage, languageOfFrame, observeLeastHeight, tellHostPage } from "./host-page.ts";

/** How long it answers a touch. */
const answerMs = 2800;
const stillHeart = { visibility: ["visible", "visible"] };
const risingHeart = {
  ...stillHeart,
  translate: ["0 60%", "20% -60%"],
  scale: [0.4, 1.1, 1, 1, 1, 1, 1],
  opacity: [1, 1, 1, 0],
};

const find = <Found extends HTMLElement>(selector: string) =>
  document.querySelector(selector) as Found;
const language = languageOfFrame(window);
const texts = { en: frameEn, es: frameEs }[language];
const moods = { en: commonEn, es: commonEs }[language].buzz;
const name = decodeSubject(location.pathname.split("/").at(-1) ?? "");
const isReducedMotion = matchMedia("(prefers-reduced-motion: reduce)").matches;
const [main, button, body, bubble] = [
  find("main"),
  find("button"),
  find(".creature"),
  find("#words"),
];
const creatures = createCreatures(window);
const creature = creatures.add(body);
document.documentElement.lang = language;
document.title = shortName(name);
button.ariaLabel = texts.touch(shortName(name));
find<HTMLAnchorElement>("a").href = addressOf("nara", name);
find("h1").textContent = shortName(name);
const styles = new CSSStyleSheet();
styles.replaceSync(creatureStyles + thingStyles);
document.adoptedStyleSheets = [styles];

function createPlayer() {
  /** What the server said last. Null while it does not know the looks of the nara. */
  let latest: EmbeddedNara | null = null;
  /** When the server said it, by its own clock. */
  let toldAtMs = 0;
  let isConnected = true;
  let shownActionAtMs: number | undefined;
  let isPlaying = false;
  let words = "";
  /** Defined while the bubble shows an answer to the reader, and not `words`. */
  let answerTimer: number | undefined;
  let touches = 0;
  let isPatReported = false;
  let toldNews = "";
  let leastHeight = 0;
  observeLeastHeight(main, main.children, (height) => {
    leastHeight = height;
    // Until the first news, the host page must go on showing its picture.
    if (toldNews !== "") tellHostPage(toldNews, leastHeight);
  });

  /** News waits for the end of a scene. Only the latest one is played then. */
  function showLatest(): void {
    if (isPlaying) return;
    const { aura = defaultAura, buzz = 0, isOnline, lastAction: last = null } = latest ?? {};
    const isNew =
      last !== null && last.atMs !== shownActionAtMs && toldAtMs - last.atMs < outdatedAfterMs;
    shownActionAtMs = last?.atMs;
    // A nara that leaves falls asleep after its scene.
    const isAsleep = isOnline === false && !isNew;
    words = last === null || isAsleep ? "" : wordsOf(last, language, texts.unnamedTarget);
    const mood = latest === null ? texts.notMet : isOnline ? moods[buzzLevel(buzz)] : texts.asleep;
    applyAura(document.documentElement.style, aura);
    main.className = isAsleep ? "asleep" : "";
    main.hidden = false;
    creature.show(latest ?? unknownLooks, isAsleep ? "asleep" : "awake");
    if (answerTimer === undefined) writeWords(bubble, words);
    find("#scenery").innerHTML = scenerySvg(aura, "auto");
    find("#mood").textContent = isConnected ? mood : texts.noConnection;
    find("#visit").textContent = latest === null ? "" : texts.visit;
    toldNews = words || mood;
    tellHostPage(toldNews, leastHeight);
    if (isNew) play(last.action);
  }

  function play(action: LastAction["action"]): void {
    if (isPlaying || latest === null) return;
    isPlaying = true;
    const [area, things] = [find("#stage"), find(".things")];
    const stage = createStage({ area, things, isReducedMotion, creatures, body: () => body });
    playOwnPart(stage, body, action, temperOf(latest.personality));
    setTimeout(() => {
      stage.end();
      isPlaying = false;
      showLatest();
    }, ownPartLastsMs);
  }

  function answer(text: string): void {
    bubble.textContent = text;
    creature.pat();
    if (main.className === "asleep") creature.feel("stirring", answerMs);
    clearTimeout(answerTimer);
    answerTimer = window.setTimeout(() => {
      answerTimer = undefined;
      writeWords(bubble, words);
    }, answerMs);
  }

  function touch(): void {
    const lines =
      latest === null
        ? texts.egg
        : texts[main.className === "asleep" ? "stirring" : "patted"][temperOf(latest.personality)];
    answer(lines[touches++ % lines.length] ?? "");
  }

  /** The server counts a reader once, so one report that arrives is enough. */
  async function reportPat(): Promise<void> {
    if (isPatReported) return;
    isPatReported = true;
    const request = fetch(`${location.pathname}/pat`, { method: "POST", keepalive: true });
    isPatReported = (await request.catch(() => undefined))?.ok === true;
  }

  return {
    pat(): void {
      touch();
      if (latest === null) return;
      find("#heart").animate(isReducedMotion ? stillHeart : risingHeart, answerMs);
      void reportPat();
    },
    /** A nara that is awake only watches the pointer. */
    pointAt(): void {
      if (!latest?.isOnline && answerTimer === undefined) touch();
    },
    showLost(): void {
      isConnected = false;
      if (toldNews !== "") showLatest();
    },
    show(nara: EmbeddedNara | null, nowMs: number): void {
      toldAtMs = nowMs;
      isConnected = true;
      // After a restart, the server may not know the looks. So keep the last ones, and show the nara asleep.
      latest = nara?.aura.primary ? nara : latest && { ...latest, isOnline: false };
      showLatest();
    },
    wave(): void {
      answer("👋");
      if (latest?.isOnline) play("wave");
    },
  };
}

const player = createPlayer();
followHostPage(player.wave);
button.addEventListener("pointerenter", ({ pointerType }) => {
  if (pointerType !== "touch") player.pointAt();
});
button.addEventListener("click", () => {
  // From now on, screen readers read the bubble. Before, it would interrupt those who read the website.
  bubble.role = "status";
  player.pat();
});

/** Defined while somebody sees the frame. */
let stopFollowing: Cancel | undefined;
let isInView = false;
function followWhileSeen(): void {
  const isSeen = isInView && document.visibilityState === "visible";
  if (isSeen === (stopFollowing !== undefined)) return;
  stopFollowing?.();
  stopFollowing = isSeen ? followNews(location.pathname, player.show, player.showLost) : undefined;
}
document.addEventListener("visibilitychange", followWhileSeen);
new IntersectionObserver((entries) => {
  isInView = entries.at(-1)?.isIntersecting ?? false;
  followWhileSeen();
}).observe(document.documentElement);
