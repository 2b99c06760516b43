/** The setting that lets anybody read what the nara knows, at its mesh address. */
import { createSignal, Show } from "solid-js";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { createAnswer, SaveButton } from "../../../components/answer.tsx";
import { Choice } from "../../settings/choice.tsx";
import { webApiUrl } from "./web-api-url.ts";

export const PublicWebApi = () => {
  const { client } = usePage();
  const texts = useTexts("connection");
  const settings = useTexts("settings");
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
