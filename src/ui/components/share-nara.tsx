/** Buttons that share a link. An installed app has no address bar. */

import type { JSX } from "solid-js";
import { addressOf } from "../../shared/addresses.ts";
import { shortName } from "../../shared/short-name.ts";
import { linkTo } from "../base/navigation.tsx";
import { useTexts } from "../base/page-context.ts";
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
