/**
 * Applies the colour theme that derives from an aura. Both the light and the dark variant are
 * written, and the browser selects one.
 */
import type { Aura } from "../../app/view/view.ts";
import { type SchemeTokens, tokenNames, tokensFromAura } from "../../shared/tokens.ts";

interface StyleTarget {
  setProperty(name: string, value: string): void;
}

/**
 * Sets each design token as a CSS custom property, such as `--surface: light-dark(#…, #…)`, and
 * returns the tokens.
 */
export const applyAura = (style: StyleTarget, aura: Aura): SchemeTokens => {
  const { light, dark } = tokensFromAura(aura);
  for (const name of tokenNames) {
    style.setProperty(`--${name}`, `light-dark(${light[name]}, ${dark[name]})`);
  }
  return { light, dark };
};

/**
 * Sets the `theme-color` meta tags of index.html, so that the browser's toolbar matches the sky at
 * the top of the page.
 */
export const setThemeColour = (page: Document, tokens: SchemeTokens): void => {
  for (const scheme of ["light", "dark"] as const) {
    page
      .querySelector(`meta[name="theme-color"][media*="${scheme}"]`)
      ?.setAttribute("content", tokens[scheme]["sky-top"]);
  }
};
