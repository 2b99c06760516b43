/** A sheet of airmail paper to write on. The draft stays in this browser until the nara has stored the letter. */
import { createSignal } from "solid-js";
import { charactersOf, cleanText, excessCharacters } from "../../../../nara/codec/written-text.ts";
import { letterLimit } from "../../../../nara/services/friends/limits.ts";
import type { FriendView } from "../../../../nara/view/view.ts";
import { useFriendName } from "../../../base/friend-names.ts";
import { usePage, useTexts } from "../../../base/page-context.ts";
import { Answer, createAnswer } from "../../../components/answer.tsx";

/** @param props.friend is read once; another friend needs another form. */
export const LetterForm = (props: { readonly friend: FriendView }) => {
  const { client, values } = usePage();
  const texts = useTexts("letters");
  const { tooLong, lengthSlash } = useTexts("postcards");
  const friendName = useFriendName();
  const { key } = props.friend;
  const draftName = `letter-draft:${client.view.me.id}:${key}`;
  const [draft, setDraft] = createSignal(values.read(draftName) ?? "");
  const write = (text: string): void => {
    setDraft(text);
    values.write(draftName, text || undefined);
  };
  const letter = (): string => cleanText(draft()).trim();
  const excess = (): number => excessCharacters(letter(), letterLimit);
  const hint = (): string => {
    if (excess() > 0) return tooLong(excess());
    const hasPostOffice = client.view.friends.postOffice !== "none";
    return (hasPostOffice ? texts.onlyFor : texts.noPostOffice)(friendName(props.friend));
  };
  const answer = createAnswer();
  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    if (answer.busy() || excess() > 0) return;
    const written = draft();
    const result = await answer.waitFor(client.ask("writeLetter", [key, written]));
    if (result.ok && draft() === written) write("");
  };
  return (
    <form class="letter-form" onSubmit={submit} novalidate>
      <div class="airmail">
        <label for="letter-text">{texts.field}</label>
        <textarea
          id="letter-text"
          translate="no"
          rows="4"
          dir="auto"
          value={draft()}
          placeholder={texts.placeholder(friendName(props.friend))}
          aria-invalid={excess() > 0}
          aria-describedby="letter-help"
          onInput={({ currentTarget }) => write(currentTarget.value)}
        />
      </div>
      <div class="letter-actions">
        <p id="letter-help" class="help" classList={{ trouble: excess() > 0 }} aria-live="polite">
          {hint()}
        </p>
        <span class={excess() > 0 ? "trouble" : "soft"}>
          {charactersOf(letter()).length}
          <span class="hidden">{lengthSlash}</span>
          <span aria-hidden="true">/</span>
          {letterLimit.characters}
        </span>
        <button type="submit" class="primary" aria-disabled={answer.busy()}>
          {texts.send}
        </button>
      </div>
      <Answer answer={answer} />
    </form>
  );
};
