/** Links that carry a link code or a recovery key. It is in the fragment, which browsers do not send to the server. */
import { addressOf } from "../../../shared/addresses.ts";
import { basePath, isBehindHash, linkTo } from "../../base/navigation.tsx";

/** @param view `keep` if the nara is the guest of a website */
export const linkWithSecret = (view: "signIn" | "keep", secret: string): string =>
  `${linkTo(addressOf(view))}#${secret.replaceAll(" ", "")}`;

const currentAddress = (): string =>
  isBehindHash ? location.hash.slice(1) : location.pathname.slice(basePath.length);

/** Whether the user opened this page to keep the guest of a website. */
export const isKeepAddress = (): boolean => currentAddress() === addressOf("keep");

/** Whether the user opened this page for a nara that exists already. */
export const isSignInAddress = (): boolean =>
  currentAddress() === addressOf("signIn") || isKeepAddress();

/** Returns the fragment, and removes it from the address bar and the tab's history. */
export function takeSecretFromAddress(): string | undefined {
  if (isBehindHash || !isSignInAddress() || location.hash === "") return undefined;
  const secret = location.hash;
  history.replaceState(history.state, "", location.pathname);
  return secret;
}
