/** Creates a passkey or shows the recovery link, in Settings and in the one-time offer on the home page. */
import { createResource, createSignal, Show } from "solid-js";
import type { Outcome } from "../../../nara/base/outcome.ts";
import type { NaraClient } from "../../base/nara-client.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Dialog } from "../../components/dialog.tsx";
import { ShownCode } from "./codes.tsx";
import { canUsePasskeys, createPasskey } from "./passkeys.ts";
import { linkWithSecret } from "./sign-in-link.ts";

/** Whether the server keeps a copy of the user data, or will once there is any. */
export const canSync = ({ view: { sync } }: NaraClient): boolean =>
  sync.isEnabled && sync.state !== "unsupported";

export const RecoveryOptions = () => {
  const { client } = usePage();
  const { recovery: texts, errors } = useTexts("devices");
  const answer = createAnswer();
  const [hasPasskeySupport] = createResource(canUsePasskeys);
  const [link, setLink] = createSignal<string>();

  /** A key works only after the server has received the wrapped soul. */
  const upload = async (added: Outcome<string>): Promise<Outcome<string>> => {
    const synced = added.ok ? await client.ask("syncNow", []) : added;
    return synced.ok ? added : synced;
  };
  const addPasskey = async (): Promise<Outcome<string>> => {
    const key = await createPasskey(client.view.me.name, errors);
    return key.ok ? upload(await client.ask("addPasskey", [key.value])) : key;
  };
  const showLink = async (): Promise<void> => {
    const key = await answer.waitFor(client.ask("addLinkKey", []).then(upload));
    if (key.ok) setLink(linkWithSecret("signIn", key.value));
  };

  return (
    <Show when={canSync(client)} fallback={<p>{texts.needsSync}</p>}>
      <p>{hasPasskeySupport() ? texts.withPasskey : texts.withLink}</p>
      <Show when={client.view.recoveryKeys.passkeys}>
        {(count) => <p class="help">{texts.passkeys(count())}</p>}
      </Show>
      <p class="buttons">
        <Show when={hasPasskeySupport()}>
          <button
            type="button"
            class="primary"
            onClick={() => void answer.send(addPasskey, () => texts.passkeyAdded)}
          >
            {texts.addPasskey}
          </button>
        </Show>
        <button type="button" onClick={() => void showLink()}>
          {texts.showLink}
        </button>
      </p>
      <Answer answer={answer} />
      <Show when={link()}>
        {(shown) => (
          <ShownCode code={shown()} scanned={shown()}>
            {texts.keepLink}
          </ShownCode>
        )}
      </Show>
    </Show>
  );
};

export const RecoverySheet = () => (
  <Dialog id="recovery" title={useTexts("titles").views.recovery()}>
    <RecoveryOptions />
  </Dialog>
);
