/** Starts over under a new name. The body, the character and the key follow from the name, so all change. */
import { createSignal, Show } from "solid-js";
import type { CommandResults } from "../../../worker/protocol.ts";
import { useViews } from "../../app/navigation.tsx";
import { usePage, useTexts } from "../../app/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { NoteLossWarning } from "../me/notebook/note-loss-warning.tsx";
import { BeforeAndAfter } from "./before-and-after.tsx";
import { FieldHelp } from "./field-help.tsx";
import { nameError } from "./name-error.ts";

export const StartOver = () => {
  const { client, flags } = usePage();
  const { open } = useViews();
  const texts = useTexts("name");
  const [name, setName] = createSignal("");
  const [hasTriedToSend, setHasTriedToSend] = createSignal(false);
  const [next, setNext] = createSignal<CommandResults["preview-rename"]>();
  const answer = createAnswer();
  const trouble = (): string | undefined =>
    hasTriedToSend() ? nameError(texts, name()) : undefined;

  const edit = (typed: string): void => {
    setName(typed);
    setNext(undefined);
  };
  const preview = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    setHasTriedToSend(true);
    if (nameError(texts, name()) !== undefined) return;
    const result = await answer.waitFor(client.ask("preview-rename", { name: name() }));
    if (result.ok) setNext(result.value);
  };
  const startOver = async (): Promise<void> => {
    // The home page shows the birth of the new body.
    flags.set("birth-shown", false);
    const result = await answer.waitFor(client.ask("rename", { name: name() }));
    if (!result.ok) return flags.set("birth-shown", true);
    flags.set("soul-reminder-closed", false);
    open("home");
  };

  return (
    <form onSubmit={preview} novalidate>
      <h3>{texts.startOver}</h3>
      <p>{texts.whatChanges}</p>
      <label for="new-name">{texts.newName}</label>
      <div class="field-row">
        <input
          id="new-name"
          value={name()}
          maxlength="80"
          autocomplete="off"
          autocapitalize="none"
          spellcheck={false}
          aria-invalid={trouble() !== undefined}
          aria-describedby="new-name-help"
          onInput={({ currentTarget }) => edit(currentTarget.value)}
        />
        <button type="submit" disabled={answer.busy()}>
          {texts.preview}
        </button>
      </div>
      <FieldHelp id="new-name-help" trouble={trouble()} hint={texts.newNameHint} />
      <Show when={next()}>
        {(after) => (
          <>
            <BeforeAndAfter before={client.view.me} after={after()} />
            <NoteLossWarning />
            <p class="buttons">
              <button
                type="button"
                class="danger"
                disabled={answer.busy() || after().same}
                onClick={() => void startOver()}
              >
                {texts.startOverAs(<bdi>{after().name}</bdi>)}
              </button>
            </p>
            <p class="help">{texts.undoHint}</p>
          </>
        )}
      </Show>
      <Answer answer={answer} />
    </form>
  );
};
