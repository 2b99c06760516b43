/**
 * The inspector ("Under the hood"): a dialog with tabs that show everything the user's nara knows,
 * and its technical settings. The rest of the UI does not depend on the inspector.
 */
import { useSearchParams } from "@solidjs/router";
import { type Component, createSignal, For, Show } from "solid-js";
import { Dynamic } from "solid-js/web";
import { transportChoices } from "../../../worker/protocol.ts";
import { offlineText } from "../../base/connection-status.ts";
import { useTexts } from "../../base/display-context.ts";
import { type HoodTab, nameSearch, useViews } from "../../base/navigation.tsx";
import { usePage } from "../../base/page-context.ts";
import {
  createSettingChanges,
  Segments,
  Select,
  TextField,
  Toggle,
} from "../../components/controls.tsx";
import { Feedback } from "../../components/feedback.tsx";
import { Dialog } from "../../components/layout.tsx";
import { DropTable, Fact, Section } from "./components.tsx";
import { recoveryText, webApiUrl } from "./descriptions.ts";
import { EventList } from "./events.tsx";
import { MemoryTab } from "./memory.tsx";
import { NaraInspector, NeighbourMap, NeighbourTable } from "./naras.tsx";

/**
 * The component of each tab. `name` is the name of the selected nara, if any. The name comes from
 * the URL, so it can be any text.
 */
const tabs: Readonly<Record<HoodTab, Component<{ readonly name: string | undefined }>>> = {
  nara: NaraInspector,
  events: EventList,
  table: NeighbourTable,
  map: NeighbourMap,
  connection: () => <Connection />,
  memory: MemoryTab,
};

/**
 * Renders the inspector.
 *
 * @param props.tab the name of the tab to show. An unknown name selects the first tab.
 */
export const Hood = (props: { readonly tab: string }) => {
  const { replace } = useViews();
  const texts = useTexts("hood");
  const title = useTexts("titles").views.hood();
  const [search] = useSearchParams();
  const name = (): string | undefined => (search.name ? String(search.name) : undefined);
  const tabNames = Object.keys(tabs) as HoodTab[];
  const tab = (): HoodTab => tabNames.find((tabName) => tabName === props.tab) ?? "nara";
  return (
    <Dialog id="hood" class="hood" title={title}>
      <Segments
        label={title}
        options={tabNames.map((value) => ({ value, label: texts.tabs[value] }))}
        chosen={tab()}
        onChoose={(chosen) => replace("hood", chosen, nameSearch(name()))}
      />
      <Dynamic component={tabs[tab()]} name={name()} />
    </Dialog>
  );
};

/**
 * The connection tab: the state of the plaza and the mesh, the privacy settings, and the counts of
 * dropped messages.
 */
export const Connection = () => {
  const { client } = usePage();
  const texts = useTexts("drops");
  return (
    <>
      <Plaza />
      {/* A nara in gossip mode needs this section to return to the plaza. */}
      <Show when={!client.lacks("mesh") || client.settings().transport === "gossip"}>
        <Mesh />
      </Show>
      <Privacy />
      <Section title={texts.title} help={texts.introduction}>
        <Show when={client.view.drops.length > 0} fallback={<p>{texts.none}</p>}>
          <DropTable drops={client.view.drops} />
        </Show>
      </Section>
    </>
  );
};

/**
 * Shows the plaza connection, and a form to change the plaza. The change needs an explicit submit,
 * because switching to another plaza discards the nara's events.
 */
const Plaza = () => {
  const { client, now, catalogue } = usePage();
  const { plaza: texts, common, notices } = catalogue;
  const { feedback, change } = createSettingChanges();
  const [url, setUrl] = createSignal(client.settings().plazaUrl);
  const state = (): string => {
    const { plaza } = client.view;
    if (plaza.state === "open") return texts.connectedFor(common.duration(now() - plaza.sinceMs));
    if (plaza.state === "connecting") return texts.connecting;
    return `${texts.notConnected(plaza.reason)} ${offlineText(notices, now(), plaza)}`;
  };
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    void change({ setting: "plazaUrl", value: url() });
  };
  return (
    <Section title={texts.title} help={texts.introduction}>
      <p data-plaza={client.view.plaza.state}>
        <code translate="no">{client.view.plaza.address}</code> · {state()}
      </p>
      <Show when={client.view.mesh.village > 1}>
        <p>{texts.village(client.view.mesh.village)}</p>
      </Show>
      <form onSubmit={submit}>
        <TextField label={texts.another} hint={texts.addressHint} value={url()} onInput={setUrl}>
          <button type="submit">{texts.connect}</button>
        </TextField>
        <Show when={url().trim() !== client.settings().plazaUrl}>
          <p>{texts.warning}</p>
        </Show>
        <Feedback feedback={feedback} />
      </form>
    </Section>
  );
};

const Mesh = () => {
  const { client, now, catalogue } = usePage();
  const { mesh: texts, common, recovery } = catalogue;
  const { feedback, change } = createSettingChanges();
  const { mesh } = client.view;
  const last = (atMs: number | undefined) =>
    atMs !== undefined && <small>{common.timeAgo(now(), atMs)}</small>;
  return (
    <Section title={texts.title} help={texts.introduction}>
      <dl class="facts">
        <Fact name={texts.address}>
          <code translate="no">{mesh.address ?? "–"}</code> <small>{mesh.error}</small>
        </Fact>
        <Fact name={texts.peers}>{common.count(mesh.peers)}</Fact>
        <Fact name={texts.zinesSent}>
          <span data-zines-sent={mesh.zines.sent}>{common.count(mesh.zines.sent)}</span>
          {last(mesh.zines.lastSentAtMs)}
        </Fact>
        <Fact name={texts.zinesReceived}>
          <span data-zines-received={mesh.zines.received}>{common.count(mesh.zines.received)}</span>
          {last(mesh.zines.lastReceivedAtMs)}
        </Fact>
      </dl>
      <p>
        {recoveryText(recovery, mesh)}{" "}
        {mesh.missing.map((ability) => texts.missing[ability]).join(" ")}
      </p>
      <div class="group">
        <Select
          label={texts.transport}
          values={transportChoices}
          labelOf={(choice) => texts.transports[choice]}
          chosen={client.settings().transport}
          onChoose={(value) => change({ setting: "transport", value })}
        />
      </div>
      <Feedback feedback={feedback} />
    </Section>
  );
};

const Privacy = () => {
  const { client } = usePage();
  const texts = useTexts("privacy");
  const { feedback, change, setPreferences } = createSettingChanges();
  const { mesh } = client.view;
  return (
    <Section title={texts.title}>
      <div class="group">
        <For each={["readOnly", "stealth"] as const}>
          {(preference) => (
            <Toggle
              {...texts[preference]}
              isOn={client.view.preferences[preference]}
              onChange={(isOn) => setPreferences({ [preference]: isOn })}
            />
          )}
        </For>
        <Show when={!client.lacks("mesh")}>
          <Toggle
            {...texts.webApi}
            isOn={client.settings().publicWebApi}
            onChange={(value) => change({ setting: "publicWebApi", value })}
          />
        </Show>
      </div>
      <Show when={client.settings().publicWebApi && !client.lacks("mesh")}>
        <p class="web-api">
          {mesh.address
            ? texts.openAt(<code translate="no">{webApiUrl(mesh.address)}</code>)
            : texts.notOpenYet}
        </p>
      </Show>
      <Feedback feedback={feedback} />
    </Section>
  );
};
