/** Removes the nara: from this device, or everywhere. */
import { createResource, createSignal, Show } from "solid-js";
import type { Outcome } from "../../../nara/base/outcome.ts";
import { shortName } from "../../../shared/short-name.ts";
import { linkWithSecret } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Toggle } from "../../components/controls.tsx";
import { ShownCode } from "../devices/codes.tsx";
import { canSync } from "../devices/recovery-options.tsx";
import { NoteLossWarning } from "../notebook/data-loss-warnings.tsx";
import { fetchReplacedNaras, saveBackup } from "./backups.ts";

type Risk = "none" | "onlyCopy" | "unsynced" | "onlyLink" | "noWayBack" | "unknown";

/** Removes the nara from this device. It syncs first, and warns about what could not be recovered. */
export const SignOut = () => {
  const page = usePage();
  const { client } = page;
  const { signOut: texts, offer, recovery } = useTexts("devices");
  const answer = createAnswer();
  const replaced = fetchReplacedNaras(client);
  const [isSynced, { refetch }] = createResource(async () => (await client.ask("syncNow", [])).ok);

  const risk = (): Risk => {
    if (client.host().status !== "running") return "unknown";
    const { sync, recoveryKeys } = client.view;
    if (!canSync(client) || sync.state === "empty") return "onlyCopy";
    if (!isSynced()) return "unsynced";
    if (recoveryKeys.passkeys > 0) return "none";
    // The link exists once it has been shown, which does not mean that the user has saved it.
    return recoveryKeys.hasLink ? "onlyLink" : "noWayBack";
  };
  const [link] = createResource(
    () => risk() === "onlyLink",
    async () => {
      const key = await answer.ask("addLinkKey", []);
      return key.ok ? linkWithSecret("signIn", key.value) : undefined;
    },
  );
  const signOut = async (): Promise<Outcome<void>> => {
    // Data may have changed since the user read the warning. A new risk needs a new confirmation.
    if (isSynced() && !(await refetch())) return { ok: true, value: undefined };
    return client.ask("signOut", []);
  };

  return (
    <>
      <p>{texts.explanation}</p>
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
        <Show when={replaced()?.length}>
          <p class="help">{texts.alsoReplaced}</p>
        </Show>
        <NoteLossWarning />
        <p class="buttons">
          <Show when={risk() !== "none" && risk() !== "unknown"}>
            <button type="button" onClick={() => void saveBackup(page, answer)}>
              {offer.saveBackup}
            </button>
          </Show>
          <button
            type="button"
            class="danger"
            disabled={answer.busy()}
            onClick={() => void answer.waitFor(signOut())}
          >
            {risk() === "none" ? texts.title : texts.anyway}
          </button>
        </p>
      </Show>
      <Answer answer={answer} />
    </>
  );
};

/** "Delete my nara": says what will be lost, and erases the nara once the user has confirmed that. */
export const DeleteNara = () => {
  const { client } = usePage();
  const { erase: texts, signOut } = useTexts("devices");
  const answer = createAnswer();
  const replaced = fetchReplacedNaras(client);
  const [isConfirmed, setConfirmed] = createSignal(false);
  const name = (): string => client.view.preferences.nickname || shortName(client.view.me.name);
  const hasServerCopy = (): boolean => client.view.friends.postOffice !== "none";
  return (
    <>
      <p>
        {texts[hasServerCopy() ? "everywhere" : "onlyHere"](name())} {texts.others}
      </p>
      <Show when={replaced()?.length}>
        <p class="help">{signOut.alsoReplaced}</p>
      </Show>
      <Show when={hasServerCopy()}>
        <p class="notice">{texts.final}</p>
      </Show>
      <Toggle label={texts.confirm} isOn={isConfirmed()} onChange={setConfirmed} />
      <p class="buttons">
        <button
          type="button"
          class="danger"
          disabled={!isConfirmed() || answer.busy()}
          onClick={() => void answer.ask("erase", [], texts.deleting)}
        >
          {texts.button(name())}
        </button>
      </p>
      <Answer answer={answer} />
    </>
  );
};
