/** Where an event comes from. */

import type { Catalogue } from "../../../../locales/catalogue.ts";
import type { EventView, ShownArrival } from "../../../../nara/view/view.ts";

/** Names the author of the event or the naras that passed it on, and says whether it is signed. */
export const proofText = (
  texts: Catalogue["event"],
  { signed, author, vouchers }: EventView,
): string => {
  if (signed) return author === "" ? texts.signedBySeveral : texts.signedBy(author);
  return vouchers.length === 0 ? texts.notSigned : texts.toldBy(vouchers);
};

/** How the event came to my nara. */
export const arrivalText = (
  texts: Catalogue["event"],
  arrival: ShownArrival | undefined,
): string => {
  if (arrival === undefined) return texts.arrival.forgotten;
  return arrival.path === "zine" || arrival.path === "sync"
    ? texts.arrival[arrival.path](arrival.from)
    : texts.arrival[arrival.path];
};
