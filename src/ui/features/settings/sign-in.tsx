/** "I already have a nara": finds it by a passkey, a recovery link, another device or a backup file. */

import { createResource, createSignal, Match, onCleanup, onMount, Show, Switch } from "solid-js";
import type { Outcome } from "../../../nara/base/outcome.ts";
import { hasServer } from "../../../worker/base/own-server.ts";
import { isEmptyNewborn } from "../../../worker/protocol.ts";
import { addressOfFrame, followNews } from "../../base/embedding.ts";
import { hasSecretInAddress, isKeepAddress, useViews } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { listen } from "../../base/scoped.ts";
import { Answer, type CommandAnswer, createAnswer } from "../../components/answer.tsx";
import { Fold, GuardedButton, TextField } from "../../components/controls.tsx";
import { Creature } from "../../components/creature.tsx";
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
  listen(window, "hashchange", readAddress);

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

interface ConfirmNaraProps {
  readonly nara: UnwrappedNara;
  /** It is the guest of a website. */
  readonly isKeptGuest: boolean;
  readonly onDone: () => void;
  readonly onCancel: () => void;
}

/** Shows the nara that was found, and asks before using it. Any website can open a link to a nara of its own. */
const ConfirmNara = ({ nara, isKeptGuest, onDone, onCancel }: ConfirmNaraProps) => {
  const { client, flags } = usePage();
  const texts = useTexts("devices");
  const question = isKeptGuest ? texts.kept : texts.found;
  const answer = createAnswer();
  /** Undefined if nothing is replaced, or only a newborn without user data. */
  const replacedName = (): string | undefined => {
    const host = client.host();
    if (nara.same) return undefined;
    if (host.status !== "running") return "name" in host ? host.name : undefined;
    return isEmptyNewborn(client.view) ? undefined : client.view.me.name;
  };

  const accept = async (): Promise<void> => {
    const { soul, name } = nara;
    const command = isKeptGuest ? "importSoul" : "signIn";
    flags.set("birth-shown", true);
    flags.set("name-asked", !isKeptGuest);
    if (!(await answer.ask(command, [{ soul, name }])).ok) return;
    if (isKeptGuest) letServerRemember(name);
    onDone();
  };

  return (
    <section class="found" aria-label={texts.found.title}>
      <Creature looks={nara} />
      <p role="status">{question.ready(nara.name)}</p>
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
        <GuardedButton isBusy={answer.busy()} onClick={() => void accept()}>
          {question.accept(nara.name)}
        </GuardedButton>
        <button type="button" onClick={onCancel}>
          {texts.found.cancel}
        </button>
      </p>
      <Answer answer={answer} />
    </section>
  );
};

/**
 * The server remembers a nara across restarts only if somebody has asked about it. The website needs this:
 * it may ask weeks later whether its guest has moved (village/main.tsx).
 */
function letServerRemember(name: string): void {
  const stop = followNews(addressOfFrame(name), (nara) => {
    if (nara !== null && nara.aura.primary !== "") stop();
  });
}
