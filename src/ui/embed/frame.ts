/**
 * Shows one nara inside a frame on any website. It has no worker, no storage and no origin. It follows
 * the news of the server, and tells the host page only its height (docs/explanation/embedding.md).
 */
import type { Catalogue } from "../../locales/catalogue.ts";
import { common as commonTexts } from "../../locales/en/common.ts";
import { common } from "../../locales/es/common.ts";
import { buzzLevel } from "../../locales/formats.ts";
import type { Language } from "../../locales/languages.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import type { EmbeddedNara, LastAction } from "../../nara/view/view.ts";
import { addressOf, decodeSubject } from "../../shared/addresses.ts";
import { temperOf } from "../../shared/creature/face.ts";
import { applyAura } from "../app/apply-aura.ts";
import creatureStyles from "../components/creature/creature.css?inline";
import { createCreatures } from "../components/creature/creatures.ts";
import { outdatedAfterMs } from "../features/scene/scene-queue.ts";
import { createStage } from "../features/scene/stage.ts";
import thingStyles from "../features/scene/things.css?inline";
import { wordsOf } from "./action-words.ts";
import { followNews } from "./follow-news.ts";
import { embedTextsIn, languageOfFrame } from "./frame-language.ts";
import { followHostPage, tellHostPage } from "./host-page.ts";
import { observeLeastHeight } from "./least-height.ts";
import { ownPartLastsMs, playOwnPart } from "./own-part.ts";

const commonTextsIn: Readonly<Record<Language, Catalogue["common"]>> = {
  en: commonTexts,
  es: common,
};

const language = languageOfFrame(window);
const texts = embedTextsIn[language];
const moods = commonTextsIn[language].buzz;
const name = decodeSubject(location.pathname.split("/").at(-1) ?? "");
const link = find<HTMLAnchorElement>("a");
const body = find<HTMLElement>(".creature");
const creatures = createCreatures(window);
const creature = creatures.add(body);
document.documentElement.lang = language;
document.title = name;
link.href = addressOf("nara", name);
const styles = new CSSStyleSheet();
styles.replaceSync(creatureStyles + thingStyles);
document.adoptedStyleSheets = [styles];

function find<Found extends Element>(selector: string): Found {
  return document.querySelector(selector) as Found;
}

function createPlayer() {
  /** What the server said last. */
  let latest: EmbeddedNara | null = null;
  let shownActionAtMs: number | undefined;
  let isPlaying = false;
  let toldNews = "";
  let leastHeight = 0;
  observeLeastHeight(link, link.children, (height) => {
    leastHeight = height;
    // Until the first news, the host page must go on showing its picture.
    if (toldNews !== "") tellHostPage(toldNews, leastHeight);
  });

  /** News waits for the end of a scene. Only the latest one is played then. */
  function showLatest(): void {
    if (isPlaying) return;
    if (latest === null) {
      find("#mood").textContent = texts.notMet(name);
      return;
    }
    const { aura, buzz, isOnline, lastAction } = latest;
    const isNew =
      lastAction !== null &&
      lastAction.atMs !== shownActionAtMs &&
      Date.now() - lastAction.atMs < outdatedAfterMs;
    shownActionAtMs = lastAction?.atMs;
    // A nara that leaves falls asleep after its scene.
    const isAsleep = !isOnline && !isNew;
    const words =
      lastAction === null || isAsleep ? "" : wordsOf(lastAction, language, texts.unnamedTarget);
    applyAura(document.documentElement.style, aura);
    creature.show(latest, isAsleep ? "asleep" : "awake");
    find("#words").textContent = words && `“${words}”`;
    find("#name").textContent = name;
    const mood = isOnline ? moods[buzzLevel(buzz)] : texts.asleep;
    find("#mood").textContent = mood;
    toldNews = words || mood;
    tellHostPage(toldNews, leastHeight);
    if (isNew) play(lastAction.action);
  }

  function play(action: LastAction["action"]): void {
    if (isPlaying || latest === null) return;
    isPlaying = true;
    const stage = createStage({
      area: link,
      things: find(".things"),
      isReducedMotion: matchMedia("(prefers-reduced-motion: reduce)").matches,
      creatures,
      body: () => body,
    });
    playOwnPart(stage, body, action, temperOf(latest.personality));
    setTimeout(() => {
      stage.end();
      isPlaying = false;
      showLatest();
    }, ownPartLastsMs);
  }

  return {
    show(nara: EmbeddedNara | null): void {
      // After a restart, the server may not know the nara. So keep the last looks, and show the nara asleep.
      latest = nara ?? (latest && { ...latest, isOnline: false });
      showLatest();
    },
    wave(): void {
      find("#words").textContent = "👋";
      creature.pat();
      play("wave");
    },
  };
}

const player = createPlayer();
followHostPage(player.wave);

/** Defined while somebody sees the frame. */
let stopFollowing: Cancel | undefined;
let isInView = false;
function followWhileSeen(): void {
  const isSeen = isInView && document.visibilityState === "visible";
  if (isSeen === (stopFollowing !== undefined)) return;
  stopFollowing?.();
  stopFollowing = isSeen ? followNews(location.pathname, player.show) : undefined;
}
document.addEventListener("visibilitychange", followWhileSeen);
new IntersectionObserver((entries) => {
  isInView = entries.at(-1)?.isIntersecting ?? false;
  followWhileSeen();
}).observe(link);
