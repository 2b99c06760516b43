/**
 * Suggests the real browser before a nara is born inside another app. An in-app browser has its own
 * storage, so the user would not find that nara again. This file and its texts are loaded on demand.
 */

import { createSignal, Show } from "solid-js";
import { render } from "solid-js/web";
import { inAppBrowser as en } from "../../locales/en/in-app-browser.ts";
import { inAppBrowser as es } from "../../locales/es/in-app-browser.ts";
import type { Language } from "../../locales/languages.ts";
import { CardScreen } from "../components/layout.tsx";

const textsIn = { en, es } satisfies Record<Language, typeof en>;

/** Resolves when the user chooses to continue here. */
export const suggestRealBrowser = (root: HTMLElement, language: Language): Promise<void> =>
  new Promise((resolve) => {
    root.replaceChildren();
    const onContinue = (): void => resolve(dispose());
    const dispose = render(() => <Suggestion language={language} onContinue={onContinue} />, root);
  });

const Suggestion = (props: { readonly language: Language; onContinue(): void }) => {
  const texts = textsIn[props.language];
  const [isCopied, setCopied] = createSignal(false);
  let field!: HTMLInputElement;
  const copy = (): void => {
    field.select();
    // In-app browsers often lack the Clipboard API, or deny it.
    setCopied(document.execCommand("copy"));
  };
  return (
    <CardScreen title={texts.title}>
      <p>{texts.reason}</p>
      <Show when={linkToRealBrowser(location, navigator.userAgent)}>
        {(link) => (
          <a class="button primary" href={link()}>
            {texts.open}
          </a>
        )}
      </Show>
      <p class="help">{texts.otherWays}</p>
      <div class="field-row">
        <input ref={field} readonly dir="ltr" aria-label={texts.link} value={location.href} />
        <button type="button" aria-live="polite" onClick={copy}>
          {isCopied() ? texts.copied : texts.copy}
        </button>
      </div>
      <button type="button" class="link" onClick={props.onContinue}>
        {texts.continueHere}
      </button>
    </CardScreen>
  );
};

/** Some apps block these schemes, so the page also offers the link for copying. */
function linkToRealBrowser({ href, protocol }: Location, userAgent: string): string | undefined {
  // Android parses an intent from its last `#`, so the link keeps its own fragment.
  if (userAgent.includes("Android"))
    return `intent:${href.slice(protocol.length)}#Intent;scheme=${protocol.slice(0, -1)};end`;
  return /iPhone|iPad/.test(userAgent) ? `x-safari-${href}` : undefined;
}
