/** A button that copies a text. Browsers offer no clipboard on pages without HTTPS, so there is no button. */
import { createSignal, Show } from "solid-js";
import { useTexts } from "../base/page-context.ts";

export const CopyButton = (props: { readonly text: string }) => {
  const texts = useTexts("sharing");
  const [isCopied, setCopied] = createSignal(false);
  const copy = (): Promise<void> =>
    navigator.clipboard.writeText(props.text).then(
      () => void setCopied(true),
      // The browser does not allow it. The person can still select the text.
      () => {},
    );
  return (
    <Show when={navigator.clipboard !== undefined}>
      <button type="button" class="link" onClick={() => void copy()}>
        {isCopied() ? texts.copied : texts.copy}
      </button>
    </Show>
  );
};
