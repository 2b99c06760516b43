/** Shown instead of the page while the nara of this browser is among the readers of a website. */
import { onMount } from "solid-js";
import { homeHref } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { createAnswer } from "../../components/answer.tsx";
import { NaraName } from "../../components/nara-name.tsx";
import { UnsavedText } from "../../features/notebook/unsaved-text.tsx";
import { keepSouvenirs } from "../../features/post/album/keep-souvenirs.ts";
import { StorageNotice } from "../../features/settings/storage-notice.tsx";
import { Readers } from "./readers.tsx";

export const AmongReaders = (props: { readonly website: string }) => {
  const { client } = usePage();
  const texts = useTexts("village");
  const answer = createAnswer();
  keepSouvenirs();
  // A sheet that was open must not open again when the nara is back from the website.
  onMount(() => history.replaceState({ sheets: 0 }, "", homeHref));
  return (
    <main class="among-readers">
      <h1>
        {texts.amongReaders(
          <NaraName name={client.view.me.name} />,
          <bdi translate="no">{props.website}</bdi>,
        )}
      </h1>
      <p>{texts.keepPageOpen}</p>
      <Readers
        answer={answer}
        offer={
          <button
            type="button"
            disabled={answer.busy()}
            onClick={() => void answer.waitFor(client.ask("go-to-village", { village: "" }))}
          >
            {texts.goHome}
          </button>
        }
      />
      <StorageNotice />
      <UnsavedText />
    </main>
  );
};
