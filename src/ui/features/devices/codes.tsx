/**
 * Components for linking two devices with a one-time code. One device shows the code, and the other
 * device scans or enters it.
 */

import encodeQR from "qr";
import { createSignal, type JSX, onCleanup, onMount, Show } from "solid-js";
import { watchDownload } from "../../../shared/retry-download.ts";
import { maxMessageLength } from "../../../shared/secret-search.ts";
import { TextField } from "../../components/controls.tsx";
import { type CommandFeedback, Feedback } from "../../components/feedback.tsx";
import { CopyButton } from "../../components/share.tsx";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { LinkButton } from "../../navigation/navigation.tsx";
import { findSignInSecret } from "./link-code.ts";
import "./devices.css";

interface EnterOrShowCodeProps {
  readonly initial: "enter" | "show";
  readonly enter: JSX.Element;
  readonly show: JSX.Element;
}

/**
 * Shows either a form for entering the other device's code, or this device's code. A button
 * switches between the two.
 */
export const EnterOrShowCode = (props: EnterOrShowCodeProps) => {
  const texts = useViewTexts("devices").code;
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
  /**
   * The content of the QR code: the code itself, or a link that contains it. If undefined, no QR
   * code is shown.
   */
  readonly scanned: string | undefined;
  /** Instructions that tell the user where to enter the code. */
  readonly children: JSX.Element;
}

/** Shows a link code or a recovery link as a QR code, and as text for devices without a camera. */
export const ShownCode = (props: ShownCodeProps) => {
  const texts = useViewTexts("devices");
  return (
    <figure class="link-code">
      <Show when={props.scanned}>
        {(scanned) => <QrCode text={scanned()} label={texts.code.picture} />}
      </Show>
      <figcaption>
        {props.children}
        <code translate="no">{props.code}</code>
        <CopyButton text={props.code} />
      </figcaption>
    </figure>
  );
};

/** The image is opaque, because forced colours would replace a white CSS background. */
export const QrCode = (props: { readonly text: string; readonly label: string }) => (
  <img
    class="qr-code"
    src={encodeQR(props.text, "data-url", { border: 4, scale: 4 })}
    alt={props.label}
  />
);

const loopbackHost = /^(127\.[\d.]+|\[::1\]|(.+\.)?localhost)$/;

/** Returns whether the page has a loopback URL, which no other device can open. */
export const isOnLoopback = (): boolean => loopbackHost.test(location.hostname);

/** Explains that a phone cannot open a loopback URL, and how to get a URL that it can open. */
export const LoopbackNotice = () => {
  const { lacks } = usePage().client;
  const texts = useViewTexts("devices").add;
  return (
    <p class="notice">
      {texts.onlyThisComputer(location.host)}{" "}
      {!lacks("mesh") && texts.useLan(<code translate="no">--lan</code>)}
    </p>
  );
};

interface CodeFormProps {
  readonly button: string;
  /** Whether a recovery link is accepted too. `onCode` then receives its key. */
  readonly acceptsRecoveryLink?: boolean;
  readonly feedback: CommandFeedback;
  readonly onCode: (code: string) => void;
}

/** A form in which the user enters or scans the code that the other device shows. */
export const CodeForm = (props: CodeFormProps) => {
  const texts = useViewTexts("devices");
  const errors = useTexts("linkErrors");
  const [typed, setTyped] = createSignal("");
  const [isScanning, setScanning] = createSignal(false);
  const parse = (text: string): string | undefined => {
    const secret = findSignInSecret(text);
    return secret?.type === "link-code" || props.acceptsRecoveryLink ? secret?.value : undefined;
  };

  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const code = parse(typed());
    if (code !== undefined) props.onCode(code);
    else props.feedback.show(typed().includes("/") ? errors.badLink : texts.code.invalid);
  };
  const useScanned = (code: string): void => {
    setScanning(false);
    setTyped(code);
    props.onCode(code);
  };

  return (
    <form class="code-entry" onSubmit={submit} novalidate>
      <TextField
        label={props.acceptsRecoveryLink ? texts.code.orLink : texts.code.label}
        value={typed()}
        maxLength={maxMessageLength}
        onInput={setTyped}
      >
        <button type="submit" class="primary" disabled={props.feedback.busy()}>
          {props.button}
        </button>
        {/* `navigator.mediaDevices` is undefined on pages without HTTPS. */}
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
          parse={parse}
          onCode={useScanned}
          onError={(message) => {
            setScanning(false);
            props.feedback.show(message);
          }}
        />
      </Show>
      <Feedback feedback={props.feedback} />
    </form>
  );
};

interface CodeScannerProps {
  readonly parse: (scanned: string) => string | undefined;
  readonly onCode: (code: string) => void;
  /** Called with a user-facing message if the camera cannot be used. */
  readonly onError: (message: string) => void;
}

const scanIntervalMs = 150;

/** Reads the QR code of the other device with the camera. */
const CodeScanner = (props: CodeScannerProps) => {
  const texts = useViewTexts("devices");
  let video!: HTMLVideoElement;
  let stream: MediaStream | undefined;
  let isOpen = true;
  onCleanup(() => {
    isOpen = false;
    stopCamera(stream);
  });

  const scan = async (): Promise<void> => {
    const { BarcodeDetector } = await watchDownload(import("qr/decode.js"));
    const detector = new BarcodeDetector();
    while (isOpen) {
      const [found] = await detector.detect(video).catch(() => []);
      const code = found && props.parse(found.rawValue);
      if (isOpen && code !== undefined) return props.onCode(code);
      await new Promise((resolve) => setTimeout(resolve, scanIntervalMs));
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
      if (isOpen) props.onError(texts.code.noCamera);
    }
  });

  return <video class="link-camera" ref={video} muted playsinline aria-label={texts.code.camera} />;
};

const stopCamera = (stream: MediaStream | undefined): void => {
  for (const track of stream?.getTracks() ?? []) track.stop();
};
