/** The one schema of an appearance. Every stored or received record that has one includes it. */

import * as v from "valibot";
import type { Appearance } from "../base/appearance.ts";

type Entries = { readonly [Field in keyof Appearance]: v.GenericSchema<Appearance[Field]> };

const entriesOf = (
  id: v.GenericSchema<string>,
  colour: v.GenericSchema<string>,
  trait: v.GenericSchema<number>,
): Entries => ({
  id,
  aura: v.object({ primary: colour, secondary: colour }),
  personality: v.object({ agreeableness: trait, sociability: trait, chill: trait }),
});

/** For what this program has stored itself. */
export const appearanceEntries = entriesOf(v.string(), v.string(), v.number());

/** For what another program has sent. `colour` says whether a colour may be unknown. */
export const checkedAppearanceEntries = (colour = /^#[\da-f]{6}$/i): Entries =>
  entriesOf(
    v.pipe(v.string(), v.maxLength(100)),
    v.pipe(v.string(), v.regex(colour)),
    v.pipe(v.number(), v.minValue(0), v.maxValue(100)),
  );
