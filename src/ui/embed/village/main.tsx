/**
 * The entry point of the iframe that shows a website village: a separate plaza on which the
 * visitors of an embedding website meet. Each visitor is represented by a guest, which is a nara
 * created for that website. The guest is independent of any nara that the visitor has in the app
 * (docs/explanation/embedding.md).
 *
 * The URL is `/village/VILLAGE`.
 */

import { createEffect, createMemo, createSignal, onCleanup, Show } from "solid-js";
import { render } from "solid-js/web";
import type { Catalogue } from "../../../locales/catalogue.ts";
import { loadVillageCatalogue } from "../../../locales/village-catalogue.ts";
import { addressOf, decodeSubject } from "../../../shared/addresses.ts";
import { scenerySvg } from "../../../shared/creature/scenery.ts";
import { previewVillage } from "../../../shared/server-contract.ts";
import { guestWorkerName } from "../../../worker/base/worker-names.ts";
import workerUrl from "../../../worker/host/village-worker.ts?worker&url";
import { connectToHost } from "../../../worker/page/connect.ts";
import { Boundary } from "../../components/boundary.tsx";
import { createFeedbackFor } from "../../components/feedback.tsx";
import { DisplayContextProvider } from "../../context/display-context.ts";
import { applyAura } from "../../naras/apply-aura.ts";
import { followHostPage, languageOfFrame, observeMinHeight, postToHostPage } from "../host-page.ts";
import { createGuestAdoption } from "./guest-adoption.ts";
import { createGuestPage, type GuestPage } from "./guest-page.ts";
import { Guests } from "./guests.tsx";
import { KeepOffer, WhoYouAre } from "./kept-offer.tsx";
import { hereText, neighboursIn } from "./shown-in-village.ts";

/** How long the guest waves after the website has called `wave()`. */
const waveMs = 4000;

/** Shows this visitor's guest, and the guests of the other current visitors. */
const Village = (props: { readonly page: GuestPage; readonly name: string }) => {
  const { page } = props;
  const { client, flags } = page;
  const { village: texts, common } = page.catalogue;
  const feedback = createFeedbackFor(client);
  const isHere = createMemo(() => client.host().status === "running");
  const adoption = createGuestAdoption(page, feedback, props.name);
  const shownMe = () => adoption.kept() ?? client.view.me;
  const [isWaving, setWaving] = createSignal(false);
  const [minHeight, setMinHeight] = createSignal(0);
  const [dialogHeight, setDialogHeight] = createSignal(0);
  let main!: HTMLElement;
  let dialog!: HTMLDialogElement;
  followHostPage(() => {
    setWaving(true);
    setTimeout(() => setWaving(false), waveMs);
  });
  // Post only the count and the height. The website may know its visitor's identity, so it must not
  // learn which guest belongs to the visitor.
  createEffect(() => {
    const howMany = isHere() ? hereText(texts, neighboursIn(client.view)) : "";
    postToHostPage(howMany, Math.max(minHeight(), dialogHeight()));
  });

  createEffect(() => isHere() && applyAura(document.documentElement.style, shownMe().aura));
  createEffect(() => {
    if (!isHere()) return;
    const parts = main.querySelectorAll(".readers, .stage");
    const observer = observeMinHeight(main, parts, setMinHeight);
    onCleanup(() => observer.disconnect());
  });
  const explain = (): void => {
    dialog.showModal();
    setDialogHeight(dialog.scrollHeight);
  };
  const newerDataText = (): string | undefined => {
    const host = client.host();
    const isNewer = host.status === "soul-unreadable" && host.error.code === "storage-newer";
    return isNewer ? page.catalogue.errors["storage-newer"] : undefined;
  };
  const Absent = () => (
    <Show
      when={client.host().status === "soul-unreadable" && !newerDataText()}
      fallback={<p role="status">{newerDataText() ?? client.hostError() ?? texts.starting}</p>}
    >
      <p role="status">{page.catalogue.unreadable.title}</p>
      <button type="button" onClick={() => void client.request("startAnew", [])}>
        {page.catalogue.unreadable.confirm}
      </button>
    </Show>
  );
  const areOthersHidden = (): boolean => flags.has("others-hidden");
  return (
    <main ref={main}>
      <Show when={isHere()} fallback={<Absent />}>
        <div class="scenery" aria-hidden="true" innerHTML={scenerySvg(shownMe().aura, "auto")} />
        <Guests
          page={page}
          feedback={feedback}
          shownAs={adoption.kept()}
          isWaving={isWaving()}
          areOthersHidden={areOthersHidden()}
          offer={
            // Whoever sees the app's preview already has a nara, which the guest would replace.
            <Show when={props.name !== previewVillage}>
              <KeepOffer page={page} adoption={adoption} feedback={feedback} />
            </Show>
          }
        >
          <button type="button" onClick={explain}>
            {texts.whatIsThis}
          </button>
        </Guests>
        <dialog ref={dialog} aria-label={texts.whatIsThis} onClose={() => setDialogHeight(0)}>
          <WhoYouAre page={page} adoption={adoption} />
          <form method="dialog">
            <button type="submit" class="primary">
              {common.close}
            </button>
            <a
              class="button"
              href={addressOf("readers", props.name)}
              target="_blank"
              rel="noopener"
              onClick={() => dialog.close()}
            >
              {texts.bringOwn}
            </a>
            <button type="submit" onClick={() => flags.set("others-hidden", !areOthersHidden())}>
              {areOthersHidden() ? texts.showOthers : texts.hideOthers}
            </button>
          </form>
        </dialog>
      </Show>
    </main>
  );
};

const village = decodeSubject(location.pathname.split("/").at(-1) ?? "");
void loadVillageCatalogue(languageOfFrame(window)).then((catalogue) => {
  const worker = { url: workerUrl, name: guestWorkerName(village) };
  const host = connectToHost(worker, false);
  document.documentElement.lang = catalogue.language;
  document.title = catalogue.embed.villageTitle;
  render(() => {
    const page = createGuestPage(host, catalogue);
    // Of the components here, only `Boundary` reads texts from the context, and those are loaded.
    const display = { ...page, catalogue: catalogue as Catalogue };
    return (
      <DisplayContextProvider.Provider value={display}>
        <Boundary>
          <Village page={page} name={village} />
        </Boundary>
      </DisplayContextProvider.Provider>
    );
  }, document.body);
});
