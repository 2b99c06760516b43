/**
 * The root component. Creates the context that all components share, and shows the app while the
 * nara runs, or else a screen that explains why the nara is not running. The nara runs in a worker,
 * which this file calls the "host".
 */

import { createEffect, createMemo, Match, Show, Switch } from "solid-js";
import type { Catalogue } from "../../locales/catalogue.ts";
import { addressOf } from "../../shared/addresses.ts";
import { collectLedger, followUpdates, onBeforeUpdate } from "../../worker/page/app-updates.ts";
import { writeLastAppearance } from "../base/appearance-cache.ts";
import { applyAura, setThemeColour } from "../base/apply-aura.ts";
import { useTexts } from "../base/display-context.ts";
import type { Installer } from "../base/installer.ts";
import type { NaraConnection } from "../base/nara-client.ts";
import { linkTo } from "../base/navigation.tsx";
import { unsubscribeBrowser } from "../base/notifications.ts";
import { createPageContext, type PageContext, usePage } from "../base/page-context.ts";
import { PageProvider } from "../base/page-provider.tsx";
import { createSessionStorage } from "../base/page-storage.ts";
import { createTakeOver } from "../base/page-visibility.ts";
import { Boundary, Deferred } from "../components/boundary.tsx";
import { guardNote } from "../features/notebook/note-status.ts";
import { Views, WithLazyViews } from "./views.tsx";

interface AppProps {
  readonly host: NaraConnection;
  readonly catalogue: Catalogue;
  readonly installer?: Installer;
}

export const App = (props: AppProps) => {
  const context = createPageContext(props.host, props.catalogue, props.installer);
  guardNote(context);
  clearOnSignOut(context);
  setUpUpdates(context);
  createEffect(createTakeOver(context.client, document));
  return (
    <PageProvider value={context}>
      <Boundary>
        <Screen />
      </Boundary>
    </PageProvider>
  );
};

const Screen = () => {
  const { client, lastAppearance, names, startQueue, pageStorage } = usePage();
  createEffect(() => {
    const isRunning = client.host().status === "running";
    const { name, aura } = isRunning ? client.view.me : (lastAppearance ?? {});
    if (!name || !aura?.primary) return;
    const { primary, secondary } = aura;
    startQueue.add("first", () =>
      setThemeColour(document, applyAura(document.documentElement.style, { primary, secondary })),
    );
    if (!isRunning) return;
    const { nickname } = client.view.preferences;
    writeLastAppearance(pageStorage, { name, nickname, aura: { primary, secondary } });
  });
  const startingScreen = (
    <StartingScreen
      name={lastAppearance && names.shownName(lastAppearance.name)}
      error={client.hostError()}
    />
  );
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

interface StartingScreenProps {
  /** The name of the nara. Undefined on the first visit. */
  readonly name: string | undefined;
  readonly error: string | undefined;
}

/** The splash screen that is shown until the nara runs. */
const StartingScreen = (props: StartingScreenProps) => {
  const texts = useTexts("firstScreen");
  return (
    <main class="splash">
      <h1>{props.name ?? texts.starting}</h1>
      <p role="status">{props.error ?? (props.name && texts.isStarting)}</p>
    </main>
  );
};

/**
 * Reloads the page when a new build is available, and preserves the user's drafts and the nara's
 * ledger across the reload (docs/explanation/updates.md).
 */
function setUpUpdates(page: PageContext): void {
  const { client, startQueue } = page;
  const isRunning = (): boolean => client.host().status === "running";
  const hasStarted = createMemo((before) => before || isRunning());
  const started = new Promise<void>((resolve) => createEffect(() => hasStarted() && resolve()));

  void followUpdates({
    firstScreenShown: started.then(() => new Promise((resolve) => startQueue.add("rest", resolve))),
    exportLedger: async () => {
      if (!isRunning()) return undefined;
      const exported = await client.request("exportEvents", []);
      return exported.ok ? exported.value.dump : undefined;
    },
  });
  void started.then(async () => {
    preserveDrafts(page);
    const dump = await collectLedger();
    if (dump !== undefined) await client.request("importEvents", [dump]);
  });
}

/**
 * Restores the drafts that the previous build saved in session storage, and saves the current
 * drafts before the next update. Drafts of letters are not handled here, because they are always
 * persisted.
 */
function preserveDrafts({ client, ...page }: PageContext): void {
  const [note, setNote] = page.noteDraft;
  const [postcard, setPostcard] = page.postcardDraft;
  const session = createSessionStorage();
  const keyOf = (name: string): string => `draft:${client.view.me.id}:${name}`;
  const save = (name: string, text: string): boolean => session.write(keyOf(name), text);
  const read = (name: string): string | undefined => session.read(keyOf(name));

  const text = read("note");
  if (text !== undefined) setNote({ text, basedOn: read("note-base") ?? "" });
  setPostcard(read("postcard") ?? postcard());
  session.clearExcept([]);

  onBeforeUpdate(() => {
    if (postcard() !== "") save("postcard", postcard());
    const draft = note();
    // Once the draft is in session storage, clear it from memory. A draft in memory would make the
    // browser ask for confirmation before the reload.
    if (draft && save("note-base", draft.basedOn) && save("note", draft.text)) setNote(undefined);
  });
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
function clearOnSignOut({ client, pageStorage, noteDraft: [, setNoteDraft] }: PageContext): void {
  createEffect(() => {
    const host = client.host();
    if (host.status !== "signed-out") return;
    setNoteDraft(undefined);
    pageStorage.clearExcept(retainedValues);
    // Pass `isErased` in `history.state`, which survives the reload without leaving anything in
    // storage.
    const isErased = host.isErased && client.offers("erasure");
    history.replaceState({ sheets: 0, isErased }, "", linkTo(addressOf("signIn")));
    // Reloading discards the drafts and caches that are in memory.
    void unsubscribeBrowser().then(() => location.reload());
  });
}
