/** Says who has written each text in the descriptions of naras. */

import { founderOf } from "../../nara/base/appearance.ts";
import { knownStamp, welcomesUnnamed } from "../activity/shown-postcards.ts";
import { type Author, nothing } from "../gate/author.ts";
import { toWholeDay } from "../gate/days.ts";
import type { Judge } from "../gate/gate.ts";
import { isRegular } from "../gate/regulars.ts";
import {
  admit,
  admitEach,
  type Rules,
  unchecked,
  verbatim,
  verbatimIn,
  withFields,
} from "../gate/shown.ts";
import type { Companion } from "../services/dreams/compose-dream.ts";
import type { AlbumItem } from "../services/user-data/album.ts";
import type { DreamPicture } from "../user-data/dream-picture.ts";
import type { NaraAppearance, NeighbourView } from "../view/view.ts";

/** Admits a record that has no text but the name of the nara that it is about. */
export const admitNamed = <Named extends { readonly name: string }>(
  record: Named,
  judge: Judge,
  rulesOfRest: NoInfer<Omit<Rules<Named>, "name">>,
) =>
  judge.mayName(record.name)
    ? admit(record, { name: judge.mention, ...rulesOfRest } as object as Rules<Named>)
    : undefined;

type Hat = Pick<NaraAppearance, "trend" | "trendEmoji">;

/** A trend is named after its founder, and anybody may follow it, or make a founder up. */
export function hatRules({ trend }: Hat, wearer: Author, judge: Judge): Rules<Hat> {
  const founder = founderOf(trend);
  return founder === "" || (judge.mayName(founder) && judge.exists(founder))
    ? { trend: unchecked, trendEmoji: wearer.emoji }
    : { trend: () => nothing, trendEmoji: () => nothing };
}

export function admitNeighbour(neighbour: NeighbourView, judge: Judge) {
  const nara = { name: neighbour.name, key: neighbour.publicKey };
  const author = judge.authorOf(nara);
  if (!author.hasPlace) return undefined;
  const isBlurred = neighbour.online !== "ONLINE" && judge.hidesVisitsOf(nara);
  return admit(isBlurred ? withWholeDays(neighbour) : neighbour, {
    ...author.appearance,
    ...hatRules(neighbour, author, judge),
    name: author.name,
    nickname: author.nickname,
    publicKey: verbatim,
    flair: author.emoji,
    // This nara has computed it.
    barrio: verbatimIn("emoji", "name"),
    version: author.matching(/^\d{1,4}(\.\d{1,4}){1,3}$/),
    memoryMode: author.matching(/^(short|medium|hog|custom|auto)$/),
  });
}

const withWholeDays = (nara: NeighbourView): NeighbourView =>
  withFields(nara, {
    firstSeenAtMs: toWholeDay(nara.firstSeenAtMs),
    lastSeenAtMs: toWholeDay(nara.lastSeenAtMs),
    lastRestartAtMs: toWholeDay(nara.lastRestartAtMs),
    // Computed from the exact times, because the rounded ones lose the length of the stay.
    isRegular: isRegular(nara),
  });

// ── Dreams and the album ──────────────────────────────────────────────────────────────────────

function admitCompanion(companion: Companion, judge: Judge) {
  const { appearance, nickname } = judge.authorOf(companion);
  return admitNamed(companion, judge, { ...appearance, nickname });
}

/** The dreamer is the user, perhaps under a former name, or a friend whose letter may be shown. */
export const dreamRules = (judge: Judge): Rules<DreamPicture & { companions: Companion[] }> => ({
  place: verbatim,
  dreamer: verbatimIn("id", "name", "primary", "secondary"),
  companions: (companions) => admitEach(companions, (it) => admitCompanion(it, judge)),
});

/** Items are permanent, and those of earlier releases do not say whom a resident's postcard welcomes. */
function findAddressee({ text, authorKey }: AlbumItem, judge: Judge): string | undefined {
  if (!authorKey || judge.standingOf({ key: authorKey }) !== "resident") return undefined;
  const isNara = (name: string) => judge.exists(name) || judge.standingOf({ name }) !== "stranger";
  return text.split(/[!,.]?\s/).find((word) => isNara(word) && !judge.mayName(word));
}

export function admitAlbumItem(item: AlbumItem, judge: Judge) {
  const { nara, authorKey, addressee } = item;
  // Without a key, the text is the user's or a resident's.
  const quoted = authorKey
    ? judge.authorIn({ from: { key: authorKey } }, "from").opened
    : unchecked<string>;
  const admitMark = (mark: AlbumItem["marks"][number]) => {
    // The item's own nara has made this mark.
    if (mark.nara === nara.name) return unchecked(mark);
    const { name, appearance } = judge.authorOf({ name: mark.nara });
    // Only a postcard's hops have signatures. This nara has chosen the other stamps.
    const stamp = mark.signature ? knownStamp : verbatim;
    return admit(mark, { nara: name, aura: appearance.aura, stamp, signature: verbatim });
  };
  return admit(item, {
    id: verbatim,
    // The user's nara, perhaps under a former name, or a resident.
    nara: verbatimIn("id", "name", "primary", "secondary"),
    text: (text) =>
      welcomesUnnamed(addressee ?? findAddressee(item, judge), judge) ? nothing : quoted(text),
    authorKey: verbatim,
    addressee: judge.mention,
    marks: (marks) => admitEach(marks, admitMark),
  });
}
