/** Reads and builds the app's URLs, without the router. */
import { addressOf } from "../../shared/addresses.ts";

/**
 * Whether the app uses hash routing. Builds for static file hosting do, and are recognised by their
 * relative base URL.
 */
export const usesHashRouting = import.meta.env.BASE_URL.startsWith(".");
export const basePath = usesHashRouting ? "" : import.meta.env.BASE_URL.slice(0, -1);
/** The `href` of the home page. */
export const homeHref = usesHashRouting ? "#/" : `${basePath}/`;

/** Returns the absolute URL of a route, for sharing. */
export const linkTo = (address: string): string =>
  new URL(usesHashRouting ? `#${address}` : basePath + address, location.href).href;

/**
 * Returns a sign-in URL that carries a link code or a recovery key in its fragment.
 *
 * @param view `signIn` for an ordinary sign-in, or `keep` to make a guest the user's own nara in
 *   the app. A guest is the nara that a visitor gets on a third-party website that embeds naras
 */
export const linkWithSecret = (view: "signIn" | "keep", secret: string): string =>
  `${linkTo(addressOf(view))}#${secret.replaceAll(" ", "")}`;

export const currentAddress = (): string =>
  usesHashRouting ? location.hash.slice(1) : location.pathname.slice(basePath.length);

/**
 * Returns whether the user opened this page to make a guest their own nara (see `linkWithSecret`).
 */
export const isKeepAddress = (): boolean => currentAddress() === addressOf("keep");

/** Returns whether the user opened this page to sign in, or to make a guest their own nara. */
export const isSignInAddress = (): boolean =>
  currentAddress() === addressOf("signIn") || isKeepAddress();

export const hasSecretInAddress = (): boolean =>
  !usesHashRouting && isSignInAddress() && location.hash !== "";
