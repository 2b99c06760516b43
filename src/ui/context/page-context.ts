/**
 * The context that all components of the page share: the nara's client, the translated texts, local
 * storage, the animated avatars (creatures) and the clock.
 */

import {
  type Accessor,
  createContext,
  createEffect,
  createMemo,
  createSignal,
  onCleanup,
  type Signal,
  useContext,
} from "solid-js";
import { createStore } from "solid-js/store";
import type { SyncView } from "../../app/services/user-data/device-sync.ts";
import { type Catalogue, languages, loadCatalogue } from "../../locales/catalogue.ts";
import type { Language } from "../../locales/languages.ts";
import type { CreatureAppearance } from "../../shared/creature/drawing.ts";
import type { NameResolver } from "../../shared/display-name.ts";
import { listen } from "../base/scoped.ts";
import { afterNextFrame, createStartQueue, type StartQueue } from "../base/start-queue.ts";
import { createDrafts, type Drafts } from "../browser/drafts.ts";
import { createInstaller, type Installer } from "../browser/installer.ts";
import {
  createPageStorage,
  createSessionStorage,
  type PageStorage,
} from "../browser/page-storage.ts";
import {
  createNaraClient,
  type NaraClient,
  type NaraConnection,
} from "../connection/nara-client.ts";
import type { Absence } from "../connection/page-visibility.ts";
import { type ProxyProblem, trackProxyProblem } from "../connection/proxy-problem.ts";
import { createCreatures, createLandscapeMotion } from "../naras/creatures.ts";
import { type LastAppearance, readLastAppearance } from "../naras/last-appearance.ts";
import { createNames, type KnownNara, listKnownNaras } from "../naras/names.ts";
import { indexKeys, type KeyIndex } from "../naras/people.ts";
import { createRecentLines, loadResidentLines, type RecentLines } from "../naras/spoken-lines.ts";
import type { DisplayContext } from "./display-context.ts";

/** What {@link usePage} gives a component. */
export interface PageContext extends DisplayContext {
  readonly client: NaraClient;
  readonly keys: Accessor<KeyIndex>;
  /** Translates the text of a resident's postcard in the album. Reactive. */
  translateNews(message: string): string;
  /**
   * The lines that naras have said recently. Held here because the home page's components are
   * rebuilt on each navigation to Home.
   */
  readonly recentLines: RecentLines;
  readonly startQueue: StartQueue;
  /** The nara's name and aura as stored by the previous visit. Undefined on the first visit. */
  readonly lastAppearance: LastAppearance | undefined;
  /**
   * Makes a resident of another village known to `names` and `appearanceOf`, in place of the
   * previous one. The description must come from the server.
   */
  introduceResident(resident: DistantResident): void;
  /** Returns the resident that was introduced last. */
  distantResident(): DistantResident | undefined;
  /** Boolean flags that persist between visits. */
  readonly flags: PageFlags;
  readonly pageStorage: PageStorage;
  readonly installer: Installer;
  /** How a proxy keeps the nara from its server, if it does. */
  readonly proxyProblem: Accessor<ProxyProblem | undefined>;
  readonly isUpdateFailing: Signal<boolean>;
  /**
   * The most recent long interval during which the page was hidden. Undefined if there was none.
   */
  readonly absence: Signal<Absence | undefined>;
  /** The ids of the gestures that Home shows as missed, until the user dismisses them. */
  readonly missedIds: Signal<ReadonlySet<string>>;
  /** Those among them that the user has answered. */
  readonly answeredIds: Signal<ReadonlySet<string>>;
  readonly drafts: Drafts;
  /** The sign-in that the page confirms, until the user dismisses the notice. */
  readonly lastSignIn: Signal<CompletedSignIn | undefined>;
  /** The link codes that this page has uploaded the soul for, and that have not expired. */
  readonly sentCodes: Set<string>;
}

/** Where a nara comes from: a website's embed, a backup with user data, or any bare soul. */
export type SignInSource = "guest" | "backup" | "soul";

