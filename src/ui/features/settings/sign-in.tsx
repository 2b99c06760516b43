/**
 * Signs in to an existing nara with a passkey, a recovery link, a one-time link code from another
 * device, or a backup file. The same dialog lets the user adopt a guest, which is the nara that an
 * embed on another website created for the user.
 */

import { createResource, createSignal, type JSX, onCleanup, onMount, Show } from "solid-js";
import { listen } from "../../base/scoped.ts";
import { isIosApp } from "../../browser/installer.ts";
import { type BackupFile, maxSoulFileBytes, readSoulFile } from "../../components/backups.ts";
import { Fold, TextField } from "../../components/controls.tsx";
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
import { useViews } from "../../navigation/navigation.tsx";
import { hasSecretInAddress, isKeepAddress } from "../../navigation/page-address.ts";
import { CodeForm, EnterOrShowCode, ShownCode } from "../devices/codes.tsx";
import {
  newLinkCode,
  parseLinkCode,
  parseRecoveryKey,
  receiveSoul,
  recoverSoul,
  takeSecretFromAddress,
  type UnwrappedNara,
} from "../devices/link-code.ts";
import { canUsePasskeys, readPasskey } from "../devices/recovery-options.tsx";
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
  const { signIn: texts, adoption, errors } = useTexts("devices");
  const isAdoptingGuest = isKeepAddress();
  const [found, setFound] = createSignal<SignInCandidate>();
  const [isAwaitingTap, setAwaitingTap] = createSignal(false);
  const [hasPasskeySupport] = createResource(canUsePasskeys);
  const feedback = createFeedback();
  const onDone = (): void => props.onDone?.();

  const search = async (
    status: CommandFeedback,
    result: Promise<ShownResult<UnwrappedNara>>,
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
   * @param secret a recovery key or a link code, possibly as the fragment of a link
   */
  const findBySecret = async (secret: string): Promise<ShownResult<UnwrappedNara>> => {
    const [key, code] = [parseRecoveryKey(secret), parseLinkCode(secret)];
    if (key !== undefined) return recoverSoul(page, key);
    if (code === undefined) return { ok: false, error: errors.badLink };
    const error = isAdoptingGuest ? adoption.nothingThere : errors.unknownCode;
    return (
      (await receiveSoul(page, code, AbortSignal.timeout(codeTimeoutMs))) ?? { ok: false, error }
    );
  };
  const redeemAddress = (): void => {
    setAwaitingTap(false);
    void search(feedback, takeSecretFromAddress().then(findBySecret));
  };
  /**
   * A link code works once, and link previews and scanners load pages, so the code stays in the URL
   * until the user taps. A guest's link needs no tap, because it is never shown: a tap has opened it.
   */
  const readAddress = (): void => {
    if (!hasSecretInAddress()) {
      if (isAdoptingGuest) feedback.show(adoption.nothingThere);
    } else if (isAdoptingGuest || parseLinkCode(location.hash) === undefined) redeemAddress();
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
      <p>{isIosApp(window) ? texts.stillInSafari : texts.openThere}</p>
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

/** Reads a backup file or its pasted contents, which may be a soul alone. */
const BackupForm = (props: { readonly onFound: (nara: SignInCandidate) => void }) => {
  const texts = useTexts("backup");
  const [pasted, setPasted] = createSignal("");
  const [name, setName] = createSignal("");
  const feedback = createFeedback();
  const inspect = async (backup: BackupFile): Promise<void> => {
    if (backup.soul === "") return feedback.show(texts.nothingChosen);
    const found = await feedback.request("inspectSoul", [
      { ...backup, name: name() || backup.name },
    ]);
    if (found.ok) props.onFound({ ...found.value, userData: backup.userData });
  };
  const readFile = async (file: File | undefined): Promise<void> => {
    if (file === undefined) return;
    if (file.size > maxSoulFileBytes) return feedback.show(texts.tooLarge);
    await inspect(readSoulFile(file.name, await file.text()));
  };
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    void inspect(readSoulFile("", pasted()));
  };
  return (
    <form onSubmit={submit}>
      <label for="soul-file">{texts.file}</label>
      <input
        id="soul-file"
        type="file"
        accept=".txt,text/plain"
        onChange={({ currentTarget }) => void readFile(currentTarget.files?.[0])}
      />
      <TextField
        label={texts.pasted}
        value={pasted()}
        maxLength={maxSoulFileBytes}
        onInput={setPasted}
      />
      <TextField label={texts.name} hint={texts.nameHint} value={name()} onInput={setName}>
        <button type="submit">{texts.check}</button>
      </TextField>
      <Feedback feedback={feedback} />
    </form>
  );
};

export const SignInSheet = () => {
  const texts = useTexts("devices");
  const { open } = useViews();
  return (
    <Dialog
      id="sign-in"
      title={isKeepAddress() ? texts.adoption.title : useTexts("titles").views.signIn()}
    >
      <SignIn onDone={() => open("home")} />
    </Dialog>
  );
};
