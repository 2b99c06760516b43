/**
 * The root component. Creates the context that all components share, and shows the app while the
 * nara runs, or else a screen that explains why the nara is not running. The nara runs in a worker,
 * which this file calls the "host".
 */

import { createEffect, createMemo, type JSX, Match, Show, Switch } from "solid-js";
import { render } from "solid-js/web";
import type { Catalogue } from "../../locales/catalogue.ts";
import type { Language } from "../../locales/languages.ts";
import { appearanceIn } from "../../nara/base/appearance.ts";
import { addressOf } from "../../shared/addresses.ts";
import { collectLedger, followUpdates } from "../../worker/page/app-updates.ts";
import type { Installer } from "../browser/installer.ts";
import { createSessionStorage } from "../browser/page-storage.ts";
import { Boundary, Deferred } from "../components/boundary.tsx";
import type { NaraConnection } from "../connection/nara-client.ts";
import { createTakeOver } from "../connection/page-visibility.ts";
import { unsubscribeBrowser } from "../contacts/notifications.ts";
import {
  createPageContext,
  type PageContext,
  translateDocument,
  usePage,
} from "../context/page-context.ts";
import { PageProvider } from "../context/page-provider.tsx";
import { guardUnstoredText, openNoteDraft } from "../features/notebook/note-status.ts";
import { applyAura, setThemeColour } from "../naras/apply-aura.ts";
import type { Creatures } from "../naras/creatures.ts";
import { writeLastAppearance } from "../naras/last-appearance.ts";
import { linkTo } from "../navigation/page-address.ts";
import { Views, WithLazyViews } from "./views.tsx";

interface AppProps {
  readonly host: NaraConnection;
  readonly catalogue: Catalogue;
  readonly installer?: Installer;
  readonly creatures?: Creatures;
  /** Shown until the nara runs. */
  readonly startingScreen?: JSX.Element;
}

/** Takes over `root` from the first stage (main.tsx). */
export async function renderApp(
  root: HTMLElement,
  language: Language,
  props: Omit<AppProps, "catalogue">,
): Promise<void> {
  const catalogue = await translateDocument(window, language);
  // Yield, because evaluating the script and rendering would be one long task on a slow phone.
  await new Promise((resolve) => setTimeout(resolve));
  retainFocus(root);
  root.replaceChildren();
  render(() => <App {...props} catalogue={catalogue} />, root);
}

/**
 * The starting screen is remounted and then replaced while the app renders, which drops the focus.
 * If its only control, the nara, had the focus, this function passes it on.
 */
function retainFocus(root: HTMLElement): void {
  const screen = root.querySelector("main");
  let hadFocus = screen?.contains(document.activeElement);
  screen?.addEventListener("focusin", () => {
    hadFocus = true;
  });
  const observer = new MutationObserver(() => {
    if (hadFocus && document.activeElement === document.body)
      root.querySelector<HTMLElement>(".pat")?.focus({ preventScroll: true });
    if ((root.querySelector("main") ?? screen) !== screen) observer.disconnect();
  });
  observer.observe(root, { childList: true, subtree: true });
}

export const App = (props: AppProps) => {
  const context = createPageContext(props.host, props.catalogue, props.installer, props.creatures);
  guardUnstoredText(context);
  clearOnSignOut(context);
  setUpUpdates(context);
  createEffect(createTakeOver(context.client, document));
  return (
    <PageProvider value={context}>
      <Boundary>
        <Screen startingScreen={props.startingScreen} />
      </Boundary>
    </PageProvider>
  );
};

