/** Reads the QR code of the other device with the camera. */
import { BarcodeDetector } from "qr/decode.js";
import { onCleanup, onMount } from "solid-js";
import { readMovingCode } from "../../../../worker/moving/moving-code.ts";
import { useTexts } from "../../../app/page-context.ts";

interface CodeScannerProps {
  readonly onCode: (code: string) => void;
  /** The camera cannot be used. */
  readonly onTrouble: (why: string) => void;
}

const betweenPicturesMs = 150;

export const CodeScanner = (props: CodeScannerProps) => {
  const texts = useTexts("moving");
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
      const code = found && readMovingCode(found.rawValue);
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

  return (
    <video class="moving-camera" ref={video} muted playsinline aria-label={texts.code.camera} />
  );
};

const stopCamera = (stream: MediaStream | undefined): void => {
  for (const track of stream?.getTracks() ?? []) track.stop();
};
