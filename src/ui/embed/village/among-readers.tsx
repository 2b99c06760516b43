/** The page's views for a nara that meets the readers of a website (docs/explanation/embedding.md). */
import { onMount } from "solid-js";
import { homeHref } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { GuardedButton } from "../../components/controls.tsx";
import { Creature } from "../../components/creature.tsx";
import { Dialog } from "../../components/layout.tsx";
import { NaraName } from "../../components/nara-name.tsx";
import { UnsavedText } from "../../features/notebook/data-loss-warnings.tsx";
import { keepSouvenirs } from "../../features/post/souvenir.ts";
import { StorageNotice } from "../../features/settings/storage-notice.tsx";
import { Readers } from "./readers.tsx";

/** Shown instead of the page while the nara of this browser is among the readers of a website. */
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
            onClick={() => void answer.ask("goToVillage", [""])}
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

/**
 * Asks the person whether the nara of this browser shall meet the readers of a website. Its soul stays here
 * (docs/explanation/embedding.md).
 *
 * @param props.website any text, because it comes from the address.
 */
export const MeetReaders = (props: { readonly website: string }) => {
  const { client } = usePage();
  const texts = useTexts("village");
  const firstScreen = useTexts("firstScreen");
  const { me } = client.view;
  const answer = createAnswer();
  const go = () => answer.ask("goToVillage", [props.website]);
  return (
    <Dialog id="readers" title={texts.meetReaders(<bdi translate="no">{props.website}</bdi>)}>
      <section class="found" aria-label={firstScreen.yourNara}>
        <Creature looks={me} />
        <p>{texts.meetExplanation(<NaraName name={me.name} withRealName />)}</p>
        <p>{texts.meetWarning}</p>
        <p class="buttons">
          <GuardedButton isBusy={answer.busy()} onClick={() => void go()}>
            {texts.goThere}
          </GuardedButton>
        </p>
        <Answer answer={answer} />
      </section>
    </Dialog>
  );
};
