/**
 * "Keep this nara" in the iframe of a website village (docs/explanation/embedding.md).
 *
 * 1. `keep` encrypts the soul with a one-time code, and uploads it. It opens the app in a new
 *    window, where the reader confirms. A separate window prevents clickjacking by the website.
 * 2. The guest keeps running, because the reader may close that window without confirming.
 * 3. Once the server knows the guest in the app, the iframe stores its public looks, and replaces
 *    its soul. Reusing that would let anybody see when its owner reads the website.
 * 4. From then on, the reader sees the kept nara, and everybody else sees the new guest.
 * 5. Each visit asks the server for the kept nara, without naming the website. If it was deleted, or
 *    its name has passed on, the iframe forgets it.
 */

import { type Accessor, createEffect, createMemo, createSignal, on, onCleanup } from "solid-js";
import { unwrap } from "solid-js/store";
import * as v from "valibot";
import { sleepingGuestSchema } from "../../../app/view/sleeping-guest.ts";
import { appearanceIn } from "../../../nara/base/appearance.ts";
import { shortKeyOf } from "../../../shared/embed-paths.ts";
import { listen, runAfter } from "../../base/scoped.ts";
import { createPageStorage, parseJson } from "../../browser/page-storage.ts";
import type { CommandFeedback } from "../../components/feedback.tsx";
import { createPageVisibility } from "../../connection/page-visibility.ts";
import { newLinkCode, sendSoul } from "../../features/devices/link-code.ts";
import { lookUpNara, subscribeToNara } from "../../navigation/embedding.ts";
import { openKeepLink } from "../../navigation/keep-link.ts";
import type { GuestPage } from "./guest-page.ts";

const { lastSeenAtMs: _, ...looks } = sleepingGuestSchema.entries;
const keptSchema = v.object({ ...looks, publicKey: v.string() });
export type KeptNara = v.InferOutput<typeof keptSchema>;

export interface GuestAdoption {
  /** The nara that the reader has kept in this village. Only the reader may see it. */
  readonly kept: Accessor<KeptNara | undefined>;
  /** Starts the adoption. Must be called during a click, or the browser blocks the new window. */
  keep(): Promise<void>;
}

/** The new window hides the iframe, which waits this long for the confirmation all the same. */
const confirmationMs = 600_000;

/** Must be called in a component. */
export function createGuestAdoption(
  page: GuestPage,
  feedback: CommandFeedback,
  village: string,
): GuestAdoption {
  const { client, flags, names } = page;
  const texts = page.catalogue.village;
  const [kept, setKept] = createKeptNara(village);
  const guestKey = createMemo(() =>
    client.host().status === "running" ? client.view.me.publicKey : undefined,
  );
  const keptKey = createMemo(() => kept()?.publicKey);
  const isVisible = createPageVisibility(document);
  const [isConfirming, setConfirming] = createSignal(false);
  createEffect(() => isConfirming() && runAfter(confirmationMs, () => setConfirming(false)));

  const awaitedKey = createMemo(() =>
    !kept() && flags.has("guest-kept") && (isVisible() || isConfirming()) ? guestKey() : undefined,
  );
  createEffect(
    on(awaitedKey, (publicKey) => {
      if (publicKey === undefined) return;
      const { name } = client.view.me;
      const guest = { name, publicKey, ...structuredClone(appearanceIn(unwrap(client.view.me))) };
      const subject = { name, key: shortKeyOf(publicKey) };
      onCleanup(subscribeToNara(subject, (atHome) => atHome && setKept(guest)));
    }),
  );

  // This also completes an adoption that a closed tab has left half done.
  const hasKeptSoul = createMemo(() => keptKey() !== undefined && keptKey() === guestKey());
  const replaceSoul = async (): Promise<void> => {
    const replaced = await client.request("startAnew", []);
    if (!replaced.ok) feedback.show(replaced.error);
  };
  createEffect(on(hasKeptSoul, (has) => has && void replaceSoul()));

  const earlier = kept();
  if (earlier !== undefined) {
    const subject = { name: earlier.name, key: shortKeyOf(earlier.publicKey) };
    const stop = lookUpNara(subject, (atHome) => {
      if (keptKey() !== earlier.publicKey) return;
      if (atHome === null) setKept(undefined);
      else if (v.is(keptSchema, atHome)) setKept(v.parse(keptSchema, atHome));
    });
    onCleanup(stop);
  }

  createEffect(
    on(
      createMemo(() => guestKey() && !hasKeptSoul() && kept()?.name),
      (name) => {
        if (name)
          feedback.show(texts[earlier ? "welcomeBack" : "guestMoved"](names.shownName(name)));
      },
    ),
  );

  return {
    kept,
    async keep() {
      const code = newLinkCode();
      openKeepLink(window, code);
      flags.set("guest-kept", true);
      setConfirming(true);
      if ((await feedback.waitFor(sendSoul(page, code))).ok && !kept())
        feedback.show(texts.continueInWindow(names.shownName(client.view.me.name)));
    },
  };
}

/** Holds the kept nara for all tabs, or for this page alone if storage is denied. */
function createKeptNara(village: string) {
  const storage = createPageStorage(window);
  const key = `kept-in-${village}`;
  const read = (): KeptNara | undefined => {
    const stored = v.safeParse(keptSchema, parseJson(storage.read(key)));
    return stored.success ? stored.output : undefined;
  };
  const [kept, setKept] = createSignal(read());
  listen(window, "storage", (event: StorageEvent) => event.key?.endsWith(key) && setKept(read()));
  const store = (nara: KeptNara | undefined): void => {
    storage.write(key, nara && JSON.stringify(nara));
    setKept(nara);
  };
  return [kept, store] as const;
}
