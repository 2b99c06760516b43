/** A button that shares the address of a nara. An installed app has no address bar. */
import { addressOf } from "../../shared/addresses.ts";
import { basePath, isBehindHash } from "../base/navigation.tsx";
import { useTexts } from "../base/page-context.ts";
import { Answer, createAnswer } from "./answer.tsx";

export const ShareNara = (props: { readonly name: string }) => {
  const texts = useTexts("sharing");
  const answer = createAnswer();
  const share = async (): Promise<void> => {
    const path = basePath + addressOf("nara", props.name);
    const url = new URL(isBehindHash ? `#${path}` : path, location.href).href;
    try {
      if (navigator.share !== undefined) return await navigator.share({ title: props.name, url });
      await navigator.clipboard.writeText(url);
      answer.show(texts.linkCopied);
    } catch (why) {
      const isCancelled = why instanceof DOMException && why.name === "AbortError";
      if (!isCancelled) answer.show(url);
    }
  };
  return (
    <>
      <button type="button" onClick={() => void share()}>
        {texts.share}
      </button>
      <Answer answer={answer} />
    </>
  );
};
