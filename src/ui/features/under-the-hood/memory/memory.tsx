/** Settings and numbers of the memory. */
import { Show } from "solid-js";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { Bar } from "../../../components/bar.tsx";
import { ForgottenEvents } from "./forgotten-events.tsx";
import { MemoryFile } from "./memory-file.tsx";
import "./memory.css";
import { MemoryMode } from "./memory-mode.tsx";

export const Memory = () => {
  const { client } = usePage();
  const texts = useTexts("memory");
  const common = useTexts("common");
  const memory = () => client.view.memory;
  const percent = (): number => (100 * memory().held) / Math.max(1, memory().capacity);
  return (
    <>
      <p>{texts.introduction}</p>
      <div class="fullness">
        <p>
          {texts.fullness(<strong>{common.count(memory().held)}</strong>, memory().capacity)}
          <Show when={memory().hearsay > 0}>
            , <span class="soft">{texts.notSigned(memory().hearsay)}</span>
          </Show>
        </p>
        <Bar percent={percent()} />
      </div>
      <MemoryMode />
      <hr />
      <ForgottenEvents />
      <hr />
      <MemoryFile />
    </>
  );
};
