/** Sends the nara and the album to a page that knows the code. */

import type { Catalogue } from "../../../../locales/catalogue.ts";
import type { Outcome } from "../../../../nara/base/outcome.ts";
import type { NaraClient } from "../../../app/nara-client.ts";
import { openAlbum } from "../../post/album/album.ts";
import { leaveParcel } from "./meeting-place.ts";

export async function sendNara(
  texts: Catalogue["meetingPlace"],
  client: NaraClient,
  code: string,
): Promise<Outcome<void>> {
  // If this browser stores nothing, there is no album.
  const souvenirs = await openAlbum()
    .pack()
    .catch(() => "");
  const packed = await client.ask("pack-nara", { code, souvenirs });
  return packed.ok ? leaveParcel(texts, code, packed.value.parcel) : packed;
}
