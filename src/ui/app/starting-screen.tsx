/**
 * The screen until the app has loaded and the nara runs. It shares its layout with Home
 * (features/home/hero.tsx), so that the nara stays in place when Home replaces it.
 */
import { onCleanup, Show } from "solid-js";
import type { Catalogue } from "../../locales/catalogue.ts";
import { displayName } from "../../shared/display-name.ts";
import { applyAura, setThemeColour } from "../naras/apply-aura.ts";
import type { Creatures } from "../naras/creatures.ts";
import type { EarlyNara } from "./preview.ts";

interface StartingScreenProps {
  readonly nara: EarlyNara | undefined;
  readonly error: string | undefined;
  readonly texts: Catalogue["firstScreen"];
  readonly creatures: Creatures;
}

export const StartingScreen = (props: StartingScreenProps) => (
  <main class={props.nara ? "starting" : "splash"}>
    <Show when={props.nara} keyed fallback={<h1>{props.texts.starting}</h1>}>
      {(nara) => <StartingNara {...props} nara={nara} />}
    </Show>
    <p role="status">
      {props.error ??
        (props.nara && props.texts[props.nara.isNewborn ? "isBeingBorn" : "isStarting"])}
    </p>
  </main>
);

const StartingNara = (props: StartingScreenProps & { readonly nara: EarlyNara }) => {
  const { nara, texts, creatures } = props;
  const name = displayName(nara, "nobody");
  const element = (<span class="creature" aria-hidden="true" />) as HTMLElement;
  const creature = creatures.add(element);
  // A newborn opens its eyes in Home's birth animation.
  creature.show(nara, nara.isNewborn ? "asleep" : "awake");
  onCleanup(() => creatures.remove(element));
  setThemeColour(document, applyAura(document.documentElement.style, nara.aura));
  return (
    <div class="home">
      <section class="hero" aria-label={texts.yourNara}>
        <button type="button" class="pat" aria-label={texts.pat(name)} onClick={creature.pat}>
          <span class="figure">{element}</span>
        </button>
        <div class="plate">
          <h1 class="my-name">
            <bdi translate="no">{name}</bdi>
          </h1>
        </div>
      </section>
    </div>
  );
};
