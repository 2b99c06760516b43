/** The dream places that a user can discover on this deployment. */

import {
  type Occasion,
  type Place,
  placeNames,
  places,
} from "../../../app/services/dreams/places.ts";
import type { Capability } from "../../../shared/capabilities.ts";
import type { NaraClient } from "../../connection/nara-client.ts";

const requirements: Readonly<Partial<Record<Occasion, Capability>>> = {
  postcard: "mesh",
  present: "residents",
};

export const attainablePlaces = ({ lacks }: Pick<NaraClient, "lacks">): readonly Place[] =>
  placeNames.filter((place) => {
    const occasion = places[place];
    const required = occasion && requirements[occasion];
    return required === undefined || !lacks(required);
  });
