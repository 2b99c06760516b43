/** All blocked naras, also those that my nara has forgotten. */
import { For, Show } from "solid-js";
import { blockedName } from "../../base/friend-names.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Face } from "../../components/creature/creature.tsx";
import { hiddenWords } from "../../components/hidden-words.tsx";
import "../moderation/moderation.css";

export const BlockedNaras = () => {
  const { client } = usePage();
  const texts = useTexts("friendship");
  const answer = createAnswer();
  return (
    <Show when={client.view.friends.blocked.length > 0}>
      <section class="group" aria-label={texts.blocked}>
        <h3>{texts.blocked}</h3>
        <For each={client.view.friends.blocked}>
          {(nara) => (
            <div class="setting blocked-nara">
              <Face name={nara.name} looks={nara.card} size={36} />
              <span translate="no">{blockedName(nara)}</span>
              <button
                type="button"
                onClick={() =>
                  void answer.waitFor(client.ask("block", [nara.key, nara.name, false]))
                }
              >
                {texts.unblock}
                {hiddenWords(` ${blockedName(nara)}`)}
              </button>
            </div>
          )}
        </For>
        <Answer answer={answer} />
      </section>
    </Show>
  );
};
