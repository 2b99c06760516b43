/** Two devices find each other by a code. One shows it, and the other one scans or enters it. */

import encodeQR from "qr";
import { BarcodeDetector } from "qr/decode.js";
import { createSignal, type JSX, onCleanup, onMount, Show } from "solid-js";
import { LinkButton } from "../../base/navigation.tsx";
import { useTexts } from "../../base/page-context.ts";
import { Answer, type CommandAnswer } from "../../components/answer.tsx";
import { TextField } from "../../components/controls.tsx";
import { CopyButton } from "../../components/share.tsx";
import { parseLinkCode } from "./link-code.ts";
import "./devices.css";

interface EnterOrShowCodeProps {
  readonly initial: "enter" | "show";
  readonly enter: JSX.Element;
  readonly show: JSX.Element;
}

/** Offers one direction at a time, with a button that switches to the other. */
export const EnterOrShowCode = (props: EnterOrShowCodeProps) => {
  const texts = useTexts("devices").code;
  const [isEntering, setEntering] = createSignal(props.initial === "enter");
  return (
    <>
      <Show when={isEntering()} fallback={props.show}>
        {props.enter}
      </Show>
      <p class="buttons">
        <LinkButton onClick={() => setEntering(!isEntering())}>
          {isEntering() ? texts.showInstead : texts.enterInstead}
        </LinkButton>
      </p>
    </>
  );
};

interface ShownCodeProps {
  readonly code: string;
  /** What the QR code contains: the code or a link with it. Undefined if it would be of no use. */
  readonly scanned: string | undefined;
  /** Says where to type the code. */
  readonly children: JSX.Element;
}

/** Shows a link code or a recovery link as a QR code, and as text for devices without a camera. */
export const ShownCode = (props: ShownCodeProps) => {
  const texts = useTexts("devices");
  return (
    <figure class="link-code">
      <Show when={props.scanned}>
        {(scanned) => <img src={qrCodeOf(scanned())} alt={texts.code.picture} />}
      </Show>
      <figcaption>
        {props.children}
        <code translate="no">{props.code}</code>
        <CopyButton text={props.code} />
      </figcaption>
    </figure>
  );
};

export const qrCodeOf = (text: string): string =>
  `data:image/svg+xml,${encodeURIComponent(encodeQR(text, "svg", { border: 4 }))}`;

interface CodeFormProps {
  readonly button: string;
  readonly answer: CommandAnswer;
  readonly onCode: (code: string) => void;
}

/** Where a person enters the code of the other device, or scans it. */
export const CodeForm = (props: CodeFormProps) => {
  const texts = useTexts("devices");
  const [typed, setTyped] = createSignal("");
  const [isScanning, setScanning] = createSignal(false);

  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const code = parseLinkCode(typed());
    if (code !== undefined) props.onCode(code);
    else props.answer.show(texts.code.invalid);
  };
  const useScanned = (code: string): void => {
    setScanning(false);
    setTyped(code);
    props.onCode(code);
  };

  return (
    <form onSubmit={submit} novalidate>
      <TextField label={texts.code.label} value={typed()} onInput={setTyped}>
        <button type="submit" disabled={props.answer.busy()}>
          {props.button}
        </button>
        {/* Browsers offer no camera on pages without HTTPS. */}
        <Show when={navigator.mediaDevices !== undefined}>
          <button
            type="button"
            aria-pressed={isScanning()}
            onClick={() => setScanning(!isScanning())}
          >
            {texts.code.scan}
          </button>
        </Show>
      </TextField>
      <Show when={isScanning()}>
        <CodeScanner
          onCode={useScanned}
          onTrouble={(why) => {
            setScanning(false);
            props.answer.show(why);
          }}
        />
      </Show>
      <Answer answer={props.answer} />
    </form>
  );
};

interface CodeScannerProps {
  readonly onCode: (code: string) => void;
  /** The camera cannot be used. */
  readonly onTrouble: (why: string) => void;
}

const betweenPicturesMs = 150;

/** Reads the QR code of the other device with the camera. */
const CodeScanner = (props: CodeScannerProps) => {
  const texts = useTexts("devices");
  let video!: HTMLVideoElement;
  let stream: MediaStream | undefined;
  let isOpen = true;
  onCleanup(() => {
    isOpen = false;
    stopCamera(stream);
  });

  const scan = async (): Promise<void> => {
    const detector = new BarcodeDetector();
    while (isOpen) {
      const [found] = await detector.detect(video).catch(() => []);
      const code = found && parseLinkCode(found.rawValue);
      if (isOpen && code !== undefined) return props.onCode(code);
      await new Promise((resolve) => setTimeout(resolve, betweenPicturesMs));
    }
  };

  onMount(async () => {
    try {
      stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: "environment" } });
      if (!isOpen) return stopCamera(stream);
      video.srcObject = stream;
      await video.play();
      await scan();
    } catch {
      if (isOpen) props.onTrouble(texts.code.noCamera);
    }
  });

  return <video class="link-camera" ref={video} muted playsinline aria-label={texts.code.camera} />;
};

const stopCamera = (stream: MediaStream | undefined): void => {
  for (const track of stream?.getTracks() ?? []) track.stop();
};
