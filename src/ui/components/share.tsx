/**
 * Controls for sharing a nara: a share button, a copy button, and the HTML snippet for embedding.
 * The share button is needed because an installed app has no address bar from which to copy the
 * link.
 */

import { createSignal, type JSX, type ParentProps, Show } from "solid-js";
import { addressOf } from "../../shared/addresses.ts";
import { useTexts } from "../context/display-context.ts";
import { usePage } from "../context/page-context.ts";
import { iframePathOf, naraSnippet, villageLine, withLanguage } from "../navigation/embedding.ts";
import { LinkButton } from "../navigation/navigation.tsx";
import { linkTo } from "../navigation/page-address.ts";
import { createFeedback, Feedback } from "./feedback.tsx";

export const ShareNara = (props: { readonly name: string }) => {
  const { shownName } = usePage().names.withoutNicknames();
  return (
    <ShareLink title={shownName(props.name)} url={linkTo(addressOf("nara", props.name))}>
      {useTexts("sharing").share}
    </ShareLink>
  );
};

interface ShareLinkProps extends Pick<ShareData, "title" | "text"> {
  readonly url: string;
  readonly class?: string;
  readonly children: JSX.Element;
}

/**
 * A button that shares a link through the Web Share API, or copies the link where that API is
 * unavailable. If this fails, the link is shown as text.
 */
export const ShareLink = (props: ShareLinkProps) => {
  const texts = useTexts("sharing");
  const feedback = createFeedback();
  const share = async (): Promise<void> => {
    const { title, text, url } = props;
    try {
      if (navigator.share !== undefined)
        return await navigator.share({ ...(title && { title }), ...(text && { text }), url });
      await navigator.clipboard.writeText(url);
      feedback.show(texts.linkCopied);
    } catch (error) {
      const isDismissed = error instanceof DOMException && error.name === "AbortError";
      if (!isDismissed) feedback.show(url);
    }
  };
  return (
    <>
      <button type="button" class={props.class} onClick={() => void share()}>
        {props.children}
      </button>
      <Feedback feedback={feedback} />
    </>
  );
};

/**
 * A button that copies text to the clipboard. Renders nothing if the Clipboard API is unavailable,
 * as on pages without HTTPS.
 */
export const CopyButton = (props: { readonly text: string }) => {
  const texts = useTexts("sharing");
  const [isCopied, setCopied] = createSignal(false);
  const copy = (): Promise<void> =>
    navigator.clipboard.writeText(props.text).then(
      () => void setCopied(true),
      // The browser has denied clipboard access. The user can still select the text manually.
      () => {},
    );
  return (
    <Show when={navigator.clipboard !== undefined}>
      <LinkButton onClick={copy}>{isCopied() ? texts.copied : texts.copy}</LinkButton>
    </Show>
  );
};

/**
 * Shows a preview of the embedded nara, and the HTML snippet to copy. Renders nothing if the
 * deployment has no embeds.
 */
export const EmbedOffer = (props: ParentProps<{ readonly name: string }>) => {
  const { client, catalogue, names } = usePage();
  const { language } = catalogue;
  const texts = useTexts("sharing");
  const snippet = (): string =>
    naraSnippet(props.name, location.origin, names.withoutNicknames().shownName(props.name));
  const villageHtml = villageLine(location.origin, texts.villageLink);
  return (
    <Show when={!client.lacks("embeds")}>
      <details class="embed-offer">
        <summary class="button">{texts.embed}</summary>
        <iframe
          src={withLanguage(iframePathOf(props.name), language)}
          title={texts.preview(names.shownName(props.name))}
          loading="lazy"
          height="240"
        />
        {props.children}
        <label>
          {texts.copyLine}
          <textarea
            translate="no"
            readOnly
            rows="5"
            onFocus={(event) => event.currentTarget.select()}
          >
            {snippet()}
          </textarea>
        </label>
        <CopyButton text={snippet()} />
        <Show when={["me", "person"].includes(names.kindOf(props.name))}>
          <p>{texts.sleepsWhileClosed}</p>
        </Show>
        <p>
          {texts.villageLine(<code translate="no">{villageHtml}</code>)}{" "}
          <CopyButton text={villageHtml} />
        </p>
      </details>
    </Show>
  );
};