const Screen = ({ startingScreen }: Pick<AppProps, "startingScreen">) => {
  const { client, startQueue, pageStorage } = usePage();
  createEffect(() => {
    if (client.host().status !== "running") return;
    const { name } = client.view.me;
    const aura = { ...client.view.me.aura };
    if (!name || !aura.primary) return;
    startQueue.add("first", () =>
      setThemeColour(document, applyAura(document.documentElement.style, aura)),
    );
    const { nickname } = client.view.preferences;
    writeLastAppearance(pageStorage, { name, nickname, ...appearanceIn(client.view.me) });
  });
  /** Returns the third-party website whose embedded village the user's nara is visiting, if any. */
  const website = (): string | undefined => {
    const host = client.host();
    return host.status === "running" ? host.village : undefined;
  };
  const Current = () => (
    <Switch
      fallback={
        <Deferred isFirst fallback={startingScreen}>
          <Views fallback={startingScreen} />
        </Deferred>
      }
    >
      <Match when={["starting", "signed-out"].includes(client.host().status)}>
        {startingScreen}
      </Match>
      <Match when={client.host().status !== "running"}>
        <WithLazyViews>{({ WithoutNara }) => <WithoutNara />}</WithLazyViews>
      </Match>
      <Match when={website()}>
        {(name) => (
          <WithLazyViews>{({ AmongGuests }) => <AmongGuests website={name()} />}</WithLazyViews>
        )}
      </Match>
    </Switch>
  );
  // Keyed by status, so that each status gets a new error boundary, and an error in one screen does
  // not hide the next screen.
  return (
    <Show when={client.host().status} keyed>
      <Boundary>
        <Current />
      </Boundary>
    </Show>
  );
};

/**
 * Reloads the page when a new build is available, and preserves the nara's ledger
 * across the reload (docs/explanation/browser.md).
 */
function setUpUpdates(page: PageContext): void {
  const { client, startQueue } = page;
  const [, setFailing] = page.isUpdateFailing;
  const isRunning = (): boolean => client.host().status === "running";
  const hasStarted = createMemo((before) => before || isRunning());
  const started = new Promise<void>((resolve) => createEffect(() => hasStarted() && resolve()));

  void followUpdates({
    firstScreenShown: started.then(() => new Promise((resolve) => startQueue.add("rest", resolve))),
    setFailing,
    exportLedger: async () => {
      if (!isRunning()) return undefined;
      const exported = await client.request("exportEvents", [true]);
      return exported.ok ? exported.value.dump : undefined;
    },
  });
  void started.then(async () => {
    adoptSessionDrafts(page);
    void handOverCache(page);
    const dump = await collectLedger();
    if (dump !== undefined) await client.request("importEvents", [dump]);
  });
}

/** Moves the naras that an earlier release has cached in local storage to the worker's cache. */
async function handOverCache({ client, pageStorage }: PageContext): Promise<void> {
  const text = pageStorage.read("known-looks");
  if (text !== undefined && (await client.request("importPageCache", [text])).ok)
    pageStorage.write("known-looks", undefined);
}

/** Takes over the drafts that a page of an earlier release has saved before updating itself. */
function adoptSessionDrafts({ client, drafts }: PageContext): void {
  const session = createSessionStorage();
  const [postcard, note] = ["postcard", "note", "note-base"].map((name) => {
    const key = `draft:${client.view.me.id}:${name}`;
    const text = session.read(key);
    session.write(key, undefined);
    return text;
  });
  if (postcard !== undefined) drafts.open({ kind: "postcard" }).set(postcard);
  if (note !== undefined) openNoteDraft(drafts).set({ text: note });
}

/**
 * Local storage entries that survive signing out, because they do not belong to the user's nara.
 * `language` is a setting of the browser. `guest-kept` belongs to the iframe that other websites
 * embed (see `PageFlag`).
 */
const retainedValues = ["language", "guest-kept"];

/**
 * Clears the page's state and reloads after the user has signed out. Runs in every tab. The host
 * has already cleared its database.
 */
function clearOnSignOut({ client, pageStorage }: PageContext): void {
  createEffect(() => {
    const host = client.host();
    if (host.status !== "signed-out") return;
    pageStorage.clearExcept(retainedValues);
    createSessionStorage().clearExcept([]);
    // Pass the reason in `history.state`, which survives the reload without leaving anything in
    // storage.
    const reason =
      host.reason === "erased" && !client.offers("erasure") ? "requested" : host.reason;
    history.replaceState({ sheets: 0, reason }, "", linkTo(addressOf("signIn")));
    // Reloading discards the drafts and caches that are in memory.
    void unsubscribeBrowser().then(() => location.reload());
  });
}
