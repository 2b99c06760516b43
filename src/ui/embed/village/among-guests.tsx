/**
 * The screens with which the user takes their own nara to a website village. A website village is a
 * separate plaza for a website that embeds naras. Each visitor of that website appears there as a
 * nara, called a guest (docs/explanation/embedding.md).
 */

import { onMount, Show } from "solid-js";
import { GuardedButton } from "../../components/controls.tsx";
import { Creature } from "../../components/creature.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { Dialog } from "../../components/layout.tsx";
import { NaraName } from "../../components/nara-name.tsx";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { UnsavedText } from "../../features/notebook/data-loss-warnings.tsx";
import { StorageNotice } from "../../features/settings/storage-notice.tsx";
import { homeHref } from "../../navigation/page-address.ts";
import { Guests } from "./guests.tsx";

/** Replaces the app while the user's nara is visiting a website village. */
export const AmongGuests = (props: { readonly website: string }) => {
  const page = usePage();
  const { client } = page;
  const texts = useViewTexts("village");
  const catalogue = { ...page.catalogue, village: texts, embed: useViewTexts("embed") };
  const feedback = createFeedback();
  // Reset the URL to Home, so that the dialog that started the visit does not reopen when the nara
  // returns.
  onMount(() => history.replaceState({ sheets: 0 }, "", homeHref));
  return (
    <main class="among-readers">
      <h1>
        {texts.amongGuests(
          <NaraName name={client.view.me.name} />,
          <bdi translate="no">{props.website}</bdi>,
        )}
      </h1>
      <p>{texts.keepPageOpen}</p>
      <Guests
        page={{ ...page, catalogue }}
        feedback={feedback}
        offer={
          <button
            type="button"
            disabled={feedback.busy()}
            onClick={() => void feedback.request("goToVillage", [undefined])}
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
 * A dialog that asks the user to confirm that the nara should visit a website village. The soul
 * stays in this page, and never enters the website's iframe.
 *
 * @param props.website untrusted, because it comes from the URL
 */
export const MeetGuests = (props: { readonly website: string }) => {
  const { client } = usePage();
  const texts = useViewTexts("village");
  const { me } = client.view;
  const feedback = createFeedback();
  // Every full server hosts them, even one that withholds `embeds` for lack of residents.
  const hasWebsiteVillages = (): boolean => !client.lacks("linking");
  const go = () => feedback.request("goToVillage", [props.website]);
  return (
    <Dialog id="readers" title={texts.meetGuests(<bdi translate="no">{props.website}</bdi>)}>
      <Show when={hasWebsiteVillages()} fallback={<p>{texts.notOffered}</p>}>
        <div class="found">
          <Creature appearance={me} />
          <p>{texts.meetExplanation(<NaraName name={me.name} withRealName />)}</p>
          <p>{texts.meetWarning}</p>
          <p class="buttons">
            <GuardedButton isBusy={feedback.busy()} onClick={() => void go()}>
              {texts.goThere}
            </GuardedButton>
          </p>
          <Feedback feedback={feedback} />
        </div>
      </Show>
    </Dialog>
  );
};
