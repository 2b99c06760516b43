/** Shows, exports and imports the soul. */
import { createEffect, createSignal, on, Show } from "solid-js";
import { useViews } from "../../app/navigation.tsx";
import { usePage, useTexts } from "../../app/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { strong } from "../../components/emphasis.tsx";
import { shortened } from "../../components/shortened.ts";
import { ImportSoul } from "./import-soul.tsx";
import { createSoulExport } from "./soul-export.ts";

export const Soul = () => {
  const page = usePage();
  const texts = useTexts("soul");
  const { client } = page;
  const { open } = useViews();
  const [shown, setShown] = createSignal("");
  const [importing, setImporting] = createSignal(false);
  const answer = createAnswer();
  const soulExport = createSoulExport(texts, page, answer);

  // Another nara has another soul, so the shown one is hidden.
  createEffect(
    on(
      () => client.view.me.id,
      () => setShown(""),
      { defer: true },
    ),
  );

  const reveal = async (): Promise<void> => {
    if (shown() !== "") setShown("");
    else setShown((await soulExport.read())?.soul ?? "");
  };

  return (
    <>
      <p>{texts.introduction(strong, <bdi>{client.view.me.name}</bdi>)}</p>
      <p class="soul-text" data-hidden={shown() === "" ? "" : undefined}>
        <Show when={shown()} fallback={<span>{"• ".repeat(27)}</span>}>
          <code>{shown()}</code>
        </Show>
      </p>
      <p class="buttons">
        <button type="button" class="primary" onClick={() => void soulExport.download()}>
          {texts.saveAsFile}
        </button>
        <button type="button" onClick={() => void soulExport.copy()}>
          {texts.copy}
        </button>
        <button type="button" aria-pressed={shown() !== ""} onClick={() => void reveal()}>
          {shown() === "" ? texts.show : texts.hide}
        </button>
      </p>
      <Answer answer={answer} />
      <dl class="facts">
        <div>
          <dt>{texts.publicKey}</dt>
          <dd>
            <code>{shortened(client.view.me.publicKey)}</code>
          </dd>
        </div>
        <div>
          <dt>{texts.id}</dt>
          <dd>
            <code>{shortened(client.view.me.id)}</code>
          </dd>
        </div>
        <div>
          <dt>{texts.bond}</dt>
          <dd>
            {client.view.me.bondValid
              ? `${client.view.me.gemstone} ${texts.validBond}`
              : `👤 ${texts.brokenBond}`}
          </dd>
        </div>
      </dl>
      <hr />
      <Show
        when={importing()}
        fallback={
          <button type="button" onClick={() => setImporting(true)}>
            {texts.importAnother}
          </button>
        }
      >
        <ImportSoul
          presentName={client.view.me.name}
          onCancel={() => setImporting(false)}
          onDone={() => open("home")}
        />
      </Show>
    </>
  );
};
