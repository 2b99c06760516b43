/** What all components of the page share: the client, the language, the creatures, and the clock. */

import {
  type Accessor,
  createContext,
  createEffect,
  createSignal,
  onCleanup,
  useContext,
} from "solid-js";
import { createStore } from "solid-js/store";
import { type Catalogue, languages, loadCatalogue } from "../../locales/catalogue.ts";
import { firstLanguageIn } from "../../locales/language-tags.ts";
import type { Language } from "../../locales/languages.ts";
import { createCreatures, createLandscapeMotion } from "./creatures.ts";
import { createInstaller } from "./installer.ts";
import { createKnownLooks, readLastLooks, rememberedNaras } from "./known-looks.ts";
import { createNames } from "./names.ts";
import { createNaraClient, type NaraConnection } from "./nara-client.ts";
import { createPageValues, type PageValues } from "./page-values.ts";
import type { Absence } from "./page-visibility.ts";
import { listen } from "./scoped.ts";
import { createRecentLines, loadResidentLines } from "./spoken-lines.ts";
import { betweenFrames, createStartQueue } from "./start-queue.ts";

export type PageContext = ReturnType<typeof createPageContext>;

/** Text in the notebook that is not saved yet. */
export interface NoteDraft {
  readonly text: string;
  /** The saved text that the person saw while typing. */
  readonly basedOn: string;
}

export type PageFlags = ReturnType<typeof createPageFlags>;

/** What this browser has seen already, and what the person has chosen in it. */
export type PageFlag =
  | "birth-shown"
  | "name-asked"
  | "introduced"
  | "trend-explained"
  | "install-offer-closed"
  | "notifications-offered"
  /** With the time at which the nara was replaced, so that the next replacement has its notice. */
  | `undo-notice-closed-${number}`
  /** The reader of a website wanted to keep the guest, which may live on the reader's own page by now. */
  | "guest-kept"
  /** In the village of a website, only the own nara is drawn. */
  | "others-hidden"
  /** The person wants to hear or feel their nara. */
  | "sound"
  | "vibration"
  /** Creatures are drawn as in the reference. */
  | "without-eyes";

export const PageContextProvider = createContext<PageContext>();

export const createPageContext = (
  host: NaraConnection,
  catalogue: Catalogue,
  installer = createInstaller(window),
) => {
  const values = createPageValues(window);
  const lastLooks = readLastLooks(values);
  const flags = createPageFlags(values);
  createEffect(() =>
    document.documentElement.toggleAttribute("data-without-eyes", flags.has("without-eyes")),
  );
  const deviceNow = createClock(window);
  const remembered = rememberedNaras(values);
  const client = createNaraClient(host, catalogue.client, createKnownLooks(values));
  const names = createNames(client, remembered);
  const { jokes, identifyPostcard } = loadResidentLines(
    client,
    catalogue,
    names,
    remembered.some(({ character }) => character !== undefined),
  );
  return {
    client,
    names,
    rememberedNaras: remembered,
    catalogue: { ...catalogue, jokes } satisfies Catalogue,
    identifyPostcard,
    creatures: createCreatures(window, createLandscapeMotion(document)),
    /** It outlives the scene, which is rebuilt on each return to Home. */
    recentLines: createRecentLines(client.nowMs),
    // Only the first visit may wait. Later visits show the stored colours immediately.
    startQueue: createStartQueue(betweenFrames(window, lastLooks === undefined)),
    /** How my nara looked before this page was loaded. Undefined at the first visit. */
    lastLooks,
    /** `client.nowMs()`, updated each second while the page is visible. */
    now: () => deviceNow() + client.clockOffsetMs(),
    /** The person wants no animations. */
    reducedMotion: window.matchMedia("(prefers-reduced-motion: reduce)").matches,
    /** What the page remembers between visits. */
    flags,
    values,
    installer,
    /** The latest time in which this page was hidden for long. Undefined if there was none. */
    absence: createSignal<Absence>(),
    /** The draft stays when the notebook closes. */
    noteDraft: createSignal<NoteDraft>(),
    /** It stays while the person looks at other views. */
    postcardDraft: createSignal(""),
  };
};

export const usePage = (): PageContext => {
  const page = useContext(PageContextProvider);
  if (page === undefined) throw new Error("This component is not inside PageContextProvider.");
  return page;
};

/** The texts of one topic, in the language of the page. */
export const useTexts = <Topic extends keyof Catalogue>(topic: Topic): Catalogue[Topic] =>
  usePage().catalogue[topic];

const createClock = (page: Window): Accessor<number> => {
  const [now, setNow] = createSignal(Date.now());
  let timer: number | undefined;
  const tick = (): void => {
    page.clearTimeout(timer);
    if (page.document.visibilityState !== "visible") return;
    timer = page.setTimeout(tick, 1000);
    setNow(Date.now());
  };
  tick();
  listen(page.document, "visibilitychange", tick);
  onCleanup(() => page.clearTimeout(timer));
  return now;
};

/** Yes-or-no values that are stored in this browser. Components follow their changes. */
function createPageFlags(values: PageValues) {
  const [changed, setChanged] = createStore<Partial<Record<PageFlag, boolean>>>({});
  return {
    has: (flag: PageFlag) => changed[flag] ?? values.read(flag) !== undefined,
    /** @returns false if it lasts only until the page closes */
    set(flag: PageFlag, yes: boolean): boolean {
      setChanged(flag, yes);
      return values.write(flag, yes ? "yes" : undefined);
    },
  };
}

/** The page value with the language that the user has chosen. */
const languageKey = "language";

/** What the person has chosen, or else what the browser prefers. */
export const preferredLanguage = (page: Window): Language =>
  firstLanguageIn(languages, [
    createPageValues(page).read(languageKey) ?? "",
    ...page.navigator.languages,
  ]);

/** Loads the texts, and tells the browser the language and the direction of the document. */
export async function translateDocument(page: Window, language: Language): Promise<Catalogue> {
  const catalogue = await loadCatalogue(language);
  const root = page.document.documentElement;
  const { direction } = languages[catalogue.language];
  // The browser computes all styles anew even if it gets the same values.
  if (root.lang !== catalogue.language) root.lang = catalogue.language;
  if (root.dir !== direction) root.dir = direction;
  return catalogue;
}

/** It applies to pages that are loaded afterwards. @returns false if the browser forbids storage */
export const storeLanguage = (values: PageValues, language: Language): boolean =>
  values.write(languageKey, language);
