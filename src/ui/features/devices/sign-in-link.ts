/** Links that carry a link code or a recovery key. It is in the fragment, which browsers do not send to the server. */
import { addressOf } from "../../../shared/addresses.ts";
import { waitForPendingUpdate } from "../../../worker/page/app-updates.ts";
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

export const hasSecretInAddress = (): boolean =>
  !isBehindHash && isSignInAddress() && location.hash !== "";

/**
 * Returns the fragment, and removes it from the address bar and the tab's history. A link code works only
 * once, so it stays there if an update is about to reload the page.
 */
export async function takeSecretFromAddress(): Promise<string> {
  const secret = location.hash;
  await waitForPendingUpdate();
  if (location.hash === secret) history.replaceState(history.state, "", location.pathname);
  return secret;
}
