/** Offers to bring back the naras that were replaced in the last day. */
import { For, Show } from "solid-js";
import { usePage, useTexts } from "../../app/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Creature } from "../../components/creature/creature.tsx";
import { NoteLossWarning } from "../me/notebook/note-loss-warning.tsx";
import { fetchReplacedNaras } from "./fetch-replaced-naras.ts";
import "./replaced-naras.css";

export const ReplacedNaras = (props: { readonly onDone?: () => void }) => {
  const { client, now } = usePage();
  const texts = useTexts("name");
  const common = useTexts("common");
  const replaced = fetchReplacedNaras(client);
  const answer = createAnswer();
  const bringBack = async (id: string): Promise<void> => {
    const result = await answer.waitFor(client.ask("bring-back-replaced", { id }));
    if (result.ok) props.onDone?.();
  };
  return (
    <>
      <Show when={replaced()?.length}>
        <section class="found" aria-label={texts.replacedNaras}>
          <p>{texts.aboutReplaced}</p>
          <NoteLossWarning />
          <ul class="replaced-naras">
            <For each={replaced()}>
              {(nara) => (
                <li>
                  <Creature looks={nara} asleep />
                  <button
                    type="button"
                    disabled={answer.busy()}
                    onClick={() => void bringBack(nara.id)}
                  >
                    {texts.bringBack(<bdi>{nara.name}</bdi>)}
                  </button>
                  <span class="soft">
                    {texts.replacedWhen(common.timeAgo(now(), nara.replacedAtMs))}
                  </span>
                </li>
              )}
            </For>
          </ul>
        </section>
      </Show>
      <Answer answer={answer} />
    </>
  );
};
