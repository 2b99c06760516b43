/** The link of an invitation. Its code follows a `#`, so browsers do not send it to the server. */
import { addressOf } from "../../../shared/addresses.ts";
import { linkTo } from "../../base/navigation.tsx";

export const linkOfInvitation = (code: string): string => linkTo(`${addressOf("accept")}#${code}`);
