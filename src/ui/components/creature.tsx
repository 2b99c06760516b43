/**
 * Components that render a creature: the animated avatar of a nara. Creatures are hidden from
 * screen readers, because the nara's name is always shown beside them.
 */
import { createEffect, onCleanup } from "solid-js";
import { type CreatureAppearance, unknownAppearance } from "../../shared/creature/drawing.ts";
import type { Mood } from "../../shared/creature/face.ts";
import { useDisplay } from "../context/display-context.ts";

interface CreatureProps {
  readonly appearance: CreatureAppearance;
  readonly asleep?: boolean;
  /** Ignored while `asleep` is set. */
  readonly mood?: Mood;
}

/**
 * Renders a creature as wide as its container. The creature reacts to taps. Use
 * `useDisplay().creatures.in(element)` to change its mood temporarily.
 */
export const Creature = (props: CreatureProps) => {
  const { creatures } = useDisplay();
  const element = (<span class="creature" aria-hidden="true" />) as HTMLElement;
  const creature = creatures.add(element);
  element.addEventListener("pointerup", creature.pat);
  createEffect(() =>
    creature.show(props.appearance, props.asleep ? "asleep" : (props.mood ?? "awake")),
  );
  onCleanup(() => creatures.remove(element));
  return element;
};

/**
 * Renders a small avatar for the nara with this name, or an egg if the nara is unknown. It sleeps
 * while the nara is away.
 */
export const Face = (props: {
  readonly name: string | undefined;
  readonly size: number;
  /** Used instead of the lookup by name, which is ambiguous if two friends share a name. */
  readonly appearance?: CreatureAppearance | undefined;
}) => {
  const { appearanceOf } = useDisplay();
  const appearance = (): CreatureAppearance | undefined =>
    props.appearance ?? appearanceOf(props.name);
  const isAsleep = (known = appearanceOf(props.name)): boolean =>
    known !== undefined && "online" in known && known.online !== "ONLINE";
  return (
    <span class="face" style={{ width: `${props.size}px`, height: `${props.size}px` }}>
      <Creature appearance={appearance() ?? unknownAppearance} asleep={isAsleep()} />
    </span>
  );
};
