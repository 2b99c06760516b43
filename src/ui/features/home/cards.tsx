/** The cards on Home with my nara's aura and clout, and the sheet that explains the aura. */
import { For } from "solid-js";
import { withSign } from "../../../locales/formats.ts";
import { fogOf, hueNameOf } from "../../../shared/creature/drawing.ts";
import { Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Creature } from "../../components/creature.tsx";
import { Dialog } from "../../components/layout.tsx";

export const AuraCard = () => {
  const { me } = usePage().client.view;
  const texts = useTexts("aura");
  const words = useAuraWords();
  return (
    <Link view="aura" class="fact aura-card">
      <Swatch colours={[me.aura.primary, me.aura.secondary]} />
      <span class="fact-label">{texts.title}</span> <span class="fact-value">{words()}</span>
    </Link>
  );
};

export const AuraSheet = () => {
  const { client, now } = usePage();
  const texts = useTexts("aura");
  const { age } = useTexts("common");
  const words = useAuraWords();
  const { me } = client.view;
  return (
    <Dialog id="aura" class="aura" title={`${texts.title}: ${words()}`}>
      <Creature looks={me} />
      <For each={["primary", "secondary"] as const}>
        {(part) => (
          <p class="aura-colour">
            <Swatch colours={[me.aura[part]]} />
            <span>{texts[part](texts.hues[hueNameOf(me.aura[part])])}</span>
          </p>
        )}
      </For>
      <p>{texts.shift(age(now() - me.lastStartAtMs))}</p>
    </Dialog>
  );
};

/** "violet and gold". */
const useAuraWords = (): (() => string) => {
  const { me } = usePage().client.view;
  const texts = useTexts("aura");
  return () => {
    const [first, second] = [hueNameOf(me.aura.primary), hueNameOf(me.aura.secondary)];
    return first === second ? texts.hues[first] : texts.both(texts.hues[first], texts.hues[second]);
  };
};

const Swatch = (props: { readonly colours: readonly string[] }) => (
  <span
    class="swatch"
    style={{
      "--from": fogOf(props.colours[0] ?? ""),
      "--to": fogOf(props.colours.at(-1) ?? ""),
    }}
  />
);

/** The value of my nara's clout, and its latest gain. The sheet that it opens explains rank and decay. */
export const CloutCard = () => {
  const { view } = usePage().client;
  const texts = useTexts("clout");
  const value = (): string => (view.clout ? withSign(view.clout.points).replace("+", "") : "…");
  const gain = (): string => {
    const { gain: latest, points = 0 } = view.clout ?? {};
    // Clout fades, and a gain above the total would look like a mistake.
    const isShown = latest && Math.round(10 * latest.points) <= Math.round(10 * points);
    return isShown ? `${withSign(latest.points)} ${texts.causes[latest.cause]}` : "";
  };
  return (
    <Link view="clout" class="fact clout-card">
      <span class="fact-label">{texts.title}</span>{" "}
      <span class="fact-value" data-clout aria-busy={!view.clout?.isCurrent}>
        {value()}
      </span>{" "}
      <span class="clout-gain">{gain()}</span>
    </Link>
  );
};
