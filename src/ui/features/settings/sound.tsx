/** Turns sound and vibration on or off. They belong to this browser, and change at once. */
import { For } from "solid-js";
import { usePage, useTexts } from "../../app/page-context.ts";
import { Choice } from "./choice.tsx";

export const Sound = () => {
  const { flags } = usePage();
  const texts = useTexts("sound");
  const offered = "vibrate" in navigator ? (["sound", "vibration"] as const) : (["sound"] as const);
  return (
    <fieldset>
      <legend>{texts.title}</legend>
      <For each={offered}>
        {(flag) => (
          <Choice chosen={flags.has(flag)} onChoose={(isOn) => flags.set(flag, isOn)}>
            {texts[flag]}
          </Choice>
        )}
      </For>
      <p class="help">{texts.help}</p>
    </fieldset>
  );
};
