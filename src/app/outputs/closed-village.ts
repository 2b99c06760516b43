/** Says who has written each text of a closed village. */

import { cleanNickname, cleanText } from "../../nara/codec/written-text.ts";
import type { ClosedVillage } from "../base/village-api.ts";
import type { Judge } from "../gate/gate.ts";
import { admit, admitEach, type TextRule, verbatim } from "../gate/shown.ts";
import type { ClosedVillageView } from "../services/closed-village.ts";

/** A keeper has chosen the name, and the user has chosen the village. */
export const villageName: TextRule = (name) => verbatim(cleanNickname(name));

export const admitClosedVillage = (view: ClosedVillageView, judge: Judge) =>
  admit(view, {
    lost: (lost) => admit(lost, { name: villageName }),
    current: (village) =>
      admit(village, {
        name: villageName,
        code: verbatim,
        members: (all) => admitEach(all, (member) => admitMember(member, village, judge)),
        pinned(card) {
          const author = judge.authorIn(card, "from");
          const from = (it: typeof card.from) => admit(it, { name: author.name, key: verbatim });
          return author.hasPlace
            ? admit(card, { id: verbatim, from, message: author.opened })
            : null;
        },
        // A keeper must be able to judge a report about somebody whom they have blocked.
        reports: (all) =>
          admitEach(all, (report) => {
            const [reporter, reported] = [
              judge.ignoringBlocks().authorIn(report, "reporter"),
              judge.ignoringBlocks().authorIn(report, "reported"),
            ];
            return admit(report, {
              id: verbatim,
              reporter: (it) => admit(it, { name: reporter.name, key: verbatim }),
              reported: (it) => admit(it, { name: reported.name, key: verbatim }),
              text: (text) => reported.opened(cleanText(text)),
              comment: (text) => reporter.opened(cleanText(text)),
            });
          }),
      }),
  });

/** A keeper must be able to remove a member whom they have blocked. */
function admitMember(
  member: ClosedVillage["members"][number],
  { code }: ClosedVillage,
  judge: Judge,
) {
  const author = (code === null ? judge : judge.ignoringBlocks()).authorOf(member);
  if (!author.hasPlace) return undefined;
  return admit(member, {
    key: verbatim,
    name: author.name,
    nickname: author.nickname,
    appearance: (appearance) => admit(appearance, author.appearance),
  });
}
