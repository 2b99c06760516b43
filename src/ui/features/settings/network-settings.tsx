import { createEffect, createSignal, createUniqueId, For, type ParentProps, Show } from "solid-js";
import type { DropCount } from "../../../app/view/view.ts";
import type { RelayStatus } from "../../../nara/base/ports.ts";
import {
  type CommandResults,
  type MemoryChoice,
  maxMemoryEvents,
  minPageMemoryEvents,
  transportChoices,
} from "../../../worker/protocol.ts";
import { downloadFile } from "../../browser/downloads.ts";
import {
  Bar,
  createSettingChanges,
  Fold,
  Select,
  TextField,
  Toggle,
} from "../../components/controls.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { CopyButton } from "../../components/share.tsx";
import { offlineText } from "../../connection/connection-status.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { countImportRejections, recoveryText, webApiUrl } from "./network-status.ts";
import "./network-settings.css";
import { errorText } from "../../../nara/base/failure.ts";

/** @param props.isRequested whether the URL asks for this section, which is otherwise collapsed */
export const NetworkSettings = (props: { readonly isRequested: boolean }) => {
  const { client } = usePage();
  const settings = useViewTexts("settings");
  const drops = useViewTexts("drops");
  let section!: HTMLDivElement;
  // Wait for a frame, because the dialog opens only after its content has mounted.
  createEffect(() => props.isRequested && requestAnimationFrame(() => section.scrollIntoView()));
  return (
    <div class="group network-settings" ref={section}>
      <Fold title={settings.network} startsOpen={props.isRequested}>
        <Ledger />
        <Plaza />
        {/* A nara in gossip mode needs this section to return to the plaza. */}
        <Show when={!client.lacks("mesh") || client.settings().transport === "gossip"}>
          <Mesh />
        </Show>
        <Privacy />
        <Section title={drops.title} help={drops.introduction}>
          <Show when={client.view.drops.length > 0} fallback={<p>{drops.none}</p>}>
            <DropTable drops={client.view.drops} />
          </Show>
        </Section>
        <EventsFile />
        <Soul />
      </Fold>
    </div>
  );
};

/**
 * Shows the plaza connection, and a form to change the plaza. The change needs an explicit submit,
 * because switching to another plaza discards the nara's events.
 */
