/** Sends the soul to another device, which scans the code shown here, or shows one itself. */
import { createSignal, onCleanup, onMount, Show } from "solid-js";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { CodeForm, EnterOrShowCode, ShownCode } from "./codes.tsx";
import { newLinkCode } from "./link-code.ts";
import { canSync } from "./recovery-options.tsx";
import { linkWithSecret } from "./sign-in-link.ts";
import { sendSoul } from "./wrapped-souls.ts";

/** The server keeps the soul for five minutes (`limits.store.rendezvous`). */
const codeLastsMs = 5 * 60_000;
const loopbackHost = /^(127\.[\d.]+|\[::1\]|(.+\.)?localhost)$/;

export const AddDevice = () => {
  const page = usePage();
  const texts = useTexts("devices").add;
  const [code, setCode] = createSignal<string>();
  const [isSynced, setSynced] = createSignal(true);
  const shown = createAnswer();
  const entered = createAnswer();
  const canPhoneOpenLink = !loopbackHost.test(location.hostname);
  let expiry = 0;
  onCleanup(() => clearTimeout(expiry));

  /** Only the soul is sent. The other device gets the user data from the server's copy. */
  const send = async (linkCode: string) => {
    // This starts sync for a nara that has only collected things so far.
    const started = await page.client.ask("addCookieKey", []);
    setSynced(started.ok && (await page.client.ask("syncNow", [])).ok);
    return sendSoul(page, linkCode);
  };
  const showCode = async (): Promise<void> => {
    const next = newLinkCode();
    if (!(await shown.waitFor(send(next))).ok) return;
    setCode(next);
    expiry = window.setTimeout(() => setCode(undefined), codeLastsMs);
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
