/** Derives what paint.ts needs from the looks of a nara. */
import type { NaraLooks } from "../../nara/view/view.ts";
import { avatarColours } from "./colours.ts";
import { avatarTemperOf, silhouetteOf } from "./geometry.ts";
import type { Portrait } from "./paint.ts";

export type AvatarLooks = Pick<NaraLooks, "name" | "id" | "aura" | "personality" | "buzz">;

/** A nara whose id is unknown gets its shape from its name. */
export const seedOf = ({ id, name }: AvatarLooks): string => (id === "" ? name : id);

/** @param asleep the colours are pale. */
export const portraitOf = (looks: AvatarLooks, asleep: boolean): Portrait => {
  const colours = avatarColours(looks);
  const pale = (colour: typeof colours.dominant) => ({ ...colour, c: colour.c * 0.3 });
  return {
    silhouette: silhouetteOf(seedOf(looks)),
    temper: avatarTemperOf(looks),
    colours: asleep
      ? {
          dominant: pale(colours.dominant),
          shadow: pale(colours.shadow),
          highlight: pale(colours.highlight),
        }
      : colours,
  };
};
