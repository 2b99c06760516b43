/**
 * The entry point of the iframe that shows a single nara on another website
 * (docs/explanation/embedding.md).
 *
 * The iframe is sandboxed with an opaque origin, so it has no worker and no storage. It follows the
 * nara's state through server-sent events, and reports a pat (a visitor's click on the nara) to the
 * server. It sends the embedding page only its height and its status text.
 */

import type { EmbeddedNara, LastAction } from "../../app/view/view.ts";
import { common as commonEn } from "../../locales/en/common.ts";
import { frame as frameEn } from "../../locales/en/embed.ts";
import { common as commonEs } from "../../locales/es/common.ts";
import { frame as frameEs } from "../../locales/es/embed.ts";
import { buzzLevel } from "../../locales/formats.ts";
import type { ShownText } from "../../locales/phrase.ts";
import { decodeSubject } from "../../shared/addresses.ts";
import { unknownAppearance } from "../../shared/creature/drawing.ts";
import { temperOf } from "../../shared/creature/face.ts";
import { scenerySvg } from "../../shared/creature/scenery.ts";
import { publicName, type ShownName } from "../../shared/display-name.ts";
import { embedPathOf } from "../../shared/embed-paths.ts";
import { defaultAura } from "../../shared/tokens.ts";
import creatureStyles from "../components/creature.css?inline";
import { outdatedAfterMs } from "../features/scene/scene-queue.ts";
import { createStage, writeWords } from "../features/scene/stage.ts";
import thingStyles from "../features/scene/things.css?inline";
import { applyAura } from "../naras/apply-aura.ts";
import { createCreatures } from "../naras/creatures.ts";
import { actionDurationMs, playAction, wordsOf } from "./frame-actions.ts";
import { followHostPage, languageOfFrame, observeMinHeight, postToHostPage } from "./host-page.ts";
import { followWhileInView, sendPat } from "./shown-nara.ts";

/** How long the reaction to a pat is shown. */
const reactionMs = 2800;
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
const subject = { name, key: new URLSearchParams(location.search).get("key") ?? undefined };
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
find<HTMLAnchorElement>("a").href = embedPathOf("profile", subject);
showName(publicName({ name }));
const styles = new CSSStyleSheet();
styles.replaceSync(creatureStyles + thingStyles);
document.adoptedStyleSheets = [styles];

function showName(shown: ShownName): void {
  document.title = shown;
  button.ariaLabel = texts.touch(shown);
  find("h1").textContent = shown;
}

function createPlayer() {
  /**
   * The latest state from the server. Null while the server does not know the nara's appearance.
   */
  let latest: EmbeddedNara | null = null;
  /** The server's time when it sent `latest`. */
  let receivedAtMs = 0;
  let isConnected = true;
  let shownActionAtMs: number | undefined;
  let isPlaying = false;
  let words: ShownText = "";
  /** Defined while the speech bubble shows a reaction to the visitor instead of `words`. */
  let reactionTimer: number | undefined;
  let touches = 0;
  let isPatReported = false;
  /** The status text that was last posted to the embedding page. */
  let postedNews: string | undefined;
  let minHeight = 0;
  observeMinHeight(main, main.children, (height) => {
    minHeight = height;
    // The first message makes the embedding page replace its fallback image with this iframe, so
    // post nothing before there is content.
    if (postedNews !== undefined) postToHostPage(postedNews, minHeight);
  });

  /**
   * Renders the latest state. Updates that arrive during an animation are coalesced, and rendered
   * when the animation ends.
   */
  function showLatest(): void {
    if (isPlaying) return;
    const { aura = defaultAura, buzz = 0, isOnline, lastAction: last = null } = latest ?? {};
    const isNew =
      last !== null && last.atMs !== shownActionAtMs && receivedAtMs - last.atMs < outdatedAfterMs;
    shownActionAtMs = last?.atMs;
    // A nara that has just gone offline is shown asleep only after its goodbye animation.
    const isAsleep = isOnline === false && !isNew;
    words = last === null || isAsleep ? "" : wordsOf(last, language, texts.unnamedTarget);
    const mood = latest === null ? texts.notMet : isOnline ? moods[buzzLevel(buzz)] : texts.asleep;
    applyAura(document.documentElement.style, aura);
    main.className = isAsleep ? "asleep" : "";
    main.hidden = false;
    showName(publicName(latest ?? { name }));
    creature.show(latest ?? unknownAppearance, isAsleep ? "asleep" : "awake");
    if (reactionTimer === undefined) writeWords(bubble, words);
    find("#scenery").innerHTML = scenerySvg(aura, "auto");
    find("#mood").textContent = isConnected ? mood : texts.noConnection;
    find("#visit").textContent = latest === null ? "" : texts.visit;
    postedNews = String(words) || mood;
    postToHostPage(postedNews, minHeight);
    if (isNew) play(last.action);
  }

  function play(action: LastAction["action"]): void {
    if (isPlaying || latest === null) return;
    isPlaying = true;
    const [area, things] = [find("#stage"), find(".things")];
    const stage = createStage({
      area,
      things,
      isReducedMotion,
      creatures,
      body: () => body,
    });
    playAction(stage, body, action, temperOf(latest.personality));
    setTimeout(() => {
      stage.end();
      isPlaying = false;
      showLatest();
    }, actionDurationMs);
  }

  function react(text: string): void {
    bubble.textContent = text;
    creature.pat();
    if (main.className === "asleep") creature.feel("stirring", reactionMs);
    clearTimeout(reactionTimer);
    reactionTimer = window.setTimeout(() => {
      reactionTimer = undefined;
      writeWords(bubble, words);
    }, reactionMs);
  }

  function touch(): void {
    const lines =
      latest === null
        ? texts.egg
        : texts[main.className === "asleep" ? "stirring" : "patted"][temperOf(latest.personality)];
    react(lines[touches++ % lines.length] ?? "");
  }

  /**
   * Reports a pat to the server. The server counts each visitor once, so no more requests are sent
   * after one has succeeded.
   */
  async function reportPat(): Promise<void> {
    if (isPatReported) return;
    isPatReported = true;
    isPatReported = await sendPat(subject);
  }

  return {
    pat(): void {
      touch();
      if (latest === null) return;
      find("#heart").animate(isReducedMotion ? stillHeart : risingHeart, reactionMs);
      void reportPat();
    },
    /**
     * Handles `pointerenter` on the nara. Only an offline nara reacts, because an online nara
     * already follows the pointer with its eyes.
     */
    pointAt(): void {
      if (!latest?.isOnline && reactionTimer === undefined) touch();
    },
    showLost(): void {
      isConnected = false;
      if (postedNews !== undefined) showLatest();
    },
    show(nara: EmbeddedNara | null, nowMs: number): void {
      receivedAtMs = nowMs;
      isConnected = true;
      latest = nara;
      showLatest();
    },
    wave(): void {
      react("👋");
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
  // Make the speech bubble an ARIA live region only after the first click. Otherwise its
  // announcements would interrupt screen reader users who are just reading the website.
  bubble.role = "status";
  player.pat();
});

followWhileInView(subject, player.show, player.showLost);
