/**
 * Controls for sharing a nara: a share button, a copy button, and a link to the embed dialog.
 * The share button is needed because an installed app has no address bar from which to copy the
 * link.
 */

import { createSignal, type JSX, Show } from "solid-js";
import { addressOf } from "../../shared/addresses.ts";
import { useTexts } from "../context/display-context.ts";
import { usePage } from "../context/page-context.ts";
import { Link } from "../navigation/navigation.tsx";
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
export const CopyButton = (props: { readonly text: string; readonly class?: string }) => {
  const texts = useTexts("sharing");
  const [copied, setCopied] = createSignal<string>();
  const copy = (text: string): Promise<void> =>
    navigator.clipboard.writeText(text).then(
      () => void setCopied(text),
      // The browser has denied clipboard access. The user can still select the text manually.
      () => {},
    );
  return (
    <Show when={navigator.clipboard !== undefined}>
      <button type="button" class={props.class ?? "link"} onClick={() => void copy(props.text)}>
        {copied() === props.text ? texts.copied : texts.copy}
      </button>
    </Show>
  );
};

/** A link to the embed dialog. Renders nothing if the deployment has no embeds. */
export const EmbedLink = (props: { readonly name: string }) => {
  const { client } = usePage();
  const { views } = useTexts("titles");
  return (
    <Show when={!client.lacks("embeds")}>
      <Link view="embed" subject={props.name} class="button">
        {views.embed()}
      </Link>
    </Show>
  );
};
