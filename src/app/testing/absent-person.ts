import { unknownAppearance } from "../../nara/base/appearance.ts";
import { absentNeighbour } from "../view/absent-neighbour.ts";
import type { NeighbourView } from "../view/view.ts";

/** Returns a neighbour whose key is its name. */
export const absentPerson = (name: string, rest: Partial<NeighbourView> = {}): NeighbourView => ({
  ...absentNeighbour,
  ...unknownAppearance,
  name,
  publicKey: name,
  kind: "person",
  nickname: "",
  flair: "",
  ...rest,
});
