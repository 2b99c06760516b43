/**
 * Suggests opening the page in the system browser before a nara is created in an in-app browser. An
 * in-app browser has separate storage, so the user would not find that nara again. This module and
 * its texts are loaded on demand.
 */

import { createSignal, Show } from "solid-js";
import { render } from "solid-js/web";
import { inAppBrowser as en } from "../../locales/en/in-app-browser.ts";
import { inAppBrowser as es } from "../../locales/es/in-app-browser.ts";
import type { Language } from "../../locales/languages.ts";

const textsIn = { en, es } satisfies Record<Language, typeof en>;

/**
 * Renders the suggestion into `root`, and resolves when the user chooses to continue in the in-app
 * browser.
 */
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
    // Use `execCommand`, because in-app browsers often lack or deny the Clipboard API.
    setCopied(document.execCommand("copy"));
  };
  return (
    <main class="splash">
      <div class="splash-card">
        <h1>{texts.title}</h1>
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
      </div>
    </main>
  );
};

/**
 * Returns a URL that opens this page in the system browser on Android or iOS, and undefined on
 * other platforms. Some apps block these URL schemes, so the page also offers the plain link for
 * copying.
 */
function linkToRealBrowser({ href, protocol }: Location, userAgent: string): string | undefined {
  // Android parses an intent URL from its last `#`, so the page's own fragment is preserved.
  if (userAgent.includes("Android"))
    return `intent:${href.slice(protocol.length)}#Intent;scheme=${protocol.slice(0, -1)};end`;
  return /iPhone|iPad/.test(userAgent) ? `x-safari-${href}` : undefined;
}
