/** Sends the nara, the album and the looks of its acquaintances to a page that knows the code. */

import type { Outcome } from "../../../nara/base/outcome.ts";
import type { PageContext } from "../../base/page-context.ts";
import { leaveParcel } from "./meeting-place.ts";

export async function sendNara(
  { client, catalogue }: Pick<PageContext, "client" | "catalogue">,
  code: string,
): Promise<Outcome<void>> {
  const wrapped = await client.ask("wrap-soul", { key: code });
  return wrapped.ok
    ? leaveParcel(catalogue.meetingPlace, code, new Blob([wrapped.value]))
    : wrapped;
}
