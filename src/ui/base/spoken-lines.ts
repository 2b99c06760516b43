/**
 * The jokes and postcards of residents, and which lines were said recently.
 *
 * The jokes are texts of the page. The nara gives only a key as the detail of a tease: the topic of a
 * resident, or the number of a plain joke, such as `joke-17`. The residents' lines are loaded when the nara
 * has met a neighbour, which is some seconds before the first resident speaks (docs/explanation/residents.md).
 */
import { createEffect, createMemo, createSignal, onCleanup } from "solid-js";
import type { Catalogue } from "../../locales/catalogue.ts";
import type { Language } from "../../locales/languages.ts";
import { withTarget } from "../../nara/events/quips.ts";
import type { CharacterId } from "../../nara/identity/looks.ts";
import type { Accountable } from "../../nara/view/view.ts";
import { retryDownload } from "../../shared/retry-download.ts";
import { jokeKeyOfIndex } from "../../worker/protocol.ts";
import type { NaraNames } from "./names.ts";
import type { NaraClient, WrittenPostcard } from "./nara-client.ts";

type Lines = typeof import("../../locales/en/resident-lines.ts");

/** Residents write their postcards in English, so a translation needs both. */
export type LinesWithOriginal = readonly [original: Lines, translated: Lines];

const loaders: Readonly<Record<Language, () => Promise<Lines>>> = {
  en: () => import("../../locales/en/resident-lines.ts"),
  es: () => import("../../locales/es/resident-lines.ts"),
};

/**
 * Also makes the view show the residents' postcards in the page's language, with shown names.
 *
 * @param knowsCharacters from an earlier visit, whose jokes the diary shows even without a connection
 */
export function loadResidentLines(
  client: Pick<NaraClient, "host" | "view" | "translatePostcards">,
  { language, jokes }: Catalogue,
  { shownName }: Pick<NaraNames, "shownName">,
  knowsCharacters: boolean,
) {
  const [lines, setLines] = createSignal<LinesWithOriginal>();
  const areNeeded = createMemo((wereNeeded) => {
    const host = client.host();
    // The villages of websites have no characters.
    const isAtHome = host.status === "running" && !host.village;
    return wereNeeded || (isAtHome && (knowsCharacters || client.view.neighbours.length > 0));
  }, false);
  createEffect(() => {
    if (!areNeeded()) return;
    const download = new AbortController();
    onCleanup(() => download.abort());
    const load = () => Promise.all([loaders.en(), loaders[language]()]);
    void retryDownload(load, download.signal).then(setLines);
  });

  const characterOf = ({ key, role }: Accountable): CharacterId | undefined =>
    role === "author"
      ? client.view.neighbours.find(({ publicKey }) => publicKey === key)?.character
      : undefined;
  client.translatePostcards(({ from, message }) => {
    const [character, loaded] = [characterOf(from), lines()];
    return character && loaded ? translatePostcard(loaded, character, message, shownName) : message;
  });
  return {
    /** The catalogue's jokes. Those of the residents appear in them reactively. */
    jokes: {
      ...jokes,
      get about() {
        return lines()?.[1].jokes;
      },
    },
    /** Identifies one of the cards that a character writes. Undefined for greetings to others, and all other text. */
    identifyPostcard({ from, message }: WrittenPostcard): string | undefined {
      const [character, translated] = [characterOf(from), lines()?.[1]];
      const found = character && translated && findPostcard(translated, character, message);
      if (!found || (found.occasion !== "news" && found.name !== shownName(client.view.me.name)))
        return undefined;
      return `${character} ${found.occasion} ${found.index}`;
    },
  };
}

/** A message that this version does not know stays as it is. */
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

/** Finds the template of a message, and the name that was filled in. */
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

type KeyedJoke = readonly [key: string, joke: string];

export const keyedJokes = ({ about = {}, plain }: Catalogue["jokes"]): readonly KeyedJoke[] => [
  ...Object.entries(about),
  ...plain.map((joke, at): KeyedJoke => [jokeKeyOfIndex(at), joke]),
];

/** The joke if the detail of a tease is a key; otherwise the detail itself. */
export const withJoke = (
  jokes: Catalogue["jokes"],
  { action, detail }: { readonly action?: string; readonly detail: string },
): string =>
  (action === "tease" && keyedJokes(jokes).find(([key]) => key === detail)?.[1]) || detail;

export type RecentLines = ReturnType<typeof createRecentLines>;

const repeatAfterMs = 30 * 60_000;

/** Remembers what was said on the hill, so that no line repeats within half an hour. */
export function createRecentLines(nowMs: () => number) {
  const saidAtMs = new Map<string, number>();
  const isRecent = (atMs: number | undefined): boolean =>
    atMs !== undefined && nowMs() - atMs < repeatAfterMs;
  const has = (line: string): boolean => isRecent(saidAtMs.get(line));
  return {
    has,
    /** Chooses a line that was not said recently, and records it. Undefined if all of them were. */
    take(lines: readonly string[]): string | undefined {
      for (const [line, atMs] of saidAtMs) if (!isRecent(atMs)) saidAtMs.delete(line);
      const unused = lines.filter((line) => !has(line));
      // The clock varies the choice between visits.
      const line = unused[Math.floor(nowMs()) % unused.length];
      if (line !== undefined) saidAtMs.set(line, nowMs());
      return line;
    },
  };
}
