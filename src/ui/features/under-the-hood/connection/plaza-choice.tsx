/** The setting for the plaza: the one of the page's server, or any MQTT broker with WebSocket. */
import { createSignal, Show } from "solid-js";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { createAnswer, SaveButton } from "../../../components/answer.tsx";
import { strong } from "../../../components/emphasis.tsx";
import { offlineText } from "../../home/plaza-warnings.ts";
import { NoteLossWarning } from "../../me/notebook/note-loss-warning.tsx";
import { Choice } from "../../settings/choice.tsx";
import { FieldHelp } from "../../settings/field-help.tsx";
import { PlazaIcon } from "./plaza-icon.tsx";
import { plazaUrlError } from "./plaza-url-error.ts";

export const PlazaChoice = () => {
  const { client, now } = usePage();
  const texts = useTexts("connection");
  const common = useTexts("common");
  const notices = useTexts("notices");
  const [isDefault, setIsDefault] = createSignal(client.settings().plazaUrl === "");
  const [url, setUrl] = createSignal(client.settings().plazaUrl);
  const [hasTriedToSend, setHasTriedToSend] = createSignal(false);
  const answer = createAnswer();
  const chosen = (): string => (isDefault() ? "" : url().trim());
  const trouble = (): string | undefined => {
    if (!hasTriedToSend() || isDefault()) return undefined;
    return chosen() === "" ? texts.badUrl.empty : plazaUrlError(texts, chosen());
  };
  const state = (): string => {
    const { plaza } = client.view;
    if (plaza.state === "open")
      return texts.plaza.connectedFor(common.duration(now() - plaza.sinceMs));
    if (plaza.state === "connecting") return common.plaza.connecting;
    return `${texts.plaza.notConnected(plaza.reason)} ${offlineText(notices, now(), plaza)}`;
  };

  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    setHasTriedToSend(true);
    if (trouble() !== undefined) return;
    const result = await answer.waitFor(
      client.ask("change-setting", { setting: "plazaUrl", value: chosen() }),
    );
    if (result.ok) answer.show(texts.plaza.saved);
  };

  return (
    <form onSubmit={submit} aria-label={texts.plaza.title} novalidate>
      <p>{texts.plaza.introduction(strong)}</p>
      <p class="plaza-now" data-plaza={client.view.plaza.state}>
        <PlazaIcon state={client.view.plaza.state} />
        <span>
          <code>{client.view.plaza.address}</code>
          <br />
          {state()}
        </span>
      </p>
      <fieldset>
        <legend>{texts.plaza.title}</legend>
        <Choice group="plaza" chosen={isDefault()} onChoose={() => setIsDefault(true)}>
          {texts.plaza.ofThisPage}
        </Choice>
        <Choice group="plaza" chosen={!isDefault()} onChoose={() => setIsDefault(false)}>
          {texts.plaza.another}
        </Choice>
      </fieldset>
      <Show when={!isDefault()}>
        <label for="plaza-url">{texts.address}</label>
        <input
          id="plaza-url"
          value={url()}
          type="url"
          maxlength="2000"
          placeholder="wss://plaza.example:9001/mqtt"
          autocomplete="off"
          spellcheck={false}
          aria-invalid={trouble() !== undefined}
          aria-describedby="plaza-help"
          onInput={({ currentTarget }) => setUrl(currentTarget.value)}
        />
        <FieldHelp id="plaza-help" trouble={trouble()} hint={texts.plaza.addressHint} />
      </Show>
      <Show when={chosen() !== client.settings().plazaUrl}>
        <p class="help">{texts.plaza.warning}</p>
        <NoteLossWarning />
      </Show>
      <SaveButton answer={answer} />
    </form>
  );
};
