/** Says who has written each text of a postcard (gate/gate.ts). */

import { stamps } from "../../nara/events/gestures.ts";
import type {
  CarriedPostcard,
  CompletedPostcard,
  PostcardHop,
} from "../../nara/services/postcards/postcards-view.ts";
import { nothing } from "../gate/author.ts";
import type { Judge } from "../gate/gate.ts";
import { admit, admitEach, type TextRule, verbatim } from "../gate/shown.ts";

/** Only the next carrier signs a hop's stamp, so anybody may have written it. */
export const knownStamp: TextRule<"anybody"> = (stamp) =>
  verbatim<string>(stamps.find((known) => known === stamp) ?? stamps[0]);

const admitHops = (hops: readonly PostcardHop[], judge: Judge) =>
  admitEach(hops, (hop) =>
    admit(hop, { nara: judge.mention, stamp: knownStamp, signature: verbatim }),
  );

export const admitOwnCard = (card: CompletedPostcard, judge: Judge) =>
  admit(card, { id: verbatim, message: verbatim, hops: (hops) => admitHops(hops, judge) });

/** A resident's welcome has its addressee's name in its text. */
export const welcomesUnnamed = (addressee: string | undefined, judge: Judge): boolean =>
  addressee !== undefined && !judge.mayName(addressee);

export function admitCarriedCard(card: CarriedPostcard, judge: Judge) {
  const { from, claimedAuthor, message, addressee, answer } = card;
  const signer = judge.authorIn(card, "from");
  const author = from.role === "author" ? signer : judge.unproven(claimedAuthor);
  const { text } = author.visibility;
  if (!signer.hasPlace || text === "removed" || welcomesUnnamed(addressee, judge)) return undefined;
  // The user has read a card that has an answer.
  const isFolded = text === "folded" && answer === undefined && message !== "";
  return admit(isFolded ? { ...card, message: "", foldedMessage: message } : card, {
    id: verbatim,
    from: (it) => admit(it, { name: signer.name, key: verbatim }),
    claimedAuthor: () => nothing,
    message: author.opened,
    foldedMessage: author.opened,
    addressee: (name) => author.text(judge.mention(name)),
    signedCard: verbatim,
    answer: verbatim,
    hops: (hops) => admitHops(hops, judge),
  });
}
