/** Writes the colours of an aura to the page. The browser chooses between light and dark. */
import type { Aura } from "../../nara/view/view.ts";
import { type SchemeTokens, tokenNames, tokensFromAura } from "../../shared/tokens.ts";

interface StyleTarget {
  setProperty(name: string, value: string): void;
}

/** Writes each token as a custom property: `--surface: light-dark(#…, #…)`. Returns the tokens. */
export const applyAura = (style: StyleTarget, aura: Aura): SchemeTokens => {
  const { light, dark } = tokensFromAura(aura);
  for (const name of tokenNames) {
    style.setProperty(`--${name}`, `light-dark(${light[name]}, ${dark[name]})`);
  }
  return { light, dark };
};

/** Colours the browser's own toolbar like the sky (`theme-color` in index.html). */
export const tintBrowserFrame = (page: Document, tokens: SchemeTokens): void => {
  for (const scheme of ["light", "dark"] as const) {
    page
      .querySelector(`meta[name="theme-color"][media*="${scheme}"]`)
      ?.setAttribute("content", tokens[scheme]["sky-top"]);
  }
};
