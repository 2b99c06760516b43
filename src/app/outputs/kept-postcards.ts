/** Says who has written each text of a kept postcard. */

import { knownStamp } from "../activity/shown-postcards.ts";
import type { Judge } from "../gate/gate.ts";
import { admit, admitEach, verbatim } from "../gate/shown.ts";
import type { KeptPostcard } from "../services/kept-postcards/kept-postcards.ts";

export function admitKeptCard(card: KeptPostcard, judge: Judge) {
  const author = judge.authorIn(card, "from");
  const { text } = author.visibility;
  if (!author.hasPlace || text === "removed") return undefined;
  const isFolded = text === "folded" && card.answer === undefined && card.message !== "";
  return admit(isFolded ? { ...card, message: "", foldedMessage: card.message } : card, {
    id: verbatim,
    journeyId: author.matching(/^[\w+/=]{1,32}$/),
    from: (it) => admit(it, { name: author.name, key: verbatim }),
    message: author.opened,
    foldedMessage: author.opened,
    stamps: (all) =>
      admitEach(all, (it) =>
        judge.mayName(it.name) ? admit(it, { name: judge.mention, stamp: knownStamp }) : undefined,
      ),
    answer: knownStamp,
  });
}
