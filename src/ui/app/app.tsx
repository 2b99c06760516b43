/** The whole page: shows home or why there is none, and creates what all components share. */

import { createEffect, Match, Show, Switch } from "solid-js";
import type { Catalogue } from "../../locales/catalogue.ts";
import { shortName } from "../../shared/short-name.ts";
import { applyAura, tintBrowserFrame } from "../base/apply-aura.ts";
import type { Installer } from "../base/installer.ts";
import { writeLastLooks } from "../base/last-looks.ts";
import type { createNaraClient, NaraConnection } from "../base/nara-client.ts";
import { createPageContext, PageContextProvider, usePage, useTexts } from "../base/page-context.ts";
import { InTurn } from "../components/in-turn.tsx";
import { Part } from "../components/part.tsx";
import { clearOnSignOut } from "../features/devices/clear-on-sign-out.ts";
import { createTakeOver } from "../features/devices/take-over.ts";
import { AfterNaraChoice } from "../features/handover/handover-hooks.tsx";
import { guardNote } from "../features/notebook/guard-note.ts";
import { keepUpToDate } from "./keep-up-to-date.ts";
import { loadLater } from "./load-later.tsx";
import { Views } from "./views.tsx";

const Elsewhere = loadLater((views) => views.Elsewhere);
const Erased = loadLater((views) => views.Erased);
const NoNara = loadLater((views) => views.NoNara);
const SoulUnreadable = loadLater((views) => views.SoulUnreadable);
const OnOtherDevice = loadLater((views) => views.OnOtherDevice);
const AmongReaders = loadLater((views) => views.AmongReaders);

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
      <Match when={noNara(client.host())}>{(found) => <NoNara reason={found().reason} />}</Match>
      <Match when={unreadable(client.host())}>
        {(found) => <SoulUnreadable stored={found().stored} why={found().why} />}
      </Match>
      <Match when={erased(client.host())}>{(found) => <Erased name={found().name} />}</Match>
      <Match when={elsewhere(client.host())}>{(found) => <Elsewhere name={found().name} />}</Match>
      <Match when={onOtherDevice(client.host())}>
        {(found) => <OnOtherDevice name={found().name} isSyncOff={found().isSyncOff} />}
      </Match>
      <Match when={websiteOf(client.host())}>
        {(website) => <AmongReaders website={website()} />}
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

type HostStatus = ReturnType<ReturnType<typeof createNaraClient>["host"]>;

const websiteOf = (host: HostStatus) => (host.status === "running" ? host.village : "");
const noNara = (host: HostStatus) => (host.status === "no-nara" ? host : undefined);
const unreadable = (host: HostStatus) => (host.status === "soul-unreadable" ? host : undefined);
const erased = (host: HostStatus) => (host.status === "erased" ? host : undefined);
const elsewhere = (host: HostStatus) => (host.status === "elsewhere" ? host : undefined);
const onOtherDevice = (host: HostStatus) => (host.status === "on-other-device" ? host : undefined);
