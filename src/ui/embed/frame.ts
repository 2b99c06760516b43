/**
 * Shows one nara inside a frame on any website. It has no worker, no storage and no origin. It follows
 * the news of the server, and tells the host page only its height (docs/decisions/embedding.md).
 */
import { addressOf, decodeSubject } from "../../addresses.ts";
import type { EmbeddedNara } from "../../nara/view/view.ts";
import { createAvatarRenderer } from "../avatar/avatar-renderer.ts";
import { buzzLevel } from "../texts/amounts.ts";
import { commonTexts } from "../texts/en/common.ts";
import { common } from "../texts/es/common.ts";
import { applyAura } from "../theme/apply-aura.ts";
import { embedTextsIn, languageOfFrame } from "./frame-language.ts";
import { followHostPage, tellHostPage } from "./host-page.ts";

const language = languageOfFrame(window);
const texts = embedTextsIn[language];
const moods = { en: commonTexts, es: common }[language].buzz;
const name = decodeSubject(location.pathname.split("/").at(-1) ?? "");
const link = find<HTMLAnchorElement>("a");
const canvas = find<HTMLCanvasElement>("canvas");
const avatar = createAvatarRenderer(window).add(canvas, {
  size: canvas.clientWidth,
  live: true,
  pointerArea: link,
});
document.documentElement.lang = language;
document.title = name;
link.href = addressOf("nara", name);

function find<Found extends Element>(selector: string): Found {
  return document.querySelector(selector) as Found;
}

function show(nara: EmbeddedNara | null): void {
  if (nara === null) {
    find("#mood").textContent = texts.notMet(name);
    return;
  }
  const { aura, buzz, isOnline, nickname } = nara;
  const lastWords = language === "en" ? nara.lastWords : nara.lastWordsIn[language];
  applyAura(document.documentElement.style, aura);
  avatar.setLooks(nara, !isOnline);
  find("#words").textContent = lastWords && `“${lastWords}”`;
  find("#name").textContent = nickname === "" ? name : `${name} (${nickname})`;
  const mood = isOnline ? moods[buzzLevel(buzz)] : texts.asleep;
  find("#mood").textContent = mood;
  tellHostPage(lastWords || mood);
}

followHostPage(() => {
  find("#words").textContent = "👋";
  avatar.pat();
});

/** Open while somebody sees the frame. */
let news: EventSource | undefined;
let isInView = false;
function followNews(): void {
  const isSeen = isInView && document.visibilityState === "visible";
  if (isSeen === (news !== undefined)) return;
  news?.close();
  news = isSeen ? new EventSource(`${location.pathname}/news`) : undefined;
  news?.addEventListener("message", ({ data }) => show(JSON.parse(data)));
}
document.addEventListener("visibilitychange", followNews);
new IntersectionObserver((entries) => {
  isInView = entries.at(-1)?.isIntersecting ?? false;
  followNews();
}).observe(link);
