/** The setting that lets anybody read what the nara knows, at its mesh address. */
import { createSignal, Show } from "solid-js";
import { createAnswer, SaveButton } from "../answer.tsx";
import { usePage, useTexts } from "../page-context.ts";
import { connectionTexts } from "../texts/en/connection.ts";
import { settingsTexts } from "../texts/en/settings.ts";
import { Choice } from "./choice.tsx";
import { webApiUrl } from "./web-api-url.ts";

export const PublicWebApi = () => {
  const { client } = usePage();
  const texts = useTexts(connectionTexts);
  const settings = useTexts(settingsTexts);
  const mesh = () => client.view.mesh;
  const [isPublic, setIsPublic] = createSignal(client.settings().publicWebApi);
  const answer = createAnswer();

  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const change = { setting: "publicWebApi", value: isPublic() } as const;
    const result = await answer.waitFor(client.ask("change-setting", change));
    if (result.ok) answer.show(settings.saved);
  };

  return (
    <form onSubmit={submit} aria-label={texts.webApi.title}>
      <fieldset>
        <legend>{texts.webApi.title}</legend>
        <Choice chosen={isPublic()} onChoose={setIsPublic}>
          {texts.webApi.label}
          <span class="soft">: {texts.webApi.meaning}</span>
        </Choice>
      </fieldset>
      <Show when={mesh().isWebApiOn}>
        <p class="soft">
          <Show when={mesh().address !== ""} fallback={texts.webApi.notOpenYet}>
            {texts.webApi.openAt(<code>{webApiUrl(mesh().address)}</code>)}
          </Show>
        </p>
      </Show>
      <SaveButton answer={answer} />
    </form>
  );
};
