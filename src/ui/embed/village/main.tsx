/**
 * The entry point of the iframe that shows a website village: a separate plaza on which the
 * visitors of an embedding website meet. Each visitor is represented by a guest, which is a nara
 * created for that website. The guest is independent of any nara that the visitor has in the app
 * (docs/explanation/embedding.md).
 *
 * The URL is `/village/VILLAGE`, optionally with `?host=NAME&key=KEY&look=bare`.
 */

import { createEffect, createMemo, createSignal, on, onCleanup, Show } from "solid-js";
import { render } from "solid-js/web";
import type { Catalogue } from "../../../locales/catalogue.ts";
import { loadVillageCatalogue } from "../../../locales/village-catalogue.ts";
import { addressOf, decodeSubject } from "../../../shared/addresses.ts";
import { scenerySvg } from "../../../shared/creature/scenery.ts";
import { previewVillage } from "../../../shared/server-contract.ts";
import { guestWorkerName } from "../../../worker/base/worker-names.ts";
import workerUrl from "../../../worker/host/village-worker.ts?worker&url";
import { connectToHost } from "../../../worker/page/connect.ts";
import { listen } from "../../base/scoped.ts";
import { siteOfFrame } from "../../browser/embedder.ts";
import { Boundary } from "../../components/boundary.tsx";
import { createFeedbackFor } from "../../components/feedback.tsx";
import { DisplayContextProvider } from "../../context/display-context.ts";
import { applyAura } from "../../naras/apply-aura.ts";
import { followHostPage, languageOfFrame, observeMinHeight, postToHostPage } from "../host-page.ts";
import { createGuestAdoption } from "./guest-adoption.ts";
import { createGuestPage, type GuestPage } from "./guest-page.ts";
import { Guests } from "./guests.tsx";
import { KeepOffer, WhoYouAre } from "./kept-offer.tsx";
import { isCompact } from "./places.ts";
import { hereText, neighboursIn } from "./shown-in-village.ts";
import { followHost, type VillageHost } from "./village-host.ts";

/** How long the guest waves after the website has called `wave()`. */
const waveMs = 4000;

interface VillageProps {
  readonly page: GuestPage;
  readonly name: string;
  /** Null if the village has none, and undefined while that is not known. */
  readonly host: VillageHost | null | undefined;
  readonly isBare: boolean;
}

