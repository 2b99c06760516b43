/** All muted naras, also those that my nara has forgotten. */
import { For, Show } from "solid-js";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { hiddenWords } from "../../components/hidden-words.tsx";

export const MutedNaras = () => {
  const { client } = usePage();
  const texts = useTexts("friendship");
  const answer = createAnswer();
  return (
    <Show when={client.view.friends.muted.length > 0}>
      <section class="group" aria-label={texts.muted}>
        <h3>{texts.muted}</h3>
        <For each={client.view.friends.muted}>
          {(one) => (
            <div class="setting">
              <span translate="no">{one.name}</span>
              <button
                type="button"
                onClick={() => void answer.waitFor(client.ask("mute", [one.key, one.name, false]))}
              >
                {texts.unmute}
                {hiddenWords(` ${one.name}`)}
              </button>
            </div>
          )}
        </For>
        <Answer answer={answer} />
      </section>
    </Show>
  );
};
