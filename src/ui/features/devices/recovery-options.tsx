/**
 * The controls for making a nara available on another device: a passkey, a recovery link, or a
 * one-time link code (docs/explanation/user-data.md). A passkey or a recovery link provides a
 * recovery key, which decrypts a copy of the soul on the server. Sync is the feature that stores
 * this copy, and the encrypted user data, on the server.
 */

import { createEffect, createResource, createSignal, For, onMount, Show } from "solid-js";
import type { RecoveryKeyView } from "../../../app/services/user-data/recovery-keys.ts";
import { runAfter, runEvery } from "../../base/scoped.ts";
import { Confirmation } from "../../components/controls.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { Dialog } from "../../components/layout.tsx";
import { hiddenWords } from "../../components/nara-name.tsx";
import {
  canSync,
  type NaraClient,
  type ShownResult,
  syncStateOf,
} from "../../connection/nara-client.ts";
import { fetchOperatorInfo, findMainOrigin } from "../../connection/operator-info.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { linkWithSecret } from "../../navigation/page-address.ts";
import { CodeForm, EnterOrShowCode, isOnLoopback, LoopbackNotice, ShownCode } from "./codes.tsx";
import { isCodeSpent, newLinkCode, pollIntervalMs, sendSoul, withdrawCode } from "./link-code.ts";
import { canUsePasskeys, createPasskey, type DeviceErrorTexts } from "./passkeys.ts";

/**
 * Returns the sign-in URL for a link code or a recovery key. On a secondary domain, the URL leads
 * to the main domain, because the operator may give up the secondary one.
 */
async function createSignInLink(
  secret: string,
  texts: DeviceErrorTexts,
): Promise<ShownResult<string>> {
  const operator = await fetchOperatorInfo();
  if (operator === undefined) return { ok: false, error: texts.noConnection };
  const { origin, pathname, hash } = new URL(linkWithSecret("signIn", secret));
  return { ok: true, value: (findMainOrigin(operator) ?? origin) + pathname + hash };
}

/**
 * Syncs after a recovery key was added. The key is usable only after sync has uploaded a copy of
 * the soul encrypted with that key.
 */
async function syncRecoveryKey(
  client: NaraClient,
  added: ShownResult<string>,
): Promise<ShownResult<string>> {
  const synced = added.ok ? await client.request("syncNow", []) : added;
  return synced.ok ? added : synced;
}

/** Returns the recovery link, once the server can restore the nara with it. */
export async function createRecoveryLink(
  client: NaraClient,
  texts: DeviceErrorTexts,
): Promise<ShownResult<string>> {
  const key = await syncRecoveryKey(client, await client.request("addLinkKey", []));
  return key.ok ? createSignInLink(key.value, texts) : key;
}

/**
 * Lists the passkeys and recovery links, and lets the user add, replace and remove them.
 */
