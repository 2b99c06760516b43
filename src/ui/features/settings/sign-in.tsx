/**
 * Signs in to an existing nara with a passkey, a recovery link, a one-time link code from another
 * device, or a backup file. The same dialog lets the user adopt a guest, which is the nara that an
 * embed on another website created for the user.
 */

import { createResource, createSignal, Match, onCleanup, onMount, Show, Switch } from "solid-js";
import type { Result } from "../../../nara/base/result.ts";
import { isEmptyNewborn } from "../../../worker/protocol.ts";
import { useTexts } from "../../base/display-context.ts";
import { iframePathOf, subscribeToNara } from "../../base/embedding.ts";
import { useViews } from "../../base/navigation.tsx";
import { hasSecretInAddress, isKeepAddress } from "../../base/page-address.ts";
import { usePage } from "../../base/page-context.ts";
import { listen } from "../../base/scoped.ts";
import { Fold, GuardedButton, TextField } from "../../components/controls.tsx";
import { Creature } from "../../components/creature.tsx";
import { type CommandFeedback, createFeedback, Feedback } from "../../components/feedback.tsx";
import { Dialog } from "../../components/layout.tsx";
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
import { FriendsStayWarning, NoteLossWarning } from "../notebook/data-loss-warnings.tsx";
import { ImportSoul } from "./replace-nara.tsx";

interface SignInProps {
  /**
   * Set if the nara is probably in another browser on this device. The code field is then shown
   * first, because a device cannot scan its own screen.
   */
  readonly isOnSameDevice?: boolean;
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
  const [found, setFound] = createSignal<UnwrappedNara>();
  const [hasPasskeySupport] = createResource(canUsePasskeys);
  const feedback = createFeedback();
  const onDone = (): void => props.onDone?.();

  const search = async (
    status: CommandFeedback,
    result: Promise<Result<UnwrappedNara>>,
  ): Promise<void> => {
    const nara = await status.waitFor(result, texts.looking);
    if (nara.ok) setFound(nara.value);
  };
  const findByPasskey = async (): Promise<Result<UnwrappedNara>> => {
    const key = await readPasskey(errors);
    return key.ok ? recoverSoul(page, key.value) : key;
  };
  /**
   * Fetches the nara that a secret unlocks.
   * @param secret a recovery key or a link code, possibly as the fragment of a link
   */
  const findBySecret = async (secret: string): Promise<Result<UnwrappedNara>> => {
    const [key, code] = [parseRecoveryKey(secret), parseLinkCode(secret)];
    if (key !== undefined) return recoverSoul(page, key);
    if (code === undefined) return { ok: false, error: errors.badLink };
    const error = isAdoptingGuest ? adoption.nothingThere : errors.unknownCode;
    return (
      (await receiveSoul(page, code, AbortSignal.timeout(codeTimeoutMs))) ?? { ok: false, error }
    );
  };
  const readAddress = (): void => {
    if (hasSecretInAddress()) void search(feedback, takeSecretFromAddress().then(findBySecret));
    else if (isAdoptingGuest) feedback.show(adoption.nothingThere);
  };
  onMount(readAddress);
  // Pasting a sign-in link into the address bar changes only the fragment, and does not reload the
  // page.
  listen(window, "hashchange", readAddress);

  const EnterLink = () => {
    const status = createFeedback();
    const [typed, setTyped] = createSignal("");
    const submit = (event: SubmitEvent): void => {
      event.preventDefault();
      void search(status, findBySecret(typed()));
    };
    return (
      <form onSubmit={submit}>
        <TextField label={texts.pasteLink} value={typed()} onInput={setTyped}>
          <button type="submit" disabled={status.busy()}>
            {texts.continue}
          </button>
        </TextField>
        <Feedback feedback={status} />
      </form>
    );
  };
  const EnterCode = () => {
    const status = createFeedback();
    return (
      <CodeForm
        button={texts.continue}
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
      <>
        <ShownCode code={code} scanned={code}>
          {texts.enterThere}
        </ShownCode>
        <Feedback feedback={status} />
      </>
    );
  };
  const Restore = () => (
    <ImportSoul
      currentName={page.client.host().status === "running" ? page.client.view.me.name : undefined}
      onDone={onDone}
    />
  );

