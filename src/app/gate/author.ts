/** The rules for the names and texts of one nara, by its visibility (standing.ts). */

import type { Appearance } from "../../nara/base/appearance.ts";
import { cleanText } from "../../nara/codec/written-text.ts";
import { admit, type Rules, type TextRule, unchecked, verbatim } from "./shown.ts";
import type { Visibility } from "./standing.ts";

/** The nara that has written a text, or to which a name belongs. */
export interface Author<Writer extends string = "subject"> extends TextRules<Writer> {
  /** Whether it may be named. An item of a list that is about any other nara is left out. */
  readonly hasPlace: boolean;
  /** Returns its name, or else a mask. */
  readonly name: TextRule<"named">;
}

export interface TextRules<Writer extends string> {
  readonly visibility: Visibility;
  readonly nickname: TextRule<Writer>;
  /** Returns free text only if it may be shown unfolded. */
  readonly text: TextRule<Writer>;
  /** Returns free text unless it must be removed. Use it for text that is behind a tap, or was read. */
  readonly opened: TextRule<Writer>;
  readonly matching: (form: RegExp) => TextRule<Writer>;
  readonly emoji: TextRule<Writer>;
  readonly appearance: Rules<Appearance>;
}

export const nothing = verbatim<string>("");

export function textRulesOf(visibility: Visibility): TextRules<string> {
  const { place, showsNickname, text: treatment } = visibility;
  const onlyIf = (isAllowed: boolean): TextRule<string> => (isAllowed ? unchecked : () => nothing);
  /** For a fixed format, such as an id. Unless free text may be shown, what does not fit is removed. */
  const formed =
    (toForm: (text: string) => string): TextRule<string> =>
    (text) =>
      unchecked(treatment === "shown" ? cleanText(text) : toForm(text));
  const matching = (form: RegExp): TextRule<string> =>
    formed((text) => (form.test(text) ? text : ""));
  const colour: TextRule<string> = (text) =>
    place !== "no" && /^#[\da-f]{6}$/i.test(text) ? unchecked(text) : nothing;
  const appearance: Rules<Appearance> = {
    id: place === "no" ? () => nothing : matching(/^[1-9A-HJ-NP-Za-km-z]{42,44}$/),
    aura: (aura) => admit(aura, { primary: colour, secondary: colour }),
  };
  return {
    visibility,
    nickname: onlyIf(showsNickname),
    text: onlyIf(treatment === "shown"),
    opened: onlyIf(treatment !== "removed"),
    matching,
    emoji: formed((text) =>
      text.replace(/(?!\p{VS}|\u200d|\p{Emoji_Modifier})\P{Extended_Pictographic}/gu, ""),
    ),
    appearance,
  };
}
