/**
 * The last step of every sign-in: shows the nara that was found, and asks for confirmation.
 *
 * Any website can open a sign-in link to a nara that it controls, and can give that nara the user's
 * nickname. The prompt therefore asks where the link came from, unless the browser attests that. It
 * also says if the nara differs from the one on this device, which the host decides by comparing souls.
 */

import { onMount, Show } from "solid-js";
import type { CommandResults } from "../../../worker/protocol.ts";
import { saveBackup } from "../../components/backups.ts";
import { GuardedButton } from "../../components/controls.tsx";
import { Creature } from "../../components/creature.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { useTexts } from "../../context/display-context.ts";
import { type SignInSource, usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { subscribeToNara } from "../../navigation/embedding.ts";
import { websiteIn } from "../../navigation/keep-link.ts";
import { LinkButton } from "../../navigation/navigation.tsx";
import { currentAddress } from "../../navigation/page-address.ts";
import type { UnwrappedNara } from "../devices/link-code.ts";
import { NoteLossWarning } from "../notebook/data-loss-warnings.tsx";

export interface SignInCandidate extends UnwrappedNara {
  /** The user data of a backup file. */
  readonly userData?: string | undefined;
  /** How many records of a backup file cannot be restored. */
  readonly damage?: CommandResults["readBackup"]["damage"];
  /** The query of a guest's link, if that is genuine (keep-link.ts). */
  readonly keepQuery?: string | undefined;
}

interface ConfirmNaraProps {
  readonly nara: SignInCandidate;
  readonly source: SignInSource;
  readonly onDone: () => void;
  readonly onCancel: () => void;
}

export const ConfirmNara = ({ nara, source, onDone, onCancel }: ConfirmNaraProps) => {
  const page = usePage();
  const { client, flags, names, pageStorage } = page;
  const { found: texts } = useViewTexts("devices");
  const adoption = useTexts("adoption");
  const backup = useTexts("backup");
  const [, setLastSignIn] = page.lastSignIn;
  const feedback = createFeedback();
  const prompt = source === "guest" ? adoption : texts;
  const { soul, name, userData, replaces, keepQuery } = nara;
  const caution = [keepQuery ? "" : prompt.caution, source === "guest" ? adoption.sameName : ""];
  // Guests have no nicknames, so this one would be forged.
  const nickname = source === "guest" ? undefined : nara.nickname;
  // Beside another nara, an ambiguous nickname is followed by the real name.
  const shownName = (replaces === undefined ? names.bareName : names.shownName)({ name, nickname });

  /** An unused nara can be brought back in Settings, but is not worth a notice on Home. */
  const dismissUndoNotice = async (unusedName: string | undefined): Promise<void> => {
    const archive = await client.request("listReplacedNaras", []);
    const unused = archive.ok ? archive.value.find(({ name }) => name === unusedName) : undefined;
    if (unused !== undefined) flags.set(`undo-notice-closed-${unused.replacedAtMs}`, true);
  };

  const accept = async (): Promise<void> => {
    flags.set("birth-shown", true);
    flags.set("name-asked", source !== "guest");
    if (source !== "guest") flags.set("introduced", true);
    const address = currentAddress();
    const previousName = client.host().status === "running" ? client.view.me.name : undefined;
    // Home reads this as soon as the nara appears, which is before the import ends.
    if (keepQuery && websiteIn(keepQuery).origin)
      pageStorage.write(`kept-on-${nara.id}`, keepQuery);
    const result = await feedback.request("importSoul", [{ soul, name, userData }]);
    const error = result.ok ? undefined : String(result.error);
    const restored = source === "soul" && !nara.same ? "pending" : undefined;
    // The nara may be running although its backup could not be merged.
    if (client.host().status === "running" && client.view.me.id === nara.id)
      setLastSignIn({ naraId: nara.id, nickname, source, restored, error });
    if (!result.ok) return;
    if (!nara.same) flags.set("recovered", nara.isLinked === undefined);
    if (replaces === undefined) await dismissUndoNotice(previousName);
    if (source === "guest") letServerRemember(name);
    // The nara appears before the import ends, so the user may already have opened another view.
    if (currentAddress() === address) onDone();
  };

  let section!: HTMLElement;
  // The control that had the focus has just been removed.
  onMount(() => section.focus());
  return (
    <section class="found candidate" aria-label={texts.title} tabindex="-1" ref={section}>
      <Creature appearance={nara} />
      <p class="candidate-name" translate="no">
        <bdi>{names.bareName({ name, nickname })}</bdi> <small>{name}</small>
      </p>
      <p role="status">
        {nara.same ? texts.same : caution.join(" ").trim()} {nara.bondValid || backup.brokenBond}
      </p>
      <Show when={nara.damage}>
        {(damage) => (
          <p class="notice" role="alert">
            {backup.damage(damage())}{" "}
            {userData === undefined ? backup.soulIsIntact : backup.restIsIntact}
          </p>
        )}
      </Show>
      <Show when={replaces ? names.shownName(replaces) : undefined}>
        {(currentName) => (
          <p class="notice">
            {texts.replaces(currentName())}{" "}
            <LinkButton onClick={() => saveBackup(page, feedback)}>
              {backup.savePresent(currentName())}
            </LinkButton>
          </p>
        )}
      </Show>
      <NoteLossWarning />
      <GuardedButton isBusy={feedback.busy()} onClick={() => void accept()}>
        {prompt.accept(shownName)}
      </GuardedButton>
      <LinkButton onClick={onCancel}>{texts.cancel}</LinkButton>
      <Feedback feedback={feedback} />
    </section>
  );
};

/**
 * Makes the server remember an adopted guest. The website's embed may ask the server weeks later
 * whether its guest was adopted (embed/village/guest-adoption.ts). The server persists only naras that a
 * client has requested, so this function subscribes to the nara until the server knows its aura.
 */
function letServerRemember(name: string): void {
  const stop = subscribeToNara({ name }, (nara) => {
    if (nara !== null && nara.aura.primary !== "") stop();
  });
}
