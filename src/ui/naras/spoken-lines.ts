/**
 * Localises what naras say: jokes, and the postcards of residents. Also tracks recently used lines,
 * to avoid repeats.
 *
 * Residents with a character (a named persona) have their own lines, which are loaded lazily once
 * the nara has met a neighbour.
 */
import { createEffect, createMemo, createSignal } from "solid-js";
import { type CharacterId, characters } from "../../app/base/characters.ts";
import type { PostcardSigner } from "../../app/view/view.ts";
import type { Catalogue } from "../../locales/catalogue.ts";
import type { Language } from "../../locales/languages.ts";
import { withTarget } from "../../nara/events/quips.ts";
import { watchDownload } from "../../shared/retry-download.ts";
import type { NaraClient } from "../connection/nara-client.ts";
import type { NaraNames } from "./names.ts";

type Lines = typeof import("../../locales/en/resident-lines.ts");

/**
 * Residents send their postcards in English, so translating one needs the English templates as well
 * as the translated ones.
 */
export type LinesWithOriginal = readonly [original: Lines, translated: Lines];

const loaders: Readonly<Record<Language, () => Promise<Lines>>> = {
  en: () => import("../../locales/en/resident-lines.ts"),
  es: () => import("../../locales/es/resident-lines.ts"),
};

/**
 * Loads the residents' lines when they are first needed, and from then on translates the residents'
 * postcards in `client.view`.
 *
 * @param knowsCharacters whether the user met a character on an earlier visit. The lines are then
 *   loaded immediately, because the diary shows earlier jokes even while offline
 */
export function loadResidentLines(
  client: Pick<NaraClient, "host" | "view" | "translatePostcards">,
  { language, jokes }: Catalogue,
  { shownName }: Pick<NaraNames, "shownName">,
  knowsCharacters: () => boolean,
) {
  const [lines, setLines] = createSignal<LinesWithOriginal>();
  const areNeeded = createMemo((wereNeeded) => {
    const host = client.host();
    // `host.village` is set while the nara visits a village that a third-party website embeds. Such
    // a village has no characters.
    const isAtHome = host.status === "running" && !host.village;
    return wereNeeded || (isAtHome && (knowsCharacters() || client.view.neighbours.length > 0));
  }, false);
  createEffect(() => {
    if (!areNeeded()) return;
    watchDownload(Promise.all([loaders.en(), loaders[language]()])).then(setLines, reportError);
  });

  const characterOf = ({ key, role }: PostcardSigner): CharacterId | undefined =>
    role === "author"
      ? client.view.neighbours.find(({ publicKey }) => publicKey === key)?.character
      : undefined;
  client.translatePostcards(({ from, message }) => {
    const [character, loaded] = [characterOf(from), lines()];
    return character && loaded ? translatePostcard(loaded, character, message, shownName) : message;
  });
  return {
    /**
     * The catalogue's jokes. `about` holds the residents' jokes, and updates reactively once they
     * have loaded.
     */
    jokes: {
      ...jokes,
      get about() {
        return lines()?.[1].jokes;
      },
    },
    translateNews(message: string): string {
      const loaded = lines();
      return loaded ? translateNews(loaded, message) : message;
    },
  };
}

/**
 * Translates a character's postcard. Returns the message unchanged if it matches no template of
 * this build.
 */
export function translatePostcard(
  [original, translated]: LinesWithOriginal,
  character: CharacterId,
  message: string,
  shownName: NaraNames["shownName"],
): string {
  const found = findPostcard(original, character, message);
  if (found === undefined) return message;
  const { occasion, index, name } = found;
  return withTarget(translated.postcards[character][occasion][index], shownName(name));
}

/** Translates the news of any character, as the album stores it. Returns other texts unchanged. */
export function translateNews([original, translated]: LinesWithOriginal, message: string): string {
  const newsIn = ({ postcards }: Lines) => characters.flatMap((id) => postcards[id].news);
  return newsIn(translated)[newsIn(original).indexOf(message)] ?? message;
}

/** Finds the template that produced a message, and the name that was substituted into it. */
function findPostcard({ postcards }: Lines, character: CharacterId, message: string) {
  for (const occasion of ["welcome", "welcomeBack", "news"] as const) {
    for (const [index, template] of postcards[character][occasion].entries()) {
      const [before = "", after = ""] = template.split("{}");
      const name = message.slice(before.length, message.length - after.length);
      if (withTarget(template, name) === message) return { occasion, index, name };
    }
  }
  return undefined;
}

/**
 * Tracks the lines that naras have said in the animation on the home page, so that no line repeats
 * within half an hour.
 */
export interface RecentLines {
  /** Returns whether the line was said recently. */
  has(line: string): boolean;
  /**
   * Chooses a line that was not used recently, and records it. Returns undefined if all lines
   * were used recently.
   */
  take(lines: readonly string[]): string | undefined;
}

const repeatAfterMs = 30 * 60_000;

export function createRecentLines(nowMs: () => number): RecentLines {
  const saidAtMs = new Map<string, number>();
  const isRecent = (atMs: number | undefined): boolean =>
    atMs !== undefined && nowMs() - atMs < repeatAfterMs;
  const has = (line: string): boolean => isRecent(saidAtMs.get(line));
  return {
    has,
    take(lines: readonly string[]): string | undefined {
      for (const [line, atMs] of saidAtMs) if (!isRecent(atMs)) saidAtMs.delete(line);
      const unused = lines.filter((line) => !has(line));
      // The current time serves as a random index, so that the choice varies between visits.
      const line = unused[Math.floor(nowMs()) % unused.length];
      if (line !== undefined) saidAtMs.set(line, nowMs());
      return line;
    },
  };
}