export interface CompletedSignIn {
  readonly naraId: string;
  /** Shown until the nara's own data has arrived. */
  readonly nickname: string | undefined;
  readonly source: SignInSource;
  /**
   * What has come from the online backup. Undefined if nothing is expected from there. It is recorded
   * here, because a nara that starts again finds what it has uploaded meanwhile.
   */
  readonly restored: SyncView["restored"] | undefined;
  /** Why the data of a backup could not be restored. */
  readonly error: string | undefined;
}

/** Reactive boolean flags that are persisted in local storage. */
export interface PageFlags {
  has(flag: PageFlag): boolean;
  /**
   * Sets a flag. Returns false if it could not be persisted, in which case it lasts until the
   * page closes.
   */
  set(flag: PageFlag, yes: boolean): boolean;
}

/**
 * Boolean flags in local storage: which one-time screens the user has seen, and the user's settings
 * for this browser.
 */
export type PageFlag =
  | "birth-shown"
  | "name-asked"
  | "introduced"
  /** Home leads the user through the first steps (home/first-steps.tsx). */
  | "is-newcomer"
  | "postcard-suggested"
  /** Home has offered installation, and does not offer it again. */
  | "install-offer-closed"
  | "notifications-offered"
  /** The nara was recovered here, and Home has yet to ask whether a device was lost. */
  | "recovered"
  /**
   * The user has closed the offer to restore a replaced nara. The suffix is the time of the
   * replacement.
   */
  | `undo-notice-closed-${number}`
  /**
   * A website's embed creates a "guest" nara for each visitor. This flag is set once the visitor
   * has started to move the guest into the app as their own nara.
   */
  | "guest-kept"
  /** A website's embedded village shows only the visitor's own nara. */
  | "others-hidden"
  /** The user has enabled sound or vibration. */
  | "sound"
  | "vibration"
  /** Creatures are drawn without eyes, as in the Go reference implementation. */
  | "without-eyes";

/** A resident of another village, as the server describes it. */
type DistantResident = CreatureAppearance & { readonly publicKey?: string | undefined };

export const PageContextProvider = createContext<PageContext>();

export const createPageContext = (
  host: NaraConnection,
  catalogue: Catalogue,
  installer = createInstaller(window),
  creatures = createCreatures(window, createLandscapeMotion(document)),
): PageContext => {
  const pageStorage = createPageStorage(window);
  const lastAppearance = readLastAppearance(pageStorage);
  const flags = createPageFlags(pageStorage);
  createEffect(() =>
    document.documentElement.toggleAttribute("data-without-eyes", flags.has("without-eyes")),
  );
  const deviceNow = createClock(window);
  // A website village shows no nicknames.
  const shownName: NameResolver = (name) => {
    const status = client.host();
    const isVisiting = status.status === "running" && status.village;
    return (isVisiting ? names.withoutNicknames() : names).shownName(name);
  };
  const client: NaraClient = createNaraClient(host, catalogue, shownName);
  const [distantResident, introduceResident] = createSignal<DistantResident>();
  const isRunning = createMemo((before) => before || client.host().status === "running");
  // A website's guest has no such part.
  const knownResidents = () => (isRunning() && client.view.knownResidents) || [];
  const absent = createMemo(() => [distantResident() ?? [], knownResidents()].flat());
  const names = createNames(
    createMemo<readonly KnownNara[]>(
      (before) =>
        client.host().status === "running" ? listKnownNaras(client.view, absent()) : before,
      lastAppearance ? [{ ...lastAppearance, kind: "me" }] : [],
    ),
    catalogue.common.somebody,
  );
  const appearances = createMemo(() => {
    const present = isRunning() ? [...client.view.neighbours, client.view.me] : [];
    return new Map([...absent(), ...present].map((nara) => [nara.name, nara]));
  });
  const { jokes, translateNews } = loadResidentLines(
    client,
    catalogue,
    names,
    () => knownResidents().length > 0,
  );
  const keepers = createMemo(() =>
    // A website's guest has no such part.
    ((isRunning() && client.view.closedVillage?.current?.members) || []).filter(
      (it) => it.isKeeper,
    ),
  );
  return {
    client,
    isKeeper: (name) =>
      keepers().some(
        (it) => it.name === name && (appearances().get(name)?.publicKey ?? it.key) === it.key,
      ),
    keys: createMemo(() =>
      isRunning()
        ? indexKeys(client.view.friends?.all ?? [], client.view.neighbours)
        : indexKeys([], []),
    ),
    names,
    catalogue: { ...catalogue, jokes },
    translateNews,
    introduceResident,
    distantResident,
    creatures,
    appearanceOf: (name = "") => appearances().get(name),
    recentLines: createRecentLines(client.nowMs),
    startQueue: createStartQueue((run) => afterNextFrame(window, run)),
    lastAppearance,
    now: () => deviceNow() + client.clockOffsetMs(),
    reducedMotion: window.matchMedia("(prefers-reduced-motion: reduce)").matches,
    flags,
    pageStorage,
    installer,
    proxyProblem: trackProxyProblem(client),
    isUpdateFailing: createSignal(false),
    absence: createSignal<Absence>(),
    missedIds: createSignal<ReadonlySet<string>>(new Set()),
    answeredIds: createSignal<ReadonlySet<string>>(new Set()),
    drafts: trackDrafts(client, pageStorage),
    lastSignIn: trackSignIn(client),
    sentCodes: new Set(),
  };
};

