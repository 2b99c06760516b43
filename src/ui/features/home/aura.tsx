/** The aura of my nara: its card on Home, and the sheet that explains it. */
import { For } from "solid-js";
import { fogOf, hueNameOf } from "../../../shared/creature/colours.ts";
import { Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Creature } from "../../components/creature/creature.tsx";
import { Dialog } from "../../components/dialog.tsx";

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
