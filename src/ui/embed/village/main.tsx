/**
 * The frame in which the readers of a website are naras (docs/explanation/embedding.md). Its address is
 * `/village/VILLAGE`, or `/village/VILLAGE?count` to show only how many they are.
 */

import { createEffect, createMemo, createSignal, on, onCleanup, Show } from "solid-js";
import { render } from "solid-js/web";
import type { Cancel } from "../../../nara/base/ports.ts";
import { addressOf, decodeSubject } from "../../../shared/addresses.ts";
import { scenerySvg } from "../../../shared/creature/scenery.ts";
import { shortName } from "../../../shared/short-name.ts";
import { guestWorker } from "../../../worker/base/worker-names.ts";
import { connectToHost } from "../../../worker/page/connect.ts";
import { applyAura } from "../../base/apply-aura.ts";
import { addressOfFrame, followNews } from "../../base/embedding.ts";
import { linkWithSecret } from "../../base/navigation.tsx";
import {
  createPageContext,
  type PageContext,
  PageContextProvider,
  translateDocument,
  usePage,
  useTexts,
} from "../../base/page-context.ts";
import { listen } from "../../base/scoped.ts";
import { type CommandAnswer, createAnswer } from "../../components/answer.tsx";
import { Part } from "../../components/part.tsx";
import { newLinkCode, sendSoul } from "../../features/devices/link-code.ts";
import { followHostPage, languageOfFrame, observeLeastHeight, tellHostPage } from "../host-page.ts";
import { Readers } from "./readers.tsx";
import { hereText, neighboursIn } from "./shown-in-village.ts";

/** How long my nara waves if the website wants it. */
const waveMs = 4000;

/**
 * The guest of this reader, and the naras of the others who read the website now.
 *
 * @param props.isCount shows nothing, and only tells the website how many readers are here
 */
const Village = (props: { readonly name: string; readonly isCount: boolean }) => {
  const page = usePage();
  const { client, flags } = page;
  const texts = useTexts("village");
  const common = useTexts("common");
  const answer = createAnswer();
  const isHere = createMemo(() => client.host().status === "running");
  const guest = createKeptGuest(page, answer, isHere);
  const [isWaving, setWaving] = createSignal(false);
  const [leastHeight, setLeastHeight] = createSignal(0);
  const [dialogHeight, setDialogHeight] = createSignal(0);
  let main!: HTMLElement;
  let dialog!: HTMLDialogElement;
  followHostPage(() => {
    setWaving(true);
    setTimeout(() => setWaving(false), waveMs);
  });
  // The website learns nothing else, because it may know who its reader is.
  createEffect(() => {
    const howMany = isHere() ? hereText(texts, neighboursIn(client.view)) : "";
    tellHostPage(howMany, Math.max(leastHeight(), dialogHeight()));
  });
  if (props.isCount) return null;

  createEffect(() => isHere() && applyAura(document.documentElement.style, client.view.me.aura));
  createEffect(() => {
    if (!isHere()) return;
    const parts = main.querySelectorAll(".readers, .stage");
    const observer = observeLeastHeight(main, parts, setLeastHeight);
    onCleanup(() => observer.disconnect());
  });
  const explain = (): void => {
    dialog.showModal();
    setDialogHeight(dialog.scrollHeight);
  };
  const Absent = () => (
    <Show
      when={client.host().status === "soul-unreadable"}
      fallback={<p role="status">{client.trouble() ?? texts.starting}</p>}
    >
      <p role="status">{page.catalogue.unreadable.title}</p>
      <button type="button" onClick={() => void client.ask("startAnew", [])}>
        {page.catalogue.unreadable.confirm}
      </button>
    </Show>
  );
  const areOthersHidden = (): boolean => flags.has("others-hidden");
  return (
    <main ref={main}>
      <Show when={isHere()} fallback={<Absent />}>
        <div
          class="scenery"
          aria-hidden="true"
          innerHTML={scenerySvg(client.view.me.aura, "auto")}
        />
        <Readers
          answer={answer}
          isWaving={isWaving()}
          areOthersHidden={areOthersHidden()}
          offer={
            <button type="button" disabled={answer.busy()} onClick={() => void guest.keep()}>
              {texts.keep}
            </button>
          }
        >
          <button type="button" onClick={explain}>
            {texts.whatIsThis}
          </button>
        </Readers>
        <dialog ref={dialog} aria-label={texts.whatIsThis} onClose={() => setDialogHeight(0)}>
          <p>
            {texts.explanation(<strong translate="no">{shortName(client.view.me.name)}</strong>)}
          </p>
          <p>{texts.keepExplanation}</p>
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

/**
 * A reader can keep the guest. It then moves to the reader's own page, as to another device. That page opens
 * in a window of its own, so the website cannot cover it, and asks before it accepts the nara. The guest stays
 * here until then, because the reader may close that window. The residents of the server meet it as soon as it
 * lives there. Then this website gets a new guest. Otherwise everybody could see when the nara of that page
 * reads the website.
 *
 * Call it in a component. If the reader wanted to keep the guest, it waits until the guest has moved, and then
 * replaces it. It does not wait while nobody sees the frame.
 */
function createKeptGuest(
  page: Pick<PageContext, "client" | "flags" | "catalogue">,
  answer: CommandAnswer,
  isRunning: () => boolean,
) {
  const { client, flags, catalogue } = page;
  const texts = catalogue.village;
  let stopNews: Cancel | undefined;

  const replaceGuest = async (name: string): Promise<void> => {
    stopFollowing();
    if (!(await answer.ask("startAnew", [])).ok) return;
    flags.set("guest-kept", false);
    answer.show(texts.guestMoved(shortName(name)));
  };
  const stopFollowing = (): void => stopNews?.();
  const follow = (): void => {
    stopFollowing();
    if (!isRunning() || !flags.has("guest-kept") || document.visibilityState === "hidden") return;
    const { name, publicKey } = client.view.me;
    stopNews = followNews(addressOfFrame(name), (atHome) => {
      if (atHome?.publicKey === publicKey) void replaceGuest(name);
    });
  };
  createEffect(on(isRunning, follow));
  listen(document, "visibilitychange", follow);
  onCleanup(stopFollowing);

  return {
    /** Opens the reader's own page. Call it during a click, because browsers allow it only then. */
    async keep(): Promise<void> {
      const code = newLinkCode();
      window.open(linkWithSecret("keep", code), "_blank", "noopener");
      flags.set("guest-kept", true);
      const sending = sendSoul(page, code);
      if (!(await answer.waitFor(sending)).ok) return;
      answer.show(texts.continueInWindow(shortName(client.view.me.name)));
      follow();
    },
  };
}

const village = decodeSubject(location.pathname.split("/").at(-1) ?? "");
void translateDocument(window, languageOfFrame(window)).then((catalogue) => {
  const host = connectToHost(guestWorker(village), false, catalogue.language);
  document.title = catalogue.embed.villageTitle;
  render(
    () => (
      <PageContextProvider.Provider value={createPageContext(host, catalogue)}>
        <Part>
          <Village name={village} isCount={new URLSearchParams(location.search).has("count")} />
        </Part>
      </PageContextProvider.Provider>
    ),
    document.body,
  );
});