/** Creates the drafts of the nara that is running, or else of the one that ran last. */
function trackDrafts(client: NaraClient, storage: PageStorage): Drafts {
  const owner = createMemo(
    (last: string) => (client.host().status === "running" ? client.view.me.publicKey : last),
    "",
  );
  const drafts = createDrafts({
    storage,
    session: createSessionStorage(),
    owner,
    nowMs: client.nowMs,
  });
  listen(window, "storage", drafts.refresh);
  // A frozen page gets no storage events.
  listen(document, "visibilitychange", drafts.refresh);
  return drafts;
}

/** Holds the latest sign-in, and completes it once the nara has looked for its online backup. */
function trackSignIn(client: NaraClient): Signal<CompletedSignIn | undefined> {
  const [signIn, setSignIn] = createSignal<CompletedSignIn>();
  createEffect(() => {
    const open = signIn();
    if (open?.restored !== "pending" && open?.restored !== "partial") return;
    if (client.host().status !== "running" || client.view.me.id !== open.naraId) return;
    const { restored } = client.view.sync;
    if (restored !== open.restored) setSignIn({ ...open, restored });
  });
  return [signIn, setSignIn];
}

export const usePage = (): PageContext => {
  const page = useContext(PageContextProvider);
  if (page === undefined) throw new Error("This component is not inside PageContextProvider.");
  return page;
};

/** Returns the device's time, which is updated every second while the page is visible. */
export const createClock = (page: Window): Accessor<number> => {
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

export function createPageFlags(pageStorage: PageStorage): PageFlags {
  const [changed, setChanged] = createStore<Partial<Record<PageFlag, boolean>>>({});
  return {
    has: (flag: PageFlag) => changed[flag] ?? pageStorage.read(flag) !== undefined,
    set(flag: PageFlag, yes: boolean): boolean {
      setChanged(flag, yes);
      return pageStorage.write(flag, yes ? "yes" : undefined);
    },
  };
}

/** Loads the texts of a language, and sets the document's `lang` and `dir` attributes. */
export async function translateDocument(page: Window, language: Language): Promise<Catalogue> {
  const catalogue = await loadCatalogue(language);
  const root = page.document.documentElement;
  const { direction } = languages[catalogue.language];
  // Write only on change, because even an unchanged value makes the browser recompute all styles.
  if (root.lang !== catalogue.language) root.lang = catalogue.language;
  if (root.dir !== direction) root.dir = direction;
  return catalogue;
}
