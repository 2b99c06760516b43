/** Sends the nara, the album and the looks of its acquaintances to a page that knows the code. */

import type { Outcome } from "../../../nara/base/outcome.ts";
import { packKnownLooks } from "../../base/known-looks.ts";
import type { PageContext } from "../../base/page-context.ts";
import { leaveParcel } from "./meeting-place.ts";

export async function sendNara(
  {
    client,
    album,
    catalogue,
    values,
  }: Pick<PageContext, "client" | "album" | "catalogue" | "values">,
  code: string,
): Promise<Outcome<void>> {
  // If this browser stores nothing, there is no album.
  const souvenirs = await album.pack().catch(() => "");
  const packed = await client.ask("pack-nara", {
    code,
    souvenirs,
    knownLooks: packKnownLooks(values),
  });
  return packed.ok ? leaveParcel(catalogue.meetingPlace, code, packed.value.parcel) : packed;
}