export const RecoveryOptions = () => {
  const { client, names } = usePage();
  const { recovery: texts } = useViewTexts("devices");
  const errors = useTexts("linkErrors");
  const feedback = createFeedback();
  const [hasPasskeySupport] = createResource(canUsePasskeys);
  const [link, setLink] = createSignal<string>();

  const addPasskey = async (): Promise<ShownResult<string>> => {
    const key = await createPasskey(names.shownName(client.view.me.name), errors);
    return key.ok
      ? syncRecoveryKey(client, await client.request("addPasskey", [key.value, location.hostname]))
      : key;
  };
  const showLink = async (): Promise<void> => {
    const created = await feedback.waitFor(createRecoveryLink(client, errors));
    if (created.ok) setLink(created.value);
  };
  const end = async ({ id, type }: RecoveryKeyView, action: EndAction): Promise<void> => {
    // A passkey can only be created during the tap, and its creation can be cancelled.
    if (action === "replace" && type === "passkey" && !(await feedback.waitFor(addPasskey())).ok)
      return;
    if (type === "link") setLink(undefined);
    if (!(await feedback.request("removeRecoveryKey", [id])).ok) return;
    if (action === "remove") feedback.show(texts.removed);
    else if (type === "link") await showLink();
    else feedback.show(texts.passkeyAdded);
  };

  return (
    <Show
      when={canSync(client)}
      fallback={<p>{syncStateOf(client) === "unsupported" ? texts.notOffered : texts.needsSync}</p>}
    >
      <p>{hasPasskeySupport() ? texts.withPasskey : texts.withLink}</p>
      <Show when={client.view.recoveryKeys.all.length > 0}>
        <ul class="group ways-back">
          <For each={client.view.recoveryKeys.all}>
            {(key) => (
              <RecoveryKey
                key={key}
                mayReplace={key.type === "link" || hasPasskeySupport() === true}
                onEnd={(action) => end(key, action)}
              />
            )}
          </For>
        </ul>
      </Show>
      <p class="buttons">
        <Show when={hasPasskeySupport()}>
          <button
            type="button"
            class="primary"
            onClick={() => void feedback.send(addPasskey, () => texts.passkeyAdded)}
          >
            {texts.addPasskey}
          </button>
        </Show>
        <button type="button" onClick={() => void showLink()}>
          {texts.showLink}
        </button>
      </p>
      <Feedback feedback={feedback} />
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

type EndAction = "replace" | "remove";

const RecoveryKey = (props: {
  readonly key: RecoveryKeyView;
  readonly mayReplace: boolean;
  readonly onEnd: (action: EndAction) => unknown;
}) => {
  const { recovery: texts } = useViewTexts("devices");
  const dates = useTexts("dates");
  const [chosen, choose] = createSignal<EndAction>();
  const label = (): string =>
    props.key.type === "link" ? texts.link : texts.passkey(props.key.domain);
  return (
    <li>
      <div class="setting">
        <span>
          {label()} <small>{texts.created(dates.date(props.key.createdAtMs))}</small>
        </span>
        <div class="buttons">
          <For each={props.mayReplace ? (["replace", "remove"] as const) : (["remove"] as const)}>
            {(action) => (
              <button type="button" onClick={() => choose(action)}>
                {texts[action]}
                {hiddenWords(` ${label()}`)}
              </button>
            )}
          </For>
        </div>
      </div>
      <Show when={chosen()} keyed>
        {(action) => (
          <Confirmation
            warning={texts.warnings[props.key.type]}
            action={texts[action]}
            block="nearest"
            onConfirm={() => {
              choose(undefined);
              props.onEnd(action);
            }}
            onCancel={() => choose(undefined)}
          />
        )}
      </Show>
    </li>
  );
};

export const RecoverySheet = () => (
  <Dialog id="recovery" title={useTexts("titles").views.recovery()}>
    <RecoveryOptions />
  </Dialog>
);

/**
 * The TTL of an uploaded soul on the server (`tables.rendezvous`). After this time, the code
 * is hidden even if the server cannot be reached.
 */
const codeTtlMs = 5 * 60_000;

/**
 * Transfers the soul to another device. Either this device shows a link code, or the user enters
 * the code that the other device shows.
 */
export const AddDevice = () => {
  const page = usePage();
  const { add: texts } = useViewTexts("devices");
  const errors = useTexts("linkErrors");
  const [code, setCode] = createSignal<{ readonly text: string; readonly link: URL }>();
  const [isSynced, setSynced] = createSignal(true);
  const shown = createFeedback();
  const entered = createFeedback();
  const canPhoneOpenLink = !isOnLoopback();
  createEffect(() => {
    const current = code();
    if (current === undefined) return;
    const hide = (): void => {
      if (code() !== current) return;
      setCode(undefined);
      shown.show(texts.spent);
    };
    runAfter(codeTtlMs, hide);
    runEvery(pollIntervalMs, async () => (await isCodeSpent(current.text)) && hide());
  });

  /**
   * Syncs the user data, and uploads the soul. The other device then downloads the user data from
   * the server.
   */
  const send = async (linkCode: string) => {
    // Adding a recovery key starts sync, in case sync has not started yet.
    const started = await page.client.request("addCookieKey", []);
    setSynced(started.ok && (await page.client.request("syncNow", [])).ok);
    const sent = await sendSoul(page, linkCode);
    if (sent.ok) page.sentCodes.add(linkCode);
    // The code stays valid after this component is unmounted.
    setTimeout(() => page.sentCodes.delete(linkCode), codeTtlMs);
    return sent;
  };
  const showCode = async (): Promise<void> => {
    if (shown.busy()) return;
    const previous = code()?.text;
    setCode(undefined);
    if (previous) void withdrawCode(page, previous);
    const text = newLinkCode();
    const link = await shown.waitFor(
      send(text).then((sent) => (sent.ok ? createSignInLink(text, errors) : sent)),
    );
    if (link.ok) setCode({ text, link: new URL(link.value) });
  };
  const sendToEntered = async (to: string): Promise<void> => {
    const sent = await entered.waitFor(send(to), texts.sending);
    if (sent.ok) entered.show(texts.sent);
  };
  onMount(showCode);

  const ShowCode = () => (
    <>
      <Show when={code()?.link.origin !== location.origin && code()?.link}>
        {(link) => (
          <p class="buttons">
            <a class="button" href={link().href} target="_blank" rel="noopener">
              {texts.openHere(link().host)}
            </a>
          </p>
        )}
      </Show>
      <Show when={canPhoneOpenLink} fallback={<LoopbackNotice />}>
        <p>{texts.scanThere}</p>
      </Show>
      <Show when={code()} keyed>
        {({ text, link }) => (
          <ShownCode code={text} scanned={canPhoneOpenLink ? link.href : undefined}>
            {texts.typeThere(<b translate="no">{link.host + link.pathname}</b>)}
          </ShownCode>
        )}
      </Show>
      <Feedback feedback={shown} />
      <p class="buttons">
        <button type="button" aria-disabled={shown.busy()} onClick={() => void showCode()}>
          {shown.busy() ? texts.preparing : texts.newCode}
        </button>
      </p>
      <p>{texts.warning}</p>
    </>
  );
  const EnterCode = () => (
    <>
      <p>{texts.enterCode}</p>
      <CodeForm button={texts.send} feedback={entered} onCode={(to) => void sendToEntered(to)} />
    </>
  );

  return (
    <>
      <Show when={!canSync(page.client) || !isSynced()}>
        <p class="notice">{canSync(page.client) ? texts.notSynced : texts.noSync}</p>
      </Show>
      <p>{texts.trust}</p>
      <EnterOrShowCode initial="show" enter={<EnterCode />} show={<ShowCode />} />
    </>
  );
};
