/** The link of an invitation. Its code stands behind a `#`, which browsers do not send to the server. */
import { addressOf } from "../../../shared/addresses.ts";
import { linkTo } from "../../base/navigation.tsx";

export const linkOfInvitation = (code: string): string => linkTo(`${addressOf("accept")}#${code}`);

/** @param text a link, its end, or a message that has a link in it. @returns "" if it has no code */
export const codeIn = (text: string): string => /#([\w-]+)[^#]*$/.exec(text)?.[1] ?? "";