/** Shows the host, this visitor's guest, and the guests of the other current visitors. */
const Village = (props: VillageProps) => {
  const { page } = props;
  const { client, flags } = page;
  const { village: texts, common } = page.catalogue;
  const feedback = createFeedbackFor(client);
  const isHere = createMemo(() => client.host().status === "running");
  const adoption = createGuestAdoption(page, feedback, props.name);
  /** The host is drawn once, also for an owner who has kept it on this website. */
  const kept = () =>
    adoption.kept()?.name === props.host?.nara.name ? undefined : adoption.kept();
  const shownMe = () => kept() ?? client.view.me;
  const [isWaving, setWaving] = createSignal(false);
  const [minHeight, setMinHeight] = createSignal(0);
  const [dialogHeight, setDialogHeight] = createSignal(0);
  const [isSmall, setSmall] = createSignal(false);
  const measure = () => setSmall(isCompact({ width: innerWidth, height: innerHeight }));
  measure();
  listen(window, "resize", measure);
  const isShown = createMemo(() => props.host !== undefined && (isHere() || props.host !== null));
  let main!: HTMLElement;
  let dialog!: HTMLDialogElement;
  followHostPage(() => {
    setWaving(true);
    setTimeout(() => setWaving(false), waveMs);
  });
  // Post only the count and the height. The website may know its visitor's identity, so it must not
  // learn which guest belongs to the visitor.
  createEffect(() => {
    // The first message reveals the iframe, whose layout depends on the host.
    if (props.host === undefined) return;
    const howMany = isHere()
      ? hereText(texts, neighboursIn(client.view, props.host?.nara.name))
      : "";
    postToHostPage(howMany, Math.max(minHeight(), dialogHeight()));
  });

  const aura = createMemo(() => props.host?.nara.aura ?? (isHere() ? shownMe().aura : undefined));
  const scenery = createMemo(() => {
    const colours = aura();
    return colours && !props.isBare ? scenerySvg(colours, "auto") : "";
  });
  createEffect(() => {
    const { style, classList } = document.documentElement;
    const colours = aura();
    if (colours) applyAura(style, colours);
    classList.toggle("bare", props.isBare);
    if (props.isBare) style.setProperty("--hill-near", "transparent");
  });
  createEffect(
    on([isShown, isSmall], ([shows, small]) => {
      if (!shows || small) return setMinHeight(0);
      const parts = main.querySelectorAll(".readers, .stage");
      const observer = observeMinHeight(main, parts, setMinHeight);
      onCleanup(() => observer.disconnect());
    }),
  );
  const explain = (): void => {
    dialog.showModal();
    // Focusing its first button has scrolled past the text.
    dialog.scrollTop = 0;
    if (!isSmall()) setDialogHeight(dialog.scrollHeight);
  };
  const newerDataText = (): string | undefined => {
    const host = client.host();
    const isNewer = host.status === "soul-unreadable" && host.error.code === "storage-newer";
    return isNewer ? page.catalogue.errors["storage-newer"] : undefined;
  };
  const isUnreadable = (): boolean =>
    client.host().status === "soul-unreadable" && !newerDataText();
  const absence = () =>
    isUnreadable()
      ? page.catalogue.unreadable.title
      : (newerDataText() ?? client.hostError() ?? texts.starting);
  const StartAnew = () => (
    <Show when={isUnreadable()}>
      <button type="button" onClick={() => void client.request("startAnew", [])}>
        {page.catalogue.unreadable.confirm}
      </button>
    </Show>
  );
  const Absent = () => (
    <>
      <p role="status">{absence()}</p>
      <StartAnew />
    </>
  );
  const areOthersHidden = (): boolean => flags.has("others-hidden");
  const toggleOthers = (): void => {
    flags.set("others-hidden", !areOthersHidden());
    dialog.close();
  };
  return (
    <main ref={main}>
      <Show when={isShown()} fallback={<Absent />}>
        <Guests
          page={page}
          feedback={feedback}
          shownAs={kept()}
          host={props.host ?? undefined}
          absence={isHere() ? undefined : absence()}
          scenery={scenery()}
          isCompact={isSmall()}
          isWaving={isWaving()}
          areOthersHidden={areOthersHidden()}
          offer={
            // Whoever sees the app's preview already has a nara, which the guest would replace.
            <Show when={props.name !== previewVillage}>
              <KeepOffer page={page} adoption={adoption} feedback={feedback} />
            </Show>
          }
        >
          <StartAnew />
          <button type="button" class="needs-guest" onClick={explain}>
            {texts.whatIsThis}
          </button>
        </Guests>
      </Show>
      <Show when={isHere()}>
        <dialog ref={dialog} aria-label={texts.whatIsThis} onClose={() => setDialogHeight(0)}>
          <WhoYouAre page={page} adoption={adoption} hasHost={Boolean(props.host)} />
          {/* The sandbox allows no forms. */}
          <div class="choices">
            <button type="button" class="primary" onClick={() => dialog.close()}>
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
            <button type="button" onClick={toggleOthers}>
              {areOthersHidden() ? texts.showOthers : texts.hideOthers}
            </button>
          </div>
        </dialog>
      </Show>
    </main>
  );
};

const village = decodeSubject(location.pathname.split("/").at(-1) ?? "");
const query = new URLSearchParams(location.search);
const villageHost = followHost(
  { name: query.get("host") ?? "", key: query.get("key") ?? undefined, site: siteOfFrame(window) },
  // Any website can join the preview's village, but only the app has the iframe's origin.
  village === previewVillage && document.referrer.startsWith(`${location.origin}/`),
);
void loadVillageCatalogue(languageOfFrame(window)).then((catalogue) => {
  const worker = { url: workerUrl, name: guestWorkerName(village) };
  const host = connectToHost(worker, false);
  document.documentElement.lang = catalogue.language;
  document.title = catalogue.embed.villageTitle;
  render(() => {
    const page = createGuestPage(host, catalogue);
    // Of the components here, only `Boundary` reads texts from the context, and those are loaded.
    const display = { ...page, catalogue: catalogue as Pick<Catalogue, "broken"> as Catalogue };
    return (
      <DisplayContextProvider.Provider value={display}>
        <Boundary>
          <Village
            page={page}
            name={village}
            host={villageHost()}
            isBare={query.get("look") === "bare"}
          />
        </Boundary>
      </DisplayContextProvider.Provider>
    );
  }, document.body);
});
