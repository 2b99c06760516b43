/** Shows a moving code as a QR code, and as text for devices without a camera. */
import encodeQR from "qr";
import { type JSX, Show } from "solid-js";
import { useTexts } from "../../../app/page-context.ts";
import { CopyButton } from "../../../components/copy-button.tsx";

interface ShownCodeProps {
  readonly code: string;
  /** What the QR code contains: the code or a link with it. Undefined if it would be of no use. */
  readonly scanned: string | undefined;
  /** Says where to type the code. */
  readonly children: JSX.Element;
}

export const ShownCode = (props: ShownCodeProps) => {
  const texts = useTexts("moving");
  return (
    <figure class="moving-code">
      <Show when={props.scanned}>
        {(scanned) => <img src={qrCodeOf(scanned())} alt={texts.code.picture} />}
      </Show>
      <figcaption>
        {props.children}
        <code>{props.code}</code>
        <CopyButton text={props.code} />
      </figcaption>
    </figure>
  );
};

const qrCodeOf = (text: string): string =>
  `data:image/svg+xml,${encodeURIComponent(encodeQR(text, "svg", { border: 4 }))}`;
