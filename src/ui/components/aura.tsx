/** Shows the two colours of a nara, as a swatch and in words. */
import type { Aura } from "../../app/view/view.ts";
import type { Catalogue } from "../../locales/catalogue.ts";
import { fogOf, hueNameOf } from "../../shared/creature/drawing.ts";

/** Returns the names of an aura's colours, such as "violet and gold". */
export function describeAura(
  { hues, both }: Pick<Catalogue["aura"], "hues" | "both">,
  { primary, secondary }: Aura,
): string {
  const [first, second] = [hueNameOf(primary), hueNameOf(secondary)];
  return first === second ? hues[first] : both(hues[first], hues[second]);
}

export const Swatch = (props: { readonly from: string; readonly to?: string }) => (
  <span
    class="swatch"
    style={{
      "--from": fogOf(props.from),
      "--to": fogOf(props.to ?? props.from),
    }}
  />
);
