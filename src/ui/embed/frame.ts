/**
 * The entry point of the iframe that shows a single nara on another website
 * (docs/explanation/embedding.md).
 *
 * The iframe is sandboxed with an opaque origin, so it has no worker and no storage. It follows the
 * nara's state through server-sent events, and reports a pat (a visitor's click on the nara) to the
 * server. It sends the embedding page only its height, its status text and its card.
 */

import type { EmbeddedNara, LastAction } from "../../app/view/view.ts";
import { frame as frameEn } from "../../locales/en/embed.ts";
import { buzz as moodsEn } from "../../locales/en/moods.ts";
import { frame as frameEs } from "../../locales/es/embed.ts";
import { buzz as moodsEs } from "../../locales/es/moods.ts";
import { buzzLevel, formatPoints } from "../../locales/formats.ts";
import type { ShownText } from "../../locales/phrase.ts";
import { decodeSubject } from "../../shared/addresses.ts";
import { unknownAppearance } from "../../shared/creature/drawing.ts";
import { temperOf } from "../../shared/creature/face.ts";
import { scenerySvg } from "../../shared/creature/scenery.ts";
import { publicName, type ShownName } from "../../shared/display-name.ts";
import { embedPathOf } from "../../shared/embed-paths.ts";
import { defaultAura } from "../../shared/tokens.ts";
import { siteOfFrame } from "../browser/embedder.ts";
import creatureStyles from "../components/creature.css?inline";
import { outdatedAfterMs } from "../features/scene/scene-queue.ts";
import { createStage, writeWords } from "../features/scene/stage.ts";
import thingStyles from "../features/scene/things.css?inline";
import { applyAura } from "../naras/apply-aura.ts";
import { createCreatures } from "../naras/creatures.ts";
import frameStyles from "./frame.css?inline";
import { actionDurationMs, playAction, wordsOf } from "./frame-actions.ts";
import { type CardContent, followHostPage, languageOfFrame, postToHostPage } from "./host-page.ts";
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
const moods = { en: moodsEn, es: moodsEs }[language];
const name = decodeSubject(location.pathname.split("/").at(-1) ?? "");
const query = new URLSearchParams(location.search);
const subject = { name, key: query.get("key") ?? undefined };
const isBare = query.get("look") === "bare";
/**
 * Editors such as WordPress replace the sandbox of an oEmbed iframe with one that forbids links, which
 * the iframe cannot detect. WordPress also appends a secret, which marks the iframes of older posts.
 */
const hasLink = query.get("link") !== "none" && !location.hash.startsWith("#?secret=");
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
if (hasLink) find<HTMLAnchorElement>("a").href = embedPathOf("profile", subject);
showName(publicName({ name }));
const styles = new CSSStyleSheet();
styles.replaceSync(creatureStyles + thingStyles + frameStyles);
document.adoptedStyleSheets = [styles];

function showName(shown: ShownName): void {
  document.title = shown;
  button.ariaLabel = texts.touch(shown);
  find("h1").textContent = shown;
}

/**
 * Selects the richest layout (frame.css) in which nothing is cropped. Returns the height to ask the
 * website for. That exceeds the element's default only with a large font, so that texts do not shift
 * the website's layout.
 */
function fitLayout(): number {
  const rem = document.body.offsetHeight;
  const captionHeightIn = (fit: string): number => {
    main.dataset.fit = fit;
    return find("a").offsetHeight;
  };
  const fullHeight = captionHeightIn("full") + 8.5 * rem;
  const isWideEnough = !isBare && innerWidth >= 160;
  if (isBare) main.dataset.fit = "bare";
  else if (!isWideEnough || fullHeight > innerHeight) {
    const hasRoomForName =
      innerWidth >= 3 * innerHeight
        ? captionHeightIn("row") <= innerHeight
        : Math.min(innerWidth, innerHeight) >= 6 * rem &&
          captionHeightIn("name") <= innerHeight / 3;
    if (!hasRoomForName) main.dataset.fit = "creature";
  }
  return isWideEnough ? Math.min(fullHeight, 15 * rem) : 0;
}