  return (
    <Switch fallback={<Restore />}>
      <Match when={found()} keyed>
        {(nara) => (
          <ConfirmNara
            nara={nara}
            isAdoptingGuest={isAdoptingGuest}
            onDone={onDone}
            onCancel={() => {
              setFound(undefined);
              onDone();
            }}
          />
        )}
      </Match>
      <Match when={isAdoptingGuest}>
        <Feedback feedback={feedback} />
      </Match>
      <Match when={!page.client.lacks("linking")}>
        <Show when={props.isOnSameDevice}>
          <p>{texts.stillInSafari}</p>
          <EnterCode />
        </Show>
        <Show when={hasPasskeySupport() && !page.client.lacks("sync")}>
          <button
            type="button"
            class="primary"
            disabled={feedback.busy()}
            onClick={() => void search(feedback, findByPasskey())}
          >
            {texts.passkey}
          </button>
        </Show>
        <Feedback feedback={feedback} />
        <div class="group">
          <Show when={!page.client.lacks("sync")}>
            <Fold title={texts.link}>
              <EnterLink />
            </Fold>
          </Show>
          <Fold title={texts.device}>
            <p>{texts.openThere}</p>
            <EnterOrShowCode
              initial="enter"
              enter={
                <>
                  <p>{texts.enterHere}</p>
                  <EnterCode />
                </>
              }
              show={<ShowCode />}
            />
          </Fold>
          <Fold title={texts.file}>
            <Restore />
          </Fold>
        </div>
      </Match>
    </Switch>
  );
};

export const SignInSheet = () => {
  const texts = useTexts("devices");
  const { open } = useViews();
  return (
    <Dialog id="sign-in" title={isKeepAddress() ? texts.adoption.title : texts.signIn.title}>
      <SignIn onDone={() => open("home")} />
    </Dialog>
  );
};

interface ConfirmNaraProps {
  readonly nara: UnwrappedNara;
  /** Whether the nara is a guest from a website's embed. */
  readonly isAdoptingGuest: boolean;
  readonly onDone: () => void;
  readonly onCancel: () => void;
}

/**
 * Shows the nara that was found, and asks for confirmation before signing in. The confirmation is
 * required because any website can open a sign-in link to a nara that the website controls.
 */
const ConfirmNara = ({ nara, isAdoptingGuest, onDone, onCancel }: ConfirmNaraProps) => {
  const { client, flags } = usePage();
  const texts = useTexts("devices");
  const prompt = isAdoptingGuest ? texts.adoption : texts.found;
  const feedback = createFeedback();
  /**
   * Returns the name of the nara that signing in would replace. Returns undefined if there is none,
   * or if it is a new nara without user data.
   */
  const replacedName = (): string | undefined => {
    const host = client.host();
    if (nara.same) return undefined;
    if (host.status !== "running") return "name" in host ? host.name : undefined;
    return isEmptyNewborn(client.view) ? undefined : client.view.me.name;
  };

  const accept = async (): Promise<void> => {
    const { soul, name } = nara;
    const command = isAdoptingGuest ? "importSoul" : "signIn";
    flags.set("birth-shown", true);
    flags.set("name-asked", !isAdoptingGuest);
    if (!(await feedback.request(command, [{ soul, name }])).ok) return;
    if (isAdoptingGuest) letServerRemember(name);
    onDone();
  };

  return (
    <section class="found" aria-label={texts.found.title}>
      <Creature appearance={nara} />
      <p role="status">{prompt.ready(nara.name)}</p>
      <Show when={replacedName()}>
        {(name) => (
          <>
            <p class="notice">{texts.found.replaces(name())}</p>
            <FriendsStayWarning />
          </>
        )}
      </Show>
      <NoteLossWarning />
      <p class="buttons">
        <GuardedButton isBusy={feedback.busy()} onClick={() => void accept()}>
          {prompt.accept(nara.name)}
        </GuardedButton>
        <button type="button" onClick={onCancel}>
          {texts.found.cancel}
        </button>
      </p>
      <Feedback feedback={feedback} />
    </section>
  );
};

/**
 * Makes the server remember an adopted guest. The website's embed may ask the server weeks later
 * whether its guest was adopted (embed/village/main.tsx). The server persists only naras that a
 * client has requested, so this function subscribes to the nara until the server knows its aura.
 */
function letServerRemember(name: string): void {
  const stop = subscribeToNara(iframePathOf(name), (nara) => {
    if (nara !== null && nara.aura.primary !== "") stop();
  });
}