const Plaza = () => {
  const { client, now, catalogue, proxyProblem } = usePage();
  const { common, notices } = catalogue;
  const texts = useViewTexts("plaza");
  const { feedback, change } = createSettingChanges();
  const [url, setUrl] = createSignal(client.settings().plazaUrl);
  const state = (): string => {
    const { plaza } = client.view;
    if (plaza.state === "open") return texts.connectedFor(common.duration(now() - plaza.sinceMs));
    if (plaza.state === "waiting") return notices.busy;
    if (plaza.state === "connecting") return texts.connecting;
    const reason = errorText(catalogue.connectionErrors, plaza.error);
    return `${texts.notConnected(reason)} ${offlineText(notices, now(), plaza)}`;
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
      <Show when={proxyProblem() === "websockets-blocked"}>
        <p class="notice">{texts.webSocketsBlocked}</p>
      </Show>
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
  const { common } = catalogue;
  const [texts, recovery] = [useViewTexts("mesh"), useViewTexts("recovery")];
  const { feedback, change } = createSettingChanges();
  const { mesh } = client.view;
  const state = (): keyof typeof texts.states | undefined =>
    mesh.relay?.mesh === "public" && !mesh.isAnnounced ? "waiting" : mesh.relay?.mesh;
  const last = (atMs: number | undefined) =>
    atMs !== undefined && <small>{common.timeAgo(now(), atMs)}</small>;
  return (
    <Section title={texts.title} help={texts.introduction}>
      <dl class="facts">
        <Fact name={texts.address}>
          <Show when={state() === "public"} fallback={mesh.relay ? texts.privateAddress : "–"}>
            <code translate="no">{mesh.address}</code>
          </Show>{" "}
          <small>{mesh.error && errorText(catalogue.connectionErrors, mesh.error)}</small>
        </Fact>
        <Show when={mesh.relay}>{(relay) => <RoundTrips relay={relay()} />}</Show>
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
      <Show when={state()}>{(current) => <p>{texts.states[current()]}</p>}</Show>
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

/** Lists what the relay knows about its connections to the broker and to outside naras. */
const RoundTrips = (props: { readonly relay: RelayStatus }) => {
  const texts = useViewTexts("mesh");
  return (
    <>
      <Show when={props.relay.broker}>
        {(health) => <Fact name={texts.broker}>{texts.health[health()]}</Fact>}
      </Show>
      <Show when={props.relay.mesh !== "private"}>
        <Fact name={texts.outbound}>{texts.health[props.relay.outbound]}</Fact>
        <Fact name={texts.inbound}>{texts.health[props.relay.inbound]}</Fact>
      </Show>
    </>
  );
};

const Privacy = () => {
  const { client } = usePage();
  const texts = useViewTexts("privacy");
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
          {mesh.address && mesh.village === 1
            ? texts.openAt(<code translate="no">{webApiUrl(mesh.address, location.origin)}</code>)
            : texts[mesh.address ? "onlyInFirstVillage" : "notOpenYet"]}
        </p>
      </Show>
      <Feedback feedback={feedback} />
    </Section>
  );
};

const Ledger = () => {
  const { client } = usePage();
  const texts = useViewTexts("memory");
  const { memory } = client.view;
  const { feedback, change } = createSettingChanges();
  const choose = (changes: Partial<MemoryChoice>) =>
    change({ setting: "memory", value: { ...client.settings().memory, ...changes } });
  return (
    <Section title={texts.title} help={texts.introduction}>
      <p>{texts.fullness(memory.held, memory.capacity, memory.hearsay)}</p>
      <Bar percent={(100 * memory.held) / Math.max(1, memory.capacity)} />
      <div class="group">
        <Select
          label={texts.size}
          values={Object.keys(texts.modes) as MemoryChoice["mode"][]}
          labelOf={(mode) => texts.modes[mode]}
          chosen={client.settings().memory.mode}
          onChoose={(mode) => choose({ mode })}
        />
        <Show when={client.settings().memory.mode === "custom"}>
          <label class="setting">
            <span>{texts.number}</span>
            <input
              type="number"
              required
              min={minPageMemoryEvents}
              max={maxMemoryEvents}
              value={client.settings().memory.maxEvents}
              onChange={({ currentTarget: field }) =>
                field.reportValidity() && choose({ maxEvents: field.valueAsNumber })
              }
            />
          </label>
        </Show>
      </div>
      <Feedback feedback={feedback} />
    </Section>
  );
};

const EventsFile = () => {
  const { client } = usePage();
  const texts = useViewTexts("memory").file;
  const [imported, setImported] = createSignal<CommandResults["importEvents"]>();
  const feedback = createFeedback();
  const exportFile = async (): Promise<void> => {
    const result = await feedback.request("exportEvents", []);
    if (!result.ok) return;
    const name = `${client.view.me.name}.memories.jsonl`;
    downloadFile(name, result.value.dump);
    feedback.show(texts.exported(result.value.events, name));
  };
  const importFile = async (input: HTMLInputElement): Promise<void> => {
    const dump = input.files?.[0];
    if (dump === undefined) return;
    setImported(undefined);
    const result = await feedback.request("importEvents", [dump], texts.importing);
    input.value = "";
    if (!result.ok) return;
    const { stored, dropped } = setImported(result.value);
    const rejected = rejections().reduce((sum, { count }) => sum + count, 0);
    feedback.show(texts.imported(stored, dropped.duplicate ?? 0, rejected));
  };
  const rejections = () => {
    const stats = imported();
    return stats ? countImportRejections(stats).filter(({ reason }) => reason !== "duplicate") : [];
  };
  return (
    <Section title={texts.title} help={texts.introduction}>
      <div class="buttons">
        <button type="button" disabled={feedback.busy()} onClick={exportFile}>
          {texts.export}
        </button>
        <label class="button file-button">
          {texts.import}
          <input
            type="file"
            class="hidden"
            accept=".jsonl,.ndjson,.json,.txt"
            disabled={feedback.busy()}
            onChange={({ currentTarget }) => void importFile(currentTarget)}
          />
        </label>
        <Feedback feedback={feedback} />
      </div>
      <DropTable drops={rejections()} />
      <Show when={imported()?.firstBad[0]}>{(bad) => <p>{texts.firstBadLine(bad().line)}</p>}</Show>
    </Section>
  );
};

/**
 * Shows the soul, which is the secret key of the user's nara. It is fetched only when the user
 * chooses to reveal it.
 */
const Soul = () => {
  const texts = useViewTexts("settings").soul;
  const [soul, setSoul] = createSignal<string>();
  const feedback = createFeedback();
  const toggle = async (): Promise<void> => {
    const result = soul() ? undefined : await feedback.request("exportSoul", []);
    setSoul(result?.ok ? result.value.soul : undefined);
  };
  return (
    <Section title={texts.title} help={texts.warning}>
      <div class="buttons">
        <button type="button" onClick={toggle}>
          {soul() ? texts.hide : texts.show}
        </button>
        <Show when={soul()}>
          {(shown) => (
            <>
              <CopyButton text={shown()} />
              <code translate="no" class="soul">
                {shown()}
              </code>
            </>
          )}
        </Show>
        <Feedback feedback={feedback} />
      </div>
    </Section>
  );
};

interface SectionProps extends ParentProps {
  readonly title: string;
  readonly help?: string;
}

const Section = (props: SectionProps) => {
  const id = createUniqueId();
  return (
    <section class="stack" aria-labelledby={id}>
      <h3 id={id}>{props.title}</h3>
      <Show when={props.help}>{(help) => <p class="help">{help()}</p>}</Show>
      {props.children}
    </section>
  );
};

/** One entry of a `<dl class="facts">`. */
const Fact = (props: ParentProps<{ readonly name: string }>) => (
  <div>
    <dt>{props.name}</dt>
    <dd>{props.children}</dd>
  </div>
);

/** Shows the number of dropped messages or events for each reason, or nothing if there are none. */
const DropTable = (props: { readonly drops: readonly DropCount[] }) => {
  const [texts, common] = [useViewTexts("drops"), useTexts("common")];
  return (
    <Show when={props.drops.length > 0}>
      <table aria-label={texts.title}>
        <thead>
          <tr>
            <th scope="col">{texts.reason}</th>
            <th scope="col">{texts.count}</th>
          </tr>
        </thead>
        <tbody>
          <For each={props.drops.toSorted((a, b) => b.count - a.count)}>
            {(drop) => (
              <tr>
                <th scope="row">
                  {texts.meanings[drop.reason]}
                  <small>{drop.reason}</small>
                </th>
                <td>{common.count(drop.count)}</td>
              </tr>
            )}
          </For>
        </tbody>
      </table>
    </Show>
  );
};
