/** The whole page: shows home or why there is none, and creates what all components share. */

import { createEffect, createMemo, Match, Show, Switch } from "solid-js";
import type { Catalogue } from "../../locales/catalogue.ts";
import { addressOf } from "../../shared/addresses.ts";
import { shortName } from "../../shared/short-name.ts";
import { collectMemories, followUpdates, onBeforeUpdate } from "../../worker/page/app-updates.ts";
import { applyAura, tintBrowserFrame } from "../base/apply-aura.ts";
import type { Installer } from "../base/installer.ts";
import { writeLastLooks } from "../base/known-looks.ts";
import type { NaraConnection } from "../base/nara-client.ts";
import { linkTo } from "../base/navigation.tsx";
import { unsubscribeBrowser } from "../base/notifications.ts";
import {
  createPageContext,
  type PageContext,
  PageContextProvider,
  usePage,
  useTexts,
} from "../base/page-context.ts";
import { createSessionValues } from "../base/page-values.ts";
import { createTakeOver } from "../base/page-visibility.ts";
import { InTurn, Part } from "../components/part.tsx";
import { AfterNaraChoice } from "../features/handover/handover-hooks.tsx";
import { guardNote } from "../features/notebook/note-status.ts";
import { Views, WithLaterViews } from "./views.tsx";

interface AppProps {
  readonly host: NaraConnection;
  readonly catalogue: Catalogue;
  readonly installer?: Installer;
}

export const App = (props: AppProps) => {
  const context = createPageContext(props.host, props.catalogue, props.installer);
  guardNote(context);
  clearOnSignOut(context);
  keepUpToDate(context);
  createEffect(createTakeOver(context.client, document));
  return (
    <PageContextProvider.Provider value={context}>
      <Part>
        <Screen />
      </Part>
    </PageContextProvider.Provider>
  );
};

const Screen = () => {
  const { client, lastLooks, startQueue, values } = usePage();
  createEffect(() => {
    const isRunning = client.host().status === "running";
    const { name, aura } = isRunning ? client.view.me : (lastLooks ?? {});
    if (!name || !aura?.primary) return;
    const { primary, secondary } = aura;
    startQueue.add("first", () =>
      tintBrowserFrame(document, applyAura(document.documentElement.style, { primary, secondary })),
    );
    if (isRunning) writeLastLooks(values, { name, aura: { primary, secondary } });
  });
  const waking = (
    <Waking name={lastLooks && shortName(lastLooks.name)} trouble={client.trouble()} />
  );
  /** The website whose readers the nara meets, if it is not at home. */
  const website = (): string | undefined => {
    const host = client.host();
    return host.status === "running" ? host.village : undefined;
  };
  const Current = () => (
    <Switch
      fallback={
        <InTurn isFirst fallback={waking}>
          <AfterNaraChoice>
            <Views fallback={waking} />
          </AfterNaraChoice>
        </InTurn>
      }
    >
      <Match when={["starting", "signed-out"].includes(client.host().status)}>{waking}</Match>
      <Match when={client.host().status !== "running"}>
        <WithLaterViews>{({ WithoutNara }) => <WithoutNara />}</WithLaterViews>
      </Match>
      <Match when={website()}>
        {(name) => (
          <WithLaterViews>{({ AmongReaders }) => <AmongReaders website={name()} />}</WithLaterViews>
        )}
      </Match>
    </Switch>
  );
  // A failure of one screen does not hide the next one.
  return (
    <Show when={client.host().status} keyed>
      <Part>
        <Current />
      </Part>
    </Show>
  );
};

interface WakingProps {
  /** Undefined at the first start. */
  readonly name: string | undefined;
  readonly trouble: string | undefined;
}

const Waking = (props: WakingProps) => {
  const texts = useTexts("firstScreen");
  return (
    <main class="waking">
      <h1>{props.name ?? texts.starting}</h1>
      <p role="status">{props.trouble ?? (props.name && texts.isStarting)}</p>
    </main>
  );
};

/**
 * Updates the page, and carries its drafts and the nara's memories across the reload
 * (docs/explanation/updates.md).
 */
function keepUpToDate(page: PageContext): void {
  const { client, startQueue } = page;
  const isRunning = (): boolean => client.host().status === "running";
  const hasStarted = createMemo((before) => before || isRunning());
  const started = new Promise<void>((resolve) => createEffect(() => hasStarted() && resolve()));

  void followUpdates({
    firstScreenShown: started.then(() => new Promise((resolve) => startQueue.add("rest", resolve))),
    exportMemories: async () => {
      if (!isRunning()) return undefined;
      const exported = await client.ask("exportEvents", []);
      return exported.ok ? exported.value.dump : undefined;
    },
  });
  void started.then(async () => {
    preserveDrafts(page);
    const dump = await collectMemories();
    if (dump !== undefined) await client.ask("importEvents", [dump]);
  });
}

/**
 * Restores the drafts that the previous build saved in this tab, and saves them before the next update.
 * Drafts of letters need no help, because they are always stored.
 */
function preserveDrafts({ client, ...page }: PageContext): void {
  const [note, setNote] = page.noteDraft;
  const [postcard, setPostcard] = page.postcardDraft;
  const tabValues = createSessionValues();
  const keyOf = (name: string): string => `draft:${client.view.me.id}:${name}`;
  const save = (name: string, text: string): boolean => tabValues.write(keyOf(name), text);
  const read = (name: string): string | undefined => tabValues.read(keyOf(name));

  const text = read("note");
  if (text !== undefined) setNote({ text, basedOn: read("note-base") ?? "" });
  setPostcard(read("postcard") ?? postcard());
  tabValues.clearExcept([]);

  onBeforeUpdate(() => {
    if (postcard() !== "") save("postcard", postcard());
    const draft = note();
    // Without a draft, the browser does not ask whether to leave the page.
    if (draft && save("note-base", draft.basedOn) && save("note", draft.text)) setNote(undefined);
  });
}

/** The language belongs to the browser, and the flag to the guest of an embed on the same site. */
const retainedValues = ["language", "guest-kept"];

/** The page's part of signing out, which runs in every tab. The host has already cleared its database. */
function clearOnSignOut({ client, values, noteDraft: [, setNoteDraft] }: PageContext): void {
  createEffect(() => {
    const host = client.host();
    if (host.status !== "signed-out") return;
    setNoteDraft(undefined);
    values.clearExcept(retainedValues);
    // The state of the history outlives the reload, and leaves nothing in storage.
    history.replaceState({ sheets: 0, isErased: host.isErased }, "", linkTo(addressOf("signIn")));
    // Reloading discards the drafts and caches that are in memory.
    void unsubscribeBrowser().then(() => location.reload());
  });
}
