/** The setting for the size of the memory. */
import { createSignal, For, Show } from "solid-js";
import {
  type MemoryChoice,
  maxMemoryEvents,
  minMemoryEvents,
} from "../../../../worker/protocol.ts";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { createAnswer, SaveButton } from "../../../components/answer.tsx";
import { Choice } from "../../settings/choice.tsx";
import { FieldHelp } from "../../settings/field-help.tsx";

const modes = ["short", "medium", "hog", "custom"] as const;

export const MemoryMode = () => {
  const { client } = usePage();
  const texts = useTexts("memory");
  const [mode, setMode] = createSignal<MemoryChoice["mode"]>(client.settings().memory.mode);
  const [number, setNumber] = createSignal(String(client.settings().memory.maxEvents));
  const [hasTriedToSend, setHasTriedToSend] = createSignal(false);
  const answer = createAnswer();
  const maxEvents = (): number => Number(number().replace(/\s/g, ""));
  const trouble = (): string | undefined => {
    if (!hasTriedToSend() || mode() !== "custom") return undefined;
    const isGood = Number.isInteger(maxEvents()) && maxEvents() >= minMemoryEvents;
    if (isGood && maxEvents() <= maxMemoryEvents) return undefined;
    return texts.size.badNumber(minMemoryEvents, maxMemoryEvents);
  };

  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    setHasTriedToSend(true);
    if (trouble() !== undefined) return;
    const choice: MemoryChoice = {
      mode: mode(),
      maxEvents: mode() === "custom" ? maxEvents() : client.settings().memory.maxEvents,
    };
    const result = await answer.waitFor(
      client.ask("change-setting", { setting: "memory", value: choice }),
    );
    if (result.ok) answer.show(texts.size.saved(client.view.memory.capacity));
  };

  return (
    <form onSubmit={submit} novalidate>
      <fieldset>
        <legend>{texts.size.title}</legend>
        <Choice group="memory" chosen={mode() === "auto"} onChoose={() => setMode("auto")}>
          {texts.size.automatic}
          <Show when={client.settings().memory.mode === "auto"}>
            {" "}
            <span class="soft">({texts.size.automaticMode[client.view.memory.mode]})</span>
          </Show>
        </Choice>
        <For each={modes}>
          {(option) => (
            <Choice group="memory" chosen={mode() === option} onChoose={() => setMode(option)}>
              {texts.size.modes[option]}
            </Choice>
          )}
        </For>
      </fieldset>
      <Show when={mode() === "custom"}>
        <label for="memory-number">{texts.size.number}</label>
        <input
          id="memory-number"
          value={number()}
          inputmode="numeric"
          maxlength="12"
          autocomplete="off"
          aria-invalid={trouble() !== undefined}
          aria-describedby="memory-help"
          onInput={({ currentTarget }) => setNumber(currentTarget.value)}
        />
        <FieldHelp id="memory-help" trouble={trouble()} hint={texts.size.numberHint} />
      </Show>
      <SaveButton answer={answer} />
    </form>
  );
};