function moodOf({ isAtHome, isOnline, buzz }: EmbeddedNara): string {
  if (isAtHome) return texts.atHome;
  return isOnline ? moods[buzzLevel(buzz)] : texts.asleep;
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
  let hello: "sending" | "helloSent" | "helloLost" | undefined;
  /** The status text. Undefined until there is content. */
  let news: string | undefined;
  /** It shrinks only with the width or the font size, or each new text would shift the website. */
  let minHeight = 0;
  let posted = "";
  new ResizeObserver(() => {
    minHeight = 0;
    report();
  }).observe(document.body);
  addEventListener("resize", report);

  function cardContent(): CardContent {
    const style = getComputedStyle(document.documentElement);
    const tokens = ["card", "edge", "ink", "ink-soft", "accent", "accent-ink"];
    return {
      language,
      name: document.title,
      state: find("#mood").textContent,
      clout: latest?.clout === undefined ? "" : texts.clout(formatPoints(latest.clout)),
      words: hello === "helloSent" || hello === "helloLost" ? texts[hello] : String(words),
      hello: latest === null ? "" : texts.sayHello,
      visit: find("#visit").textContent,
      colours: tokens.map((token) => [token, style.getPropertyValue(`--${token}`)]),
    };
  }

  /** Lays the content out, and tells the embedding page what has changed. */
  function report(): void {
    // The first message makes the embedding page replace its fallback image with this iframe, so
    // post nothing before there is content.
    if (news === undefined) return;
    minHeight = Math.max(minHeight, fitLayout());
    const card = main.dataset.fit === "full" ? undefined : cardContent();
    // The embedding page answers each message, so repeating one would never end.
    const message = JSON.stringify([news, minHeight, card]);
    if (message !== posted) postToHostPage(news, minHeight, card);
    posted = message;
  }

  /**
   * Renders the latest state. Updates that arrive during an animation are coalesced, and rendered
   * when the animation ends.
   */
  function showLatest(): void {
    if (isPlaying) return;
    const { aura = defaultAura, isOnline, lastAction: last = null } = latest ?? {};
    const isNew =
      last !== null && last.atMs !== shownActionAtMs && receivedAtMs - last.atMs < outdatedAfterMs;
    shownActionAtMs = last?.atMs;
    // A nara that has just gone offline is shown asleep only after its goodbye animation.
    const isAsleep = isOnline === false && !isNew;
    words = last === null || isAsleep ? "" : wordsOf(last, language, texts.unnamedTarget);
    const mood = latest === null ? texts.notMet : moodOf(latest);
    applyAura(document.documentElement.style, aura);
    main.className = isAsleep ? "asleep" : "";
    main.hidden = false;
    showName(publicName(latest ?? { name }));
    creature.show(latest ?? unknownAppearance, isAsleep ? "asleep" : "awake");
    if (reactionTimer === undefined) writeWords(bubble, words);
    find("#scenery").innerHTML = scenerySvg(aura, "auto");
    find("#mood").textContent = isConnected ? mood : texts.noConnection;
    find("#visit").textContent = latest === null || !hasLink ? "" : texts.visit;
    news = String(words) || mood;
    report();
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
    // Without a landscape, there is no edge behind which the nara could leave.
    playAction(
      stage,
      body,
      isBare && action === "chau" ? "wave" : action,
      temperOf(latest.personality),
    );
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
    if (hello === "sending" || hello === "helloSent") return;
    hello = "sending";
    report();
    const hasArrived = await sendPat({ ...subject, site: siteOfFrame(window) });
    hello = hasArrived ? "helloSent" : "helloLost";
    if (!hasArrived) react(texts.helloLost);
    report();
  }

  return {
    report,
    touch,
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
      if (news !== undefined) showLatest();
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
followHostPage(player.wave, (action) => {
  if (action === "touch") player.touch();
  if (action === "hello") player.pat();
  // The theme may have changed the card's colours.
  player.report();
});
button.addEventListener("pointerenter", ({ pointerType }) => {
  if (pointerType !== "touch") player.pointAt();
});
button.addEventListener("click", () => {
  // Make the speech bubble an ARIA live region only after the first click. Otherwise its
  // announcements would interrupt screen reader users who are just reading the website.
  bubble.role = "status";
  player.pat();
});

followWhileInView({ ...subject, on: siteOfFrame(window) }, player.show, player.showLost);
