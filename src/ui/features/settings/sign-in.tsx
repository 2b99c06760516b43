/** "I already have a nara": finds it by a passkey, a recovery link, another device or a backup file. */
import { createResource, createSignal, Match, onCleanup, onMount, Show, Switch } from "solid-js";
import type { Outcome } from "../../../nara/base/outcome.ts";
import { hasServer } from "../../../worker/base/own-server.ts";
import { useViews } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, type CommandAnswer, createAnswer } from "../../components/answer.tsx";
import { Dialog } from "../../components/dialog.tsx";
import { Fold, TextField } from "../../components/fields.tsx";
import { CodeForm, EnterOrShowCode, ShownCode } from "../devices/codes.tsx";
import { ConfirmNara } from "../devices/confirm-nara.tsx";
import { newLinkCode, parseLinkCode } from "../devices/link-code.ts";
import { canUsePasskeys, readPasskey } from "../devices/passkeys.ts";
import {
  hasSecretInAddress,
  isKeepAddress,
  takeSecretFromAddress,
} from "../devices/sign-in-link.ts";
import {
  parseRecoveryKey,
  receiveSoul,
  recoverSoul,
  type UnwrappedNara,
} from "../devices/wrapped-souls.ts";
import { ImportSoul } from "./backup.tsx";

interface SignInProps {
  /** The nara is probably in another browser of this device, which cannot scan its own screen. */
  readonly isOnSameDevice?: boolean;
  readonly onDone?: () => void;
}

/** The other device sends its soul before it shows a code. An embed sends it while this page opens. */
const codeTimeoutMs = 10_000;

export const SignIn = (props: SignInProps) => {
  const page = usePage();
  const { signIn: texts, kept, errors } = useTexts("devices");
  const isKeptGuest = isKeepAddress();
  const [found, setFound] = createSignal<UnwrappedNara>();
  const [hasPasskeySupport] = createResource(canUsePasskeys);
  const answer = createAnswer();
  const onDone = (): void => props.onDone?.();

  const search = async (
    status: CommandAnswer,
    result: Promise<Outcome<UnwrappedNara>>,
  ): Promise<void> => {
    const nara = await status.waitFor(result, texts.looking);
    if (nara.ok) setFound(nara.value);
  };
  const findByPasskey = async (): Promise<Outcome<UnwrappedNara>> => {
    const key = await readPasskey(errors);
    return key.ok ? recoverSoul(page, key.value) : key;
  };
  /** @param secret a recovery key or a link code, possibly at the end of a link */
  const findBySecret = async (secret: string): Promise<Outcome<UnwrappedNara>> => {
    const [key, code] = [parseRecoveryKey(secret), parseLinkCode(secret)];
    if (key !== undefined) return recoverSoul(page, key);
    if (code === undefined) return { ok: false, refusal: errors.badLink };
    const refusal = isKeptGuest ? kept.nothingThere : errors.unknownCode(location.host);
    return (
      (await receiveSoul(page, code, AbortSignal.timeout(codeTimeoutMs))) ?? { ok: false, refusal }
    );
  };
  const readAddress = (): void => {
    if (hasSecretInAddress()) void search(answer, takeSecretFromAddress().then(findBySecret));
    else if (isKeptGuest) answer.show(kept.nothingThere);
  };
  onMount(readAddress);
  // A link that is pasted into the address bar of this view does not reload the page.
  window.addEventListener("hashchange", readAddress);
  onCleanup(() => window.removeEventListener("hashchange", readAddress));

  const EnterLink = () => {
    const status = createAnswer();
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
        <Answer answer={status} />
      </form>
    );
  };
  const EnterCode = () => {
    const status = createAnswer();
    return (
      <CodeForm
        button={texts.continue}
        answer={status}
        onCode={(code) => void search(status, findBySecret(code))}
      />
    );
  };
  const ShowCode = () => {
    const status = createAnswer();
    const code = newLinkCode();
    const closed = new AbortController();
    onCleanup(() => closed.abort());
    onMount(async () => {
      const nara = await receiveSoul(page, code, closed.signal);
      if (nara?.ok) setFound(nara.value);
      else if (nara !== undefined) status.show(nara.refusal);
    });
    return (
      <>
        <ShownCode code={code} scanned={code}>
          {texts.enterThere}
        </ShownCode>
        <Answer answer={status} />
      </>
    );
  };
  const Restore = () => (
    <ImportSoul
      presentName={page.client.host().status === "running" ? page.client.view.me.name : ""}
      onDone={onDone}
    />
  );

  return (
    <Switch fallback={<Restore />}>
      <Match when={found()} keyed>
        {(nara) => (
          <ConfirmNara
            nara={nara}
            isKeptGuest={isKeptGuest}
            onDone={onDone}
            onCancel={() => {
              setFound(undefined);
              onDone();
            }}
          />
        )}
      </Match>
      <Match when={isKeptGuest}>
        <Answer answer={answer} />
      </Match>
      <Match when={hasServer}>
        <Show when={props.isOnSameDevice}>
          <p>{texts.stillInSafari}</p>
          <EnterCode />
        </Show>
        <Show when={hasPasskeySupport()}>
          <button
            type="button"
            class="primary"
            disabled={answer.busy()}
            onClick={() => void search(answer, findByPasskey())}
          >
            {texts.passkey}
          </button>
        </Show>
        <Answer answer={answer} />
        <div class="group">
          <Fold title={texts.link}>
            <EnterLink />
          </Fold>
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
    <Dialog id="sign-in" title={isKeepAddress() ? texts.kept.title : texts.signIn.title}>
      <SignIn onDone={() => open("home")} />
    </Dialog>
  );
};
