/**
 * The ways to get a nara onto another device: a passkey, a recovery link, and a link code
 * (docs/explanation/devices.md).
 */

import { bytesToHex } from "@noble/hashes/utils.js";
import { createEffect, createResource, createSignal, onMount, Show } from "solid-js";
import type { Catalogue } from "../../../locales/catalogue.ts";
import type { Outcome } from "../../../nara/base/outcome.ts";
import type { NaraClient } from "../../base/nara-client.ts";
import { linkWithSecret } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { runAfter } from "../../base/scoped.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Dialog } from "../../components/layout.tsx";
import { CodeForm, EnterOrShowCode, ShownCode } from "./codes.tsx";
import { newLinkCode, sendSoul } from "./link-code.ts";

/** Whether the server keeps a copy of the user data, or will once there is any. */
export const canSync = ({ view: { sync } }: NaraClient): boolean =>
  sync.isEnabled && sync.state !== "unsupported";

/** Creates a passkey or shows the recovery link, in Settings and in the one-time offer on the home page. */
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

// Gets a recovery key from a passkey, with the PRF extension (WebAuthn Level 3, §10.1.4). The server never
// verifies an assertion, so the challenges are arbitrary and nothing about the credential is stored.

type ErrorTexts = Catalogue["devices"]["errors"];

const extensions = {
  prf: { eval: { first: new TextEncoder().encode("nara:recovery-passkey:v1") } },
};
/** COSE identifiers of Ed25519, ES256 and RS256. */
const algorithms = [-8, -7, -257];

/** Whether the browser may support PRF here. Whether the authenticator does is only known after using it. */
export async function canUsePasskeys(): Promise<boolean> {
  // The relying party must have a domain name.
  const isIpAddress = /^[\d.]+$|:/.test(location.hostname);
  if (isIpAddress || typeof PublicKeyCredential === "undefined") return false;
  const capabilities = await PublicKeyCredential.getClientCapabilities?.().catch(() => undefined);
  return capabilities?.["extension:prf"] !== false;
}

/** Creates a passkey, and returns its recovery key. Call it during a click. */
async function createPasskey(name: string, texts: ErrorTexts): Promise<Outcome<string>> {
  const credential = (await navigator.credentials
    .create({
      publicKey: {
        rp: { name: "nara" },
        // Reusing an id would overwrite an earlier passkey, even if this attempt fails later.
        user: { id: randomBytes(), name, displayName: name },
        challenge: randomBytes(),
        pubKeyCredParams: algorithms.map((alg) => ({ type: "public-key", alg })),
        authenticatorSelection: { residentKey: "required", userVerification: "required" },
        extensions,
      },
    })
    .catch(() => null)) as PublicKeyCredential | null;
  const key = keyOf(credential, texts);
  if (key.ok || !credential?.getClientExtensionResults().prf?.enabled) return key;
  // Some authenticators evaluate the PRF only in an assertion.
  return readPasskey(texts, [{ type: "public-key", id: credential.rawId }]);
}

/** Lets the user choose a passkey, and returns its recovery key. Call it during a click. */
export async function readPasskey(
  texts: ErrorTexts,
  allowCredentials: PublicKeyCredentialDescriptor[] = [],
): Promise<Outcome<string>> {
  const credential = await navigator.credentials
    .get({
      publicKey: {
        challenge: randomBytes(),
        userVerification: "required",
        allowCredentials,
        extensions,
      },
    })
    .catch(() => null);
  return keyOf(credential as PublicKeyCredential | null, texts);
}

function keyOf(credential: PublicKeyCredential | null, texts: ErrorTexts): Outcome<string> {
  if (credential === null) return { ok: false, refusal: texts.passkeyCancelled };
  const output = credential.getClientExtensionResults().prf?.results?.first;
  if (output === undefined) return { ok: false, refusal: texts.passkeyUnsupported };
  return { ok: true, value: bytesToHex(new Uint8Array(output as ArrayBuffer)) };
}

const randomBytes = () => crypto.getRandomValues(new Uint8Array(32));

/** The server keeps the soul for five minutes (`limits.store.rendezvous`). */
const codeLastsMs = 5 * 60_000;
const loopbackHost = /^(127\.[\d.]+|\[::1\]|(.+\.)?localhost)$/;

/** Sends the soul to another device, which scans the code shown here, or shows one itself. */
export const AddDevice = () => {
  const page = usePage();
  const texts = useTexts("devices").add;
  const [code, setCode] = createSignal<string>();
  const [isSynced, setSynced] = createSignal(true);
  const shown = createAnswer();
  const entered = createAnswer();
  const canPhoneOpenLink = !loopbackHost.test(location.hostname);
  createEffect(() => code() && runAfter(codeLastsMs, () => setCode(undefined)));

  /** Only the soul is sent. The other device gets the user data from the server's copy. */
  const send = async (linkCode: string) => {
    // This starts sync for a nara that has only collected things so far.
    const started = await page.client.ask("addCookieKey", []);
    setSynced(started.ok && (await page.client.ask("syncNow", [])).ok);
    return sendSoul(page, linkCode);
  };
  const showCode = async (): Promise<void> => {
    const next = newLinkCode();
    if ((await shown.waitFor(send(next))).ok) setCode(next);
  };
  const sendToEntered = async (to: string): Promise<void> => {
    const sent = await entered.waitFor(send(to), texts.sending);
    if (sent.ok) entered.show(texts.sent);
  };
  onMount(showCode);

  const ShowCode = () => (
    <>
      <Show
        when={canPhoneOpenLink}
        fallback={
          <p class="notice">
            {texts.onlyThisComputer(location.host, <code translate="no">npm start -- --lan</code>)}
          </p>
        }
      >
        <p>{texts.scanThere}</p>
      </Show>
      <Show
        when={code()}
        fallback={
          <p class="buttons">
            <button type="button" disabled={shown.busy()} onClick={() => void showCode()}>
              {shown.busy() ? texts.preparing : texts.newCode}
            </button>
          </p>
        }
      >
        {(present) => (
          <ShownCode
            code={present()}
            scanned={canPhoneOpenLink ? linkWithSecret("signIn", present()) : undefined}
          >
            {texts.typeThere(canPhoneOpenLink)}
          </ShownCode>
        )}
      </Show>
      <p>{texts.warning}</p>
      <Answer answer={shown} />
    </>
  );
  const EnterCode = () => (
    <>
      <p>{texts.enterCode}</p>
      <CodeForm button={texts.send} answer={entered} onCode={(to) => void sendToEntered(to)} />
    </>
  );

  return (
    <>
      <Show when={!canSync(page.client) || !isSynced()}>
        <p class="notice">{canSync(page.client) ? texts.notSynced : texts.noSync}</p>
      </Show>
      <EnterOrShowCode initial="show" enter={<EnterCode />} show={<ShowCode />} />
    </>
  );
};
