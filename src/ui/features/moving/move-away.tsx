/** Sends the nara to another device, which scans the code shown here, or shows one itself. */
import { createSignal, onCleanup, onMount, Show } from "solid-js";
import { newMovingCode } from "../../../worker/moving/moving-code.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { NoteLossWarning } from "../notebook/note-loss-warning.tsx";
import { CodeForm, EnterOrShowCode, ShownCode } from "./codes.tsx";
import { isOnlyOnThisComputer } from "./meeting-place.ts";
import { linkWithCode } from "./moving-link.ts";
import { sendNara } from "./send-nara.ts";

/** The server keeps a nara for five minutes (`movingLimits.keptMs`). */
const codeLastsMs = 5 * 60_000;

export const MoveAway = () => {
  const page = usePage();
  const texts = useTexts("moving");
  const [code, setCode] = createSignal<string>();
  const shown = createAnswer();
  const entered = createAnswer();
  const canPhoneOpenLink = !isOnlyOnThisComputer(location.hostname);
  let expiry = 0;
  onCleanup(() => clearTimeout(expiry));

  const showCode = async (): Promise<void> => {
    const next = newMovingCode();
    if (!(await shown.waitFor(sendNara(page, next))).ok) return;
    setCode(next);
    expiry = window.setTimeout(() => setCode(undefined), codeLastsMs);
  };
  const sendToEntered = async (to: string): Promise<void> => {
    const sent = await entered.waitFor(sendNara(page, to), texts.away.sending);
    if (sent.ok) entered.show(texts.away.sent);
  };
  onMount(showCode);

  const ShowCode = () => (
    <>
      <Show
        when={canPhoneOpenLink}
        fallback={
          <p class="notice">
            {texts.away.onlyThisComputer(
              location.host,
              <code translate="no">npm start -- --lan</code>,
            )}
          </p>
        }
      >
        <p>{texts.away.scanThere}</p>
      </Show>
      <Show
        when={code()}
        fallback={
          <p class="buttons">
            <button type="button" disabled={shown.busy()} onClick={() => void showCode()}>
              {shown.busy() ? texts.away.packing : texts.away.newCode}
            </button>
          </p>
        }
      >
        {(present) => (
          <ShownCode
            code={present()}
            scanned={canPhoneOpenLink ? linkWithCode("bring", present()) : undefined}
          >
            {texts.away.typeThere(canPhoneOpenLink)}
          </ShownCode>
        )}
      </Show>
      <p>{texts.away.warning}</p>
      <Answer answer={shown} />
    </>
  );
  const EnterCode = () => (
    <>
      <p>{texts.away.enterCode}</p>
      <CodeForm button={texts.away.send} answer={entered} onCode={(to) => void sendToEntered(to)} />
    </>
  );

  return (
    <>
      <NoteLossWarning />
      <EnterOrShowCode enter={<EnterCode />} show={<ShowCode />} />
    </>
  );
};
