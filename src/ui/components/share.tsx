/** Ways to share a nara: a link, copied text, and the snippet that embeds it. An installed app has no address bar. */

import { createSignal, type JSX, type ParentProps, Show } from "solid-js";
import { addressOf } from "../../shared/addresses.ts";
import { shortName } from "../../shared/short-name.ts";
import { hasServer } from "../../worker/base/own-server.ts";
import { addressOfFrame, embedLine, villageLine, withLanguage } from "../base/embedding.ts";
import { LinkButton, linkTo } from "../base/navigation.tsx";
import { usePage, useTexts } from "../base/page-context.ts";
import { Answer, createAnswer } from "./answer.tsx";

export const ShareNara = (props: { readonly name: string }) => (
  <ShareLink title={shortName(props.name)} url={linkTo(addressOf("nara", props.name))}>
    {useTexts("sharing").share}
  </ShareLink>
);

interface ShareLinkProps extends Pick<ShareData, "title" | "text"> {
  readonly url: string;
  readonly class?: string;
  readonly children: JSX.Element;
}

/** Opens the share sheet of the device. Without one, it copies the link. */
export const ShareLink = (props: ShareLinkProps) => {
  const texts = useTexts("sharing");
  const answer = createAnswer();
  const share = async (): Promise<void> => {
    const { title, text, url } = props;
    try {
      if (navigator.share !== undefined)
        return await navigator.share({ ...(title && { title }), ...(text && { text }), url });
      await navigator.clipboard.writeText(url);
      answer.show(texts.linkCopied);
    } catch (why) {
      const isCancelled = why instanceof DOMException && why.name === "AbortError";
      if (!isCancelled) answer.show(url);
    }
  };
  return (
    <>
      <button type="button" class={props.class} onClick={() => void share()}>
        {props.children}
      </button>
      <Answer answer={answer} />
    </>
  );
};

/** A button that copies a text. Browsers offer no clipboard on pages without HTTPS, so there is no button. */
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
      <LinkButton onClick={copy}>{isCopied() ? texts.copied : texts.copy}</LinkButton>
    </Show>
  );
};

/**
 * Shows how a nara looks on another website, and the line of HTML that shows it there. Static hosts cannot
 * answer other websites, so there it shows nothing.
 */
export const EmbedOffer = (props: ParentProps<{ readonly name: string }>) => {
  const { language } = usePage().catalogue;
  const texts = useTexts("sharing");
  const lineOfVillage = villageLine(location.origin, texts.villageLink);
  return (
    <Show when={hasServer}>
      <details class="embed-offer">
        <summary class="button">{texts.embed}</summary>
        <iframe
          src={withLanguage(addressOfFrame(props.name), language)}
          title={texts.preview(props.name)}
          loading="lazy"
          width="320"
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
            {embedLine(props.name, location.origin)}
          </textarea>
        </label>
        <CopyButton text={embedLine(props.name, location.origin)} />
        <p>{texts.sleepsWhileClosed}</p>
        <p>
          {texts.villageLine(<code translate="no">{lineOfVillage}</code>)}{" "}
          <CopyButton text={lineOfVillage} />
        </p>
      </details>
    </Show>
  );
};
