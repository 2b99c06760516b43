/** Creatures are hidden from screen readers, because a name always stands beside them. */
import { createEffect, onCleanup } from "solid-js";
import { type CreatureLooks, unknownLooks } from "../../shared/creature/drawing.ts";
import type { Mood } from "../../shared/creature/face.ts";
import { usePage } from "../base/page-context.ts";

interface CreatureProps {
  readonly looks: CreatureLooks;
  readonly asleep?: boolean;
  /** While it is awake. */
  readonly mood?: Mood;
}

/** As wide as its container. It reacts to a touch. `usePage().creatures.in(…)` gives it other moods. */
export const Creature = (props: CreatureProps) => {
  const { creatures } = usePage();
  const element = (<span class="creature" aria-hidden="true" />) as HTMLElement;
  const creature = creatures.add(element);
  element.addEventListener("pointerdown", creature.pat);
  createEffect(() => creature.show(props.looks, props.asleep ? "asleep" : (props.mood ?? "awake")));
  onCleanup(() => creatures.remove(element));
  return element;
};

/** The small picture of a nara, by its name. If my nara has not met it, it shows an egg. */
export const Face = (props: {
  readonly name: string;
  readonly size: number;
  /** Overrides the name, which two friends may share. */
  readonly looks?: CreatureLooks | undefined;
}) => {
  const { client, rememberedNaras } = usePage();
  const looks = (): CreatureLooks | undefined =>
    props.looks ??
    [client.view.me, ...client.view.neighbours, ...rememberedNaras].find(
      ({ name }) => name === props.name,
    );
  return (
    <span class="face" style={{ width: `${props.size}px`, height: `${props.size}px` }}>
      <Creature looks={looks() ?? unknownLooks} />
    </span>
  );
};
