/**
 * A development page (`/dreams` in `npm run dev`) that shows every dream illustration, each with
 * its four captions and four sets of sample creatures. `?seed=7` selects other creatures, and
 * `?language=es` selects the Spanish captions.
 */

import { For } from "solid-js";
import { render } from "solid-js/web";
import { type Place, placeNames } from "../../app/services/dreams/places.ts";
import * as english from "../../locales/en/dreams.ts";
import * as spanish from "../../locales/es/dreams.ts";
import { asShownName } from "../../shared/display-name.ts";
import { drawDream } from "../features/dreams/pictures/draw-dream.ts";
import { sampleAppearance } from "./sample-view.ts";

const query = new URLSearchParams(location.search);
const seed = Number(query.get("seed") ?? 0);
const { places } = query.get("language") === "es" ? spanish : english;

function dreamsOf(place: Place) {
  const { alone, together } = places[place];
  const variants = [
    { caption: alone[0], companionCount: 0 },
    { caption: alone[1], companionCount: 2 },
    { caption: together[0](asShownName("Ben")), companionCount: 1 },
    { caption: together[1](asShownName("Pim")), companionCount: 2 },
  ];
  return variants.map(({ caption, companionCount }, index) => {
    const first = seed + 3 * (variants.length * placeNames.indexOf(place) + index);
    const companions = [sampleAppearance(first + 1), sampleAppearance(first + 2)].slice(
      0,
      companionCount,
    );
    const cast = { dreamer: sampleAppearance(first), companions };
    return { caption, picture: drawDream(place, cast, { idPrefix: `${place}-${index}` }) };
  });
}

const ContactSheet = () => (
  <For each={placeNames}>
    {(place) => (
      <section>
        <h2>{places[place].title}</h2>
        <For each={dreamsOf(place)}>
          {({ picture, caption }) => (
            <figure>
              <div innerHTML={picture} />
              <figcaption>{caption}</figcaption>
            </figure>
          )}
        </For>
      </section>
    )}
  </For>
);

render(ContactSheet, document.querySelector("main") ?? document.body);
