/** "Delete my nara": says what will be lost, and erases the nara once the user has confirmed that. */
import { createSignal, Show } from "solid-js";
import { shortName } from "../../../shared/short-name.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Toggle } from "../../components/fields.tsx";
import { fetchReplacedNaras } from "./fetch-replaced-naras.ts";

export const DeleteNara = () => {
  const { client } = usePage();
  const { erase: texts, signOut } = useTexts("devices");
  const answer = createAnswer();
  const replaced = fetchReplacedNaras(client);
  const [isConfirmed, setConfirmed] = createSignal(false);
  const name = (): string => client.view.preferences.nickname || shortName(client.view.me.name);
  const hasServerCopy = (): boolean => client.view.friends.postOffice !== "none";
  return (
    <>
      <p>
        {texts[hasServerCopy() ? "everywhere" : "onlyHere"](name())} {texts.others}
      </p>
      <Show when={replaced()?.length}>
        <p class="help">{signOut.alsoReplaced}</p>
      </Show>
      <Show when={hasServerCopy()}>
        <p class="notice">{texts.final}</p>
      </Show>
      <Toggle label={texts.confirm} isOn={isConfirmed()} onChange={setConfirmed} />
      <p class="buttons">
        <button
          type="button"
          class="danger"
          disabled={!isConfirmed() || answer.busy()}
          onClick={() => void answer.waitFor(client.ask("erase", {}), texts.deleting)}
        >
          {texts.button(name())}
        </button>
      </p>
      <Answer answer={answer} />
    </>
  );
};
