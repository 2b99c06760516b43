/** The field for the next letter. Its draft stays in this browser until the nara has stored the letter. */
import { createMemo, createSignal, Show } from "solid-js";
import { charactersOf, cleanText, excessCharacters } from "../../../../nara/codec/written-text.ts";
import { letterLimit } from "../../../../nara/services/friends/limits.ts";
import type { FriendView } from "../../../../nara/view/view.ts";
import { useFriendName } from "../../../base/friend-names.ts";
import { usePage, useTexts } from "../../../base/page-context.ts";
import { createAnswer } from "../../../components/answer.tsx";

interface ComposerProps {
  /** Is read once; another friend needs another composer. */
  readonly friend: FriendView;
  readonly onSent: () => void;
}

/** The counter appears when fewer characters than this are left. */
const counterThreshold = 100;

export const Composer = (props: ComposerProps) => {
  const { client, values } = usePage();
  const texts = useTexts("letters");
  const { tooLong } = useTexts("postcards");
  const friendName = useFriendName();
  const { key } = props.friend;
  const draftName = `letter-draft:${client.view.me.id}:${key}`;
  const [draft, setDraft] = createSignal(values.read(draftName) ?? "");
  const saveDraft = (text: string): void => {
    setDraft(text);
    values.write(draftName, text || undefined);
  };
  const letter = createMemo(() => cleanText(draft()));
  const excess = createMemo(() => excessCharacters(letter(), letterLimit));
  const remaining = createMemo(() => letterLimit.characters - charactersOf(letter()).length);
  const answer = createAnswer();
  let field!: HTMLTextAreaElement;

  const send = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (letter() === "" || excess() > 0) return field.focus();
    if (answer.busy()) return;
    const written = draft();
    const result = await answer.waitFor(client.ask("writeLetter", [key, written]));
    if (!result.ok) return;
    if (draft() === written) saveDraft("");
    props.onSent();
  };

  return (
    <form class="composer" onSubmit={send} novalidate>
      <p id="letter-error" class="help trouble" aria-live="polite">
        {excess() > 0 ? tooLong(excess()) : answer.text()}
      </p>
      <Show when={excess() === 0 && remaining() < counterThreshold}>
        <p class="help">{texts.remaining(remaining())}</p>
      </Show>
      {/* An invisible copy of the draft sets the height, because `field-sizing` is not in all browsers. */}
      <div class="composer-field" data-draft={draft()}>
        <textarea
          ref={field}
          rows="1"
          dir="auto"
          translate="no"
          value={draft()}
          placeholder={texts.placeholder(friendName(props.friend))}
          aria-label={texts.field}
          aria-invalid={excess() > 0}
          aria-describedby="letter-error"
          onInput={({ currentTarget }) => saveDraft(currentTarget.value)}
          onKeyDown={(event) =>
            event.key === "Enter" && (event.ctrlKey || event.metaKey) && send(event)
          }
        />
      </div>
      <button
        type="submit"
        class="primary"
        aria-label={texts.sendLetter}
        aria-disabled={answer.busy()}
        // The field keeps the focus, and with it the phone's keyboard.
        onMouseDown={(event) => event.preventDefault()}
      >
        {texts.send}
      </button>
    </form>
  );
};
