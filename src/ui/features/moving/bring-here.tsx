/** Receives a nara from another device, which scans the code shown here, or shows one itself. */
import { createSignal, Match, onCleanup, onMount, Show, Switch } from "solid-js";
import { newMovingCode, readMovingCode } from "../../../worker/moving/moving-code.ts";
import { useViews } from "../../base/navigation.tsx";
import { useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Dialog } from "../../components/dialog.tsx";
import { ArrivedNara, type ArrivedParcel } from "./arrived-nara.tsx";
import { CodeForm, EnterOrShowCode, ShownCode } from "./codes.tsx";
import { waitForParcel } from "./meeting-place.ts";
import { takeCodeFromAddress } from "./moving-link.ts";

interface BringHereProps {
  /** The end of the link that opened this view, with its code. */
  readonly code?: string | undefined;
  /** The nara is in another browser of this device, which cannot scan its own screen. */
  readonly isOnSameDevice?: boolean;
  /** The link came from “Keep this creature” on a website. */
  readonly isKeptGuest?: boolean | undefined;
  readonly onDone?: () => void;
}

/** The other device has sent the nara before it shows a code, so it must be there. */
const enteredCodeTimeoutMs = 10_000;

export const BringHere = (props: BringHereProps) => {
  const texts = useTexts("moving");
  const refusals = useTexts("meetingPlace");
  const scannedCode = readMovingCode(props.code ?? "");
  const isKeptGuest = props.isKeptGuest === true;
  const [arrival, setArrival] = createSignal<ArrivedParcel>();
  const shown = createAnswer();
  const entered = createAnswer();
  const shownCode = newMovingCode();
  const closed = new AbortController();
  onCleanup(() => closed.abort());

  const waitForShown = async (): Promise<void> => {
    const parcel = await waitForParcel(refusals, shownCode, closed.signal);
    if (parcel?.ok === true) setArrival({ code: shownCode, parcel: parcel.value });
    else if (parcel !== undefined) shown.show(parcel.refusal);
  };
  const fetchEntered = async (code: string): Promise<void> => {
    const signal = AbortSignal.any([closed.signal, AbortSignal.timeout(enteredCodeTimeoutMs)]);
    const refusal = isKeptGuest ? texts.kept.nothingThere : texts.here.nothingThere(location.host);
    const nothingThere = { ok: false, refusal } as const;
    const parcel = await entered.waitFor(
      waitForParcel(refusals, code, signal).then((found) => found ?? nothingThere),
      texts.here.looking,
    );
    if (parcel.ok) setArrival({ code, parcel: parcel.value });
  };
  onMount(() => {
    if (scannedCode !== undefined) void fetchEntered(scannedCode);
    // After a reload, the address has no code any more.
    else if (isKeptGuest) entered.show(texts.kept.nothingThere);
    else if (!props.isOnSameDevice) void waitForShown();
  });

  const ShowCode = () => (
    <>
      <p>{texts.here.scanThere}</p>
      <ShownCode code={shownCode} scanned={shownCode}>
        {texts.here.typeThere}
      </ShownCode>
      <Answer answer={shown} />
    </>
  );
  const EnterCode = () => (
    <>
      <Show when={!props.isOnSameDevice}>
        <p>{texts.here.enterCode}</p>
      </Show>
      <CodeForm
        button={texts.here.fetch}
        answer={entered}
        onCode={(code) => void fetchEntered(code)}
      />
    </>
  );

  return (
    <Show
      when={arrival()}
      fallback={
        <Switch fallback={<EnterOrShowCode enter={<EnterCode />} show={<ShowCode />} />}>
          <Match when={isKeptGuest || (scannedCode !== undefined && entered.busy())}>
            <Answer answer={entered} />
          </Match>
          <Match when={scannedCode !== undefined || props.isOnSameDevice}>
            <EnterCode />
          </Match>
        </Switch>
      }
    >
      {(arrived) => <ArrivedNara {...arrived()} isKeptGuest={isKeptGuest} onDone={props.onDone} />}
    </Show>
  );
};

/** Brings a nara here from another device or a website. If a link opened the page, its code is used immediately. */
export const BringHereSheet = (props: { readonly isKeptGuest?: boolean }) => {
  const { closeSheets } = useViews();
  const texts = useTexts("moving");
  return (
    <Dialog id="bring-here" title={props.isKeptGuest ? texts.kept.title : texts.here.title}>
      <BringHere
        code={takeCodeFromAddress()}
        isKeptGuest={props.isKeptGuest}
        onDone={closeSheets}
      />
    </Dialog>
  );
};
