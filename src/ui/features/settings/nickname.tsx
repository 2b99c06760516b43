/** The form for the nickname, which others see beside the name. */
import { createEffect, createMemo, createSignal, on } from "solid-js";
import { maxNicknameCharacters } from "../../../worker/protocol.ts";
import { usePage, useTexts } from "../../app/page-context.ts";
import { createAnswer, SaveButton } from "../../components/answer.tsx";
import { FieldHelp } from "./field-help.tsx";

export const Nickname = () => {
  const { client } = usePage();
  const texts = useTexts("name");
  const saved = createMemo(() => client.settings().manners.nickname);
  const [nickname, setNickname] = createSignal(saved());
  const answer = createAnswer();
  const trouble = (): string | undefined =>
    [...nickname().trim()].length > maxNicknameCharacters
      ? texts.tooLong(maxNicknameCharacters)
      : undefined;
  // A nara that comes back brings its own nickname.
  createEffect(on(saved, setNickname));

  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    if (trouble() !== undefined) return;
    const value = { ...client.settings().manners, nickname: nickname() };
    const result = await answer.waitFor(
      client.ask("change-setting", { setting: "manners", value }),
    );
    if (!result.ok) return;
    setNickname(saved());
    answer.show(texts.nicknameSaved);
  };

  return (
    <form onSubmit={submit} novalidate>
      <label for="nickname">{texts.nickname}</label>
      <input
        id="nickname"
        value={nickname()}
        autocomplete="off"
        aria-invalid={trouble() !== undefined}
        aria-describedby="nickname-help"
        onInput={({ currentTarget }) => setNickname(currentTarget.value)}
      />
      <FieldHelp
        id="nickname-help"
        trouble={trouble()}
        hint={texts.nicknameHint(maxNicknameCharacters)}
      />
      <SaveButton answer={answer} />
    </form>
  );
};
