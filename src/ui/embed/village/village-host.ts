/**
 * The host of a website village: the nara of the website's owner. It lives in its own village on the
 * server, so the iframe follows it as an embed of a single nara does, and needs no guest for that.
 */

import { type Accessor, createSignal } from "solid-js";
import type { EmbeddedNara } from "../../../app/view/view.ts";
import { publicName, type ShownName } from "../../../shared/display-name.ts";
import type { EmbedSubject } from "../../../shared/embed-paths.ts";
import { lookUpNara } from "../../navigation/embedding.ts";
import { followWhileInView, sendPat } from "../shown-nara.ts";

export interface VillageHost {
  readonly nara: EmbeddedNara;
  readonly shownName: ShownName;
  readonly subject: EmbedSubject;
  /** False while its state may be outdated. */
  readonly isConnected: boolean;
  /** Returns whether the server has accepted the greeting. */
  greet(): Promise<boolean>;
}

/** How long the readers wait for the host. If it comes later, it joins them. */
const hostTimeoutMs = 4000;

/**
 * Follows the host that the iframe's address names. The accessor returns null if there is none, and
 * undefined while that is not known.
 *
 * @param subject its `site` is absent if the browser does not reveal it
 * @param isPreview true for the app's preview, which needs no listed site
 */
export function followHost(
  subject: EmbedSubject,
  isPreview: boolean,
): Accessor<VillageHost | null | undefined> {
  const warn = (reason: string): void =>
    console.warn(`nara-embed: the host "${subject.name}" is not shown, because ${reason}.`);
  if (subject.name === "") return () => null;
  if (!isPreview && subject.site === undefined) {
    warn("this page has no host name, or the browser withholds it");
    return () => null;
  }
  const asked = isPreview ? { ...subject, site: undefined } : subject;
  const [host, setHost] = createSignal<VillageHost | null>();
  let isExplained = false;
  followWhileInView(
    asked,
    (nara) => {
      setHost(
        nara && {
          nara,
          shownName: publicName(nara),
          subject,
          isConnected: true,
          greet: () => sendPat(asked),
        },
      );
      if (!nara && !isExplained) void explainAbsence(asked).then(warn);
      isExplained = !nara;
    },
    () => setHost((known) => (known ? { ...known, isConnected: false } : null)),
  );
  setTimeout(() => setHost((known) => known ?? null), hostTimeoutMs);
  return host;
}

async function explainAbsence({ name, key, site }: EmbedSubject): Promise<string> {
  if (await isKnown({ name, key })) return `its owner has not listed ${site} under Me › Embed`;
  if (key && (await isKnown({ name }))) return "nara-key is not the key of the nara with this name";
  return "the server does not know it. It may be misspelt, deleted, expired or blocked";
}

const isKnown = (subject: EmbedSubject): Promise<boolean> =>
  new Promise((resolve) => lookUpNara(subject, (nara) => resolve(Boolean(nara?.aura.primary))));
