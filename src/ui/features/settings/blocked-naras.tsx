/** All blocked naras, also those that my nara has forgotten. */
import { For, Show } from "solid-js";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { hiddenWords } from "../../components/hidden-words.tsx";

export const BlockedNaras = () => {
  const { client } = usePage();
  const texts = useTexts("friendship");
  const answer = createAnswer();
  return (
    <Show when={client.view.friends.blocked.length > 0}>
      <section class="group" aria-label={texts.blocked}>
        <h3>{texts.blocked}</h3>
        <For each={client.view.friends.blocked}>
          {(one) => (
            <div class="setting">
              <span translate="no">{one.name}</span>
              <button
                type="button"
                onClick={() => void answer.waitFor(client.ask("block", [one.key, one.name, false]))}
              >
                {texts.unblock}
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
