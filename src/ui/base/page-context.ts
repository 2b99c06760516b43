/** What all components of the page share: the client, the language, the creatures, and the clock. */

import {
  type Accessor,
  createContext,
  createEffect,
  createSignal,
  onCleanup,
  type Signal,
  useContext,
} from "solid-js";
import { createStore } from "solid-js/store";
import { type Catalogue, languages, loadCatalogue } from "../../locales/catalogue.ts";
import { firstLanguageIn } from "../../locales/language-tags.ts";
import type { Language } from "../../locales/languages.ts";
import { type Creatures, createCreatures, createLandscapeMotion } from "./creatures.ts";
import { createInstaller, type Installer } from "./installer.ts";
import {
  createKnownLooks,
  type LastLooks,
  type RememberedNara,
  readLastLooks,
  rememberedNaras,
} from "./known-looks.ts";
import { createNames, type NaraNames } from "./names.ts";
import { createNaraClient, type NaraClient, type NaraConnection } from "./nara-client.ts";
import { createPageValues, type PageValues } from "./page-values.ts";
import type { Absence } from "./page-visibility.ts";
import {
  createRecentLines,
  loadResidentLines,
  type RecentLines,
  type ResidentLines,
} from "./spoken-lines.ts";
import { betweenFrames, createStartQueue, type StartQueue } from "./start-queue.ts";

export interface PageContext extends Pick<ResidentLines, "identifyPostcard"> {
  readonly client: NaraClient;
  readonly names: NaraNames;
  readonly catalogue: Catalogue;
  readonly rememberedNaras: readonly RememberedNara[];
  readonly creatures: Creatures;
  /** It outlives the scene, which is rebuilt on each return to Home. */
  readonly recentLines: RecentLines;
  readonly startQueue: StartQueue;
  /** How my nara looked before this page was loaded. Undefined at the first visit. */
  readonly lastLooks: LastLooks | undefined;
  /** `client.nowMs()`, updated each second while the page is visible. */
  readonly now: Accessor<number>;
  /** The person wants no animations. */
  readonly reducedMotion: boolean;
  /** What the page remembers between visits. */
  readonly flags: PageFlags;
  readonly values: PageValues;
  readonly installer: Installer;
  /** The latest time in which this page was hidden for long. Undefined if there was none. */
  readonly absence: Signal<Absence | undefined>;
  /** The draft stays when the notebook closes. */
  readonly noteDraft: Signal<NoteDraft | undefined>;
  /** It stays while the person looks at other views. */
  readonly postcardDraft: Signal<string>;
}

/** Text in the notebook that is not saved yet. */
export interface NoteDraft {
  readonly text: string;
  /** The saved text that the person saw while typing. */
  readonly basedOn: string;
}

/** Yes-or-no values that are stored in this browser. Components follow their changes. */
export interface PageFlags {
  has(flag: PageFlag): boolean;
  /** @returns false if it lasts only until the page closes */
  set(flag: PageFlag, yes: boolean): boolean;
}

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
): PageContext => {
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
    catalogue: { ...catalogue, jokes },
    identifyPostcard,
    creatures: createCreatures(window, createLandscapeMotion(document)),
    recentLines: createRecentLines(client.nowMs),
    // Only the first visit may wait. Later visits show the stored colours immediately.
    startQueue: createStartQueue(betweenFrames(window, lastLooks === undefined)),
    lastLooks,
    now: () => deviceNow() + client.clockOffsetMs(),
    reducedMotion: window.matchMedia("(prefers-reduced-motion: reduce)").matches,
    flags,
    values,
    installer,
    absence: createSignal(),
    noteDraft: createSignal(),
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
  page.document.addEventListener("visibilitychange", tick);
  onCleanup(() => {
    page.clearTimeout(timer);
    page.document.removeEventListener("visibilitychange", tick);
  });
  return now;
};

function createPageFlags(values: PageValues): PageFlags {
  const [changed, setChanged] = createStore<Partial<Record<PageFlag, boolean>>>({});
  return {
    has: (flag) => changed[flag] ?? values.read(flag) !== undefined,
    set(flag, yes) {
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
