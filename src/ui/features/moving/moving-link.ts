/**
 * The link in the QR code of a nara that moves. The camera of a phone opens it. The code stands behind
 * the `#`, which browsers do not send to the server.
 */
import { addressOf } from "../../../shared/addresses.ts";
import { basePath } from "../../base/navigation.tsx";

/** @param view `keep` if the nara is the guest of a website */
export const linkWithCode = (view: "bring" | "keep", code: string): string =>
  `${location.origin}${basePath}${addressOf(view)}#${code.replaceAll(" ", "")}`;

/** Whether the person opened this page to keep the guest of a website. */
export const isKeepAddress = (): boolean => location.pathname === basePath + addressOf("keep");

/** Whether the person opened this page to bring a nara here, from a device or a website. */
export const isBringAddress = (): boolean =>
  location.pathname === basePath + addressOf("bring") || isKeepAddress();

/** Removes the code from the address of this page, so that it is used only once. */
export function takeCodeFromAddress(): string | undefined {
  if (!isBringAddress() || location.hash === "") return undefined;
  const code = location.hash;
  history.replaceState(history.state, "", location.pathname);
  return code;
}
