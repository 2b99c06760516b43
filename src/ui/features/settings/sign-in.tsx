/**
 * Signs in to an existing nara with a passkey, a recovery link, a one-time link code from another
 * device, or a backup file. The same dialog lets the user adopt a guest, which is the nara that an
 * embed on another website created for the user.
 */

import { createResource, createSignal, type JSX, onCleanup, onMount, Show } from "solid-js";
import { listen } from "../../base/scoped.ts";
import { isInstalledWebKitApp } from "../../browser/installer.ts";
import { Fold } from "../../components/controls.tsx";
import {
  type CommandFeedback,
  createFeedback,
  ErrorFeedback,
  Feedback,
} from "../../components/feedback.tsx";
import { Dialog } from "../../components/layout.tsx";
import type { ShownResult } from "../../connection/nara-client.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { readGenuineQuery } from "../../navigation/keep-link.ts";
import { useViews } from "../../navigation/navigation.tsx";
import { hasSecretInAddress, isKeepAddress } from "../../navigation/page-address.ts";
import { CodeForm, EnterOrShowCode, ShownCode } from "../devices/codes.tsx";
import {
  findSignInSecret,
  newLinkCode,
  receiveSoul,
  recoverSoul,
  takeSecretFromAddress,
  type UnwrappedNara,
} from "../devices/link-code.ts";
import { canUsePasskeys, readPasskey } from "../devices/passkeys.ts";
import { BackupForm } from "./backup-form.tsx";
import { ConfirmNara, type SignInCandidate } from "./confirm-nara.tsx";

interface SignInProps {
  /** Another way to continue, which is hidden while a nara is being fetched or confirmed. */
  readonly alternative?: JSX.Element;
  readonly onDone?: () => void;
}

/**
 * How long to poll the server for the soul after a code was entered. A short time suffices, because
 * the sender has already uploaded the soul or is uploading it now.
 */
const codeTimeoutMs = 10_000;

export const SignIn = (props: SignInProps) => {
  const page = usePage();
  const { signIn: texts } = useViewTexts("devices");
  const adoption = useTexts("adoption");
  const errors = useTexts("linkErrors");
  const isAdoptingGuest = isKeepAddress();
  const [found, setFound] = createSignal<SignInCandidate>();
  const [isAwaitingTap, setAwaitingTap] = createSignal(false);
  const [hasPasskeySupport] = createResource(canUsePasskeys);
  const feedback = createFeedback();
  const onDone = (): void => props.onDone?.();

  const search = async (
    status: CommandFeedback,
    result: Promise<ShownResult<SignInCandidate>>,
  ): Promise<void> => {
    const nara = await status.waitFor(result, texts.looking);
    if (nara.ok) setFound(nara.value);
  };
  const findByPasskey = async (): Promise<ShownResult<UnwrappedNara>> => {
    const key = await readPasskey(errors);
    return key.ok ? recoverSoul(page, key.value) : key;
  };
  /**
   * Fetches the nara that a secret unlocks.
   * @param text a recovery key or a link code, possibly as the fragment of a link
   */
  const findBySecret = async (text: string): Promise<ShownResult<UnwrappedNara>> => {
    const secret = findSignInSecret(text);
    if (secret === undefined) return { ok: false, error: errors.badLink };
    if (secret.type === "recovery-key") return recoverSoul(page, secret.value);
    const error = isAdoptingGuest ? adoption.nothingThere : errors.unknownCode;
    return (
      (await receiveSoul(page, secret.value, AbortSignal.timeout(codeTimeoutMs))) ?? {
        ok: false,
        error,
      }
    );
  };
  const redeemAddress = (): void => {
    setAwaitingTap(false);
    const keepQuery = isAdoptingGuest
      ? readGenuineQuery(location.href, document.referrer)
      : undefined;
    const result = takeSecretFromAddress().then(findBySecret);
    void search(
      feedback,
      result.then((nara) => (nara.ok ? { ...nara, value: { ...nara.value, keepQuery } } : nara)),
    );
  };
  /**
   * A link code works once, and link previews and scanners load pages, so the code stays in the URL
   * until the user taps. A guest's link needs no tap, because it is never shown: a tap has opened it.
   */
  const readAddress = (): void => {
    if (!hasSecretInAddress()) {
      if (isAdoptingGuest) feedback.show(adoption.nothingThere);
    } else if (isAdoptingGuest || findSignInSecret(location.hash)?.type !== "link-code")
      redeemAddress();
    else setAwaitingTap(true);
  };
  onMount(readAddress);
  // Pasting a sign-in link into the address bar changes only the fragment, and does not reload the
  // page.
  listen(window, "hashchange", readAddress);

  const EnterCode = () => {
    const status = createFeedback();
    return (
      <CodeForm
        button={texts.continue}
        acceptsRecoveryLink={!page.client.lacks("sync")}
        feedback={status}
        onCode={(code) => void search(status, findBySecret(code))}
      />
    );
  };
  const ShowCode = () => {
    const status = createFeedback();
    const code = newLinkCode();
    const closed = new AbortController();
    onCleanup(() => closed.abort());
    onMount(async () => {
      const nara = await receiveSoul(page, code, closed.signal);
      if (nara?.ok) setFound(nara.value);
      else if (nara !== undefined) status.show(nara.error);
    });
    return (
      <Show when={!status.text()} fallback={<Feedback feedback={status} />}>
        <ShownCode code={code} scanned={code}>
          {texts.enterThere}
        </ShownCode>
      </Show>
    );
  };
  const Passkey = () => {
    const status = createFeedback();
    return (
      <>
        <button
          type="button"
          disabled={status.busy()}
          onClick={() => void search(status, findByPasskey())}
        >
          {texts.passkey}
        </button>
        <ErrorFeedback feedback={status} />
      </>
    );
  };
  const Methods = () => (
    <Show when={!page.client.lacks("linking")} fallback={<BackupForm onFound={setFound} />}>
      <p>{isInstalledWebKitApp(window) ? texts.stillInSafari : texts.openThere}</p>
      <EnterOrShowCode initial="enter" enter={<EnterCode />} show={<ShowCode />} />
      <Show when={hasPasskeySupport() && !page.client.lacks("sync")}>
        <Passkey />
      </Show>
      <div class="group">
        <Fold title={texts.file}>
          <BackupForm onFound={setFound} />
        </Fold>
      </div>
    </Show>
  );
  const UseLink = () => (
    <>
      <p>{texts.linkOpened}</p>
      <button type="button" class="primary" onClick={redeemAddress}>
        {texts.useLink}
      </button>
    </>
  );
  const Search = () => (
    <Show when={!isAwaitingTap()} fallback={<UseLink />}>
      <Show when={feedback.text()}>
        <Feedback feedback={feedback} />
      </Show>
      <Show when={!feedback.busy()}>
        <Show when={!isAdoptingGuest}>
          <Methods />
        </Show>
        {props.alternative}
      </Show>
    </Show>
  );

  return (
    <Show when={found()} keyed fallback={<Search />}>
      {(nara) => (
        <ConfirmNara
          nara={nara}
          source={isAdoptingGuest ? "guest" : nara.userData === undefined ? "soul" : "backup"}
          onDone={onDone}
          onCancel={() => {
            setFound(undefined);
            onDone();
          }}
        />
      )}
    </Show>
  );
};

export const SignInSheet = () => {
  const adoption = useTexts("adoption");
  const { open } = useViews();
  return (
    <Dialog
      id="sign-in"
      title={isKeepAddress() ? adoption.title : useTexts("titles").views.signIn()}
    >
      <SignIn onDone={() => open("home")} />
    </Dialog>
  );
};
