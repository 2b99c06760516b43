/** Starts over under a new name, and offers the way back to naras that were replaced in the last day. */

import { createSignal, For, onMount, Show } from "solid-js";
import type { CommandResults } from "../../../worker/protocol.ts";
import { useViews } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Creature } from "../../components/creature/creature.tsx";
import { TextField } from "../../components/fields.tsx";
import { FriendsStayWarning } from "../../components/friends-stay-warning.tsx";
import { NoteLossWarning } from "../notebook/note-loss-warning.tsx";
import { fetchReplacedNaras } from "./fetch-replaced-naras.ts";
import { nameError } from "./name-error.ts";

/** The body, the character and the key follow from the name, so all of them change. */
export const StartOver = () => {
  const { client, flags } = usePage();
  const { open } = useViews();
  const texts = useTexts("name");
  const [name, setName] = createSignal("");
  const [trouble, setTrouble] = createSignal<string>();
  const [next, setNext] = createSignal<CommandResults["preview-rename"]>();
  const answer = createAnswer();
  const edit = (typed: string): void => {
    setName(typed);
    setTrouble(undefined);
    setNext(undefined);
  };
  const preview = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    if (setTrouble(nameError(texts, name())) !== undefined) return;
    const result = await answer.waitFor(client.ask("preview-rename", { name: name() }));
    if (result.ok) setNext(result.value);
  };
  const startOver = async (): Promise<void> => {
    // The home page shows the birth of the new body.
    flags.set("birth-shown", false);
    const result = await answer.waitFor(client.ask("rename", { name: name() }));
    if (!result.ok) return void flags.set("birth-shown", true);
    open("home");
  };
  return (
    <form onSubmit={preview}>
      <p>{texts.whatChanges}</p>
      <p>{texts.whatStays}</p>
      <TextField
        label={texts.newName}
        value={name()}
        onInput={edit}
        hint={texts.newNameHint}
        trouble={trouble()}
      >
        <button type="submit">{texts.preview}</button>
      </TextField>
      <Show when={next()}>
        {(after) => (
          <div class="found" ref={(box) => onMount(() => box.scrollIntoView({ block: "nearest" }))}>
            <Creature looks={after()} />
            <p>{texts.undoHint}</p>
            <NoteLossWarning />
            <FriendsStayWarning />
            <button
              type="button"
              class="danger"
              disabled={answer.busy() || after().same}
              onClick={startOver}
            >
              {texts.startOverAs(after().name)}
            </button>
          </div>
        )}
      </Show>
      <Answer answer={answer} />
    </form>
  );
};

export const ReplacedNaras = (props: { readonly onDone?: () => void }) => {
  const { client, now } = usePage();
  const texts = useTexts("name");
  const { timeAgo } = useTexts("common");
  const replaced = fetchReplacedNaras(client);
  const answer = createAnswer();
  const bringBack = async (id: string): Promise<void> => {
    if ((await answer.waitFor(client.ask("bring-back-replaced", { id }))).ok) props.onDone?.();
  };
  return (
    <Show when={replaced()?.length}>
      <section class="found" aria-label={texts.replacedNaras}>
        <Show when={replaced()?.some(({ isPinned }) => !isPinned)}>
          <p>{texts.aboutReplaced}</p>
        </Show>
        <NoteLossWarning />
        <FriendsStayWarning />
        <For each={replaced()}>
          {(nara) => (
            <p class="replaced">
              <Creature looks={nara} asleep />
              <span>
                <button type="button" disabled={answer.busy()} onClick={() => bringBack(nara.id)}>
                  {texts.bringBack(nara.name)}
                </button>
                <small>
                  {nara.isPinned
                    ? texts.pinned
                    : texts.replacedWhen(timeAgo(now(), nara.replacedAtMs))}
                </small>
              </span>
            </p>
          )}
        </For>
        <Answer answer={answer} />
      </section>
    </Show>
  );
};
