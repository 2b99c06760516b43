/**
 * The controls for signing out, which removes the nara from this device, and for deleting the nara
 * everywhere.
 */

import { createEffect, createResource, createSignal, on, Show } from "solid-js";
import type { ShownName } from "../../../shared/display-name.ts";
import { saveBackup } from "../../components/backups.ts";
import { Toggle } from "../../components/controls.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import {
  canSync,
  countPasskeysHere,
  hasRecoveryLink,
  type ShownResult,
} from "../../connection/nara-client.ts";
import { fetchOperatorInfo } from "../../connection/operator-info.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { ShownCode } from "../devices/codes.tsx";
import { createRecoveryLink } from "../devices/recovery-options.tsx";
import { NoteLossWarning } from "../notebook/data-loss-warnings.tsx";
import { erasureScope, useErasureText } from "./erasure-text.ts";
import { isLastKeeper, MembershipNotice } from "./membership-notice.tsx";
import { ReplacedNarasWarning } from "./replaced-naras.tsx";

type Risk = "none" | "onlyCopy" | "unsynced" | "onlyLink" | "noWayBack" | "unknown";

/**
 * Removes the nara from this device. First syncs the user data to the server, and warns if the nara
 * or its data would be unrecoverable after signing out.
 */
export const SignOut = () => {
  const page = usePage();
  const { client } = page;
  const { signOut: texts, recovery } = useViewTexts("devices");
  const offer = useTexts("recoveryOffer");
  const errors = useTexts("linkErrors");
  const feedback = createFeedback();
  const [isSynced, { refetch }] = createResource(
    async () => (await client.request("syncNow", [])).ok,
  );
  // A warning that a lost connection has caused ends with the next successful sync.
  createEffect(
    on(
      () => client.view.sync.syncedAtMs,
      () => !isSynced.loading && !isSynced() && refetch(),
      { defer: true },
    ),
  );
  // Browsers store data per origin, so signing out does not reach the server's other domains.
  const [mayHaveOtherDomains] = createResource(async () => {
    const operator = await fetchOperatorInfo();
    return operator === undefined || operator.domains !== undefined;
  });

  const risk = (): Risk => {
    if (client.host().status !== "running") return "unknown";
    const { sync } = client.view;
    if (!canSync(client) || sync.state === "empty") return "onlyCopy";
    if (!isSynced()) return "unsynced";
    if (countPasskeysHere(client) > 0) return "none";
    return hasRecoveryLink(client) ? "onlyLink" : "noWayBack";
  };
  const [link] = createResource(
    () => risk() === "onlyLink",
    async () => {
      const created = await feedback.waitFor(createRecoveryLink(client, errors));
      return created.ok ? created.value : undefined;
    },
  );
  const signOut = async (): Promise<ShownResult<void>> => {
    // Sync again, because data may have changed since the last sync. If this fails, do not sign
    // out: the dialog now warns about unsynced data, and the user must confirm again.
    if (isSynced() && !(await refetch())) return { ok: true, value: undefined };
    return client.request("signOut", []);
  };

  return (
    <>
      <p>{texts.explanation}</p>
      <Show when={mayHaveOtherDomains()}>
        <p>{texts.otherAddresses}</p>
      </Show>
      <Show when={isSynced() !== undefined} fallback={<p role="status">{texts.syncing}</p>}>
        <p role="status" classList={{ notice: risk() !== "none" }}>
          {texts.risks[risk()]}
        </p>
        <Show when={risk() === "onlyLink" && link()}>
          {(shown) => (
            <ShownCode code={shown()} scanned={undefined}>
              {recovery.keepLink}
            </ShownCode>
          )}
        </Show>
        <ReplacedNarasWarning text={texts.alsoReplaced} />
        <NoteLossWarning />
        <p class="buttons">
          <Show when={risk() !== "none"}>
            <button type="button" onClick={() => void saveBackup(page, feedback)}>
              {offer.saveBackup}
            </button>
          </Show>
          <button
            type="button"
            class="danger"
            disabled={feedback.busy()}
            onClick={() => void feedback.waitFor(signOut())}
          >
            {risk() === "none" ? texts.title : texts.anyway}
          </button>
        </p>
      </Show>
      <Feedback feedback={feedback} />
    </>
  );
};

/** Explains what deleting the nara destroys, and erases the nara once the user has confirmed. */
export const DeleteNara = () => {
  const { client, names } = usePage();
  const { erase: texts } = useViewTexts("devices");
  const feedback = createFeedback();
  const describeErasure = useErasureText();
  const [isConfirmed, setConfirmed] = createSignal(false);
  const name = (): ShownName => names.shownName(client.view.me.name);
  const scope = () => erasureScope(client);
  return (
    <>
      <p>{describeErasure(name())}</p>
      <MembershipNotice />
      <ReplacedNarasWarning text={texts.alsoReplaced} />
      <Show when={scope() === "everywhere"}>
        <p class="notice">{texts.final}</p>
      </Show>
      <Toggle
        label={scope() === "everywhere" ? texts.confirm : texts.confirmHere}
        isOn={isConfirmed()}
        onChange={setConfirmed}
      />
      <p class="buttons">
        <button
          type="button"
          class="danger"
          disabled={!isConfirmed() || feedback.busy() || isLastKeeper(client.view)}
          onClick={() => void feedback.request("erase", [], texts.deleting)}
        >
          {texts.button(name())}
        </button>
      </p>
      <Feedback feedback={feedback} />
    </>
  );
};
