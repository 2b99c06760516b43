/** The form that replaces the current nara with a new one. The old one stays (replaced-naras.tsx), or is deleted. */

import { createSignal, onMount, Show } from "solid-js";
import type { CommandResults } from "../../../worker/protocol.ts";
import { TextField, Toggle } from "../../components/controls.tsx";
import { Creature } from "../../components/creature.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { useViews } from "../../navigation/navigation.tsx";
import { FriendsStayWarning, NoteLossWarning } from "../notebook/data-loss-warnings.tsx";
import { erasureScope, useErasureText } from "./erasure-text.ts";
import { isLastKeeper, MembershipNotice } from "./membership-notice.tsx";
import { nameError } from "./settings-input.ts";

/**
 * Replaces the current nara with a new nara under a name that the user chooses, after showing a
 * preview. The appearance, the personality and the key derive from the name, so all of them change.
 */
export const StartOver = () => {
  const { client, drafts, flags, names } = usePage();
  const { open } = useViews();
  const texts = useTexts("name");
  const draft = drafts.open({ kind: "name" });
  const name = (): string => draft.text() ?? "";
  const [error, setError] = createSignal<string>();
  const [next, setNext] = createSignal<CommandResults["previewRename"]>();
  const feedback = createFeedback();
  const { erase } = useViewTexts("devices");
  const describeErasure = useErasureText();
  const [erases, setErases] = createSignal(false);
  const oldName = () => names.shownName(client.view.me.name);
  const edit = (typed: string): void => {
    draft.set(typed || undefined);
    setError(undefined);
    setNext(undefined);
  };
  const preview = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    if (setError(nameError(texts, name())) !== undefined) return;
    const result = await feedback.request("previewRename", [name()]);
    if (result.ok) setNext(result.value);
  };
  const startOver = async (): Promise<void> => {
    // Make the home page play the birth animation for the new nara.
    flags.set("birth-shown", false);
    // The draft belongs to the old nara, and is out of reach afterwards.
    const [chosen, isErased, oldKey] = [name(), erases(), client.view.me.publicKey];
    draft.set(undefined);
    if ((await feedback.request(isErased ? "renameAndErase" : "rename", [chosen])).ok) {
      if (isErased) drafts.discardAllOf(oldKey);
      return open("home");
    }
    draft.set(chosen);
    flags.set("birth-shown", true);
  };
  return (
    <form onSubmit={preview}>
      <p>{texts.whatChanges}</p>
      <p>{client.lacks("sync") ? texts.whatStaysWithoutSync : texts.whatStays}</p>
      <TextField
        label={texts.newName}
        value={name()}
        onInput={edit}
        hint={texts.newNameHint}
        error={error()}
      >
        <button type="submit">{texts.preview}</button>
      </TextField>
      <Show when={next()}>
        {(after) => (
          <div class="found" ref={(box) => onMount(() => box.scrollIntoView({ block: "nearest" }))}>
            <Creature appearance={after()} />
            <p>{texts.comesAlong}</p>
            <Toggle label={erase.button(oldName())} isOn={erases()} onChange={setErases} />
            <Show
              when={erases()}
              fallback={
                <>
                  <p>{texts.undoHint}</p>
                  <FriendsStayWarning />
                </>
              }
            >
              <p class="notice" role="alert">
                {describeErasure(oldName())} {erasureScope(client) === "everywhere" && erase.final}
              </p>
            </Show>
            <NoteLossWarning />
            <MembershipNotice />
            <button
              type="button"
              class="danger"
              disabled={feedback.busy() || after().same || isLastKeeper(client.view)}
              onClick={startOver}
            >
              {texts.startOverAs(after().name)}
            </button>
          </div>
        )}
      </Show>
      <Feedback feedback={feedback} />
    </form>
  );
};
