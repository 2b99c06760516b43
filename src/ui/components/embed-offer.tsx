/**
 * Shows how a nara looks on another website, and the line of HTML that shows it there. Static hosts cannot
 * answer other websites, so there it shows nothing.
 */
import { type ParentProps, Show } from "solid-js";
import { hasServer } from "../../worker/base/own-server.ts";
import { usePage, useTexts } from "../base/page-context.ts";
import { CopyButton } from "./copy-button.tsx";
import { addressOfFrame, embedLine, villageLine, withLanguage } from "./embed-line.ts";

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
