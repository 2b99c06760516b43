/** One nara on the stage of a website village: a button with its creature and its name. */

import type { JSX } from "solid-js";
import type { ShownText } from "../../../locales/phrase.ts";
import type { CreatureAppearance } from "../../../shared/creature/drawing.ts";
import { Creature } from "../../components/creature.tsx";
import { hiddenWords } from "../../components/nara-name.tsx";
import type { Place } from "./places.ts";

interface VillageNaraProps {
  readonly name: string;
  readonly appearance: CreatureAppearance;
  readonly place: Place | undefined;
  /** What screen readers call it. */
  readonly label: ShownText;
  readonly isAsleep: boolean;
  /** A nara that has left remains drawn until its last scene ends. */
  readonly hasLeft?: boolean;
  readonly isPressed: boolean | undefined;
  readonly classList: Readonly<Record<string, boolean | undefined>>;
  /** Its name tag. */
  readonly children: JSX.Element;
  onTap(): void;
}

export const VillageNara = (props: VillageNaraProps) => (
  <li
    classList={{ ...props.classList, asleep: props.isAsleep }}
    data-nara={props.name}
    aria-hidden={props.hasLeft}
    style={{
      left: `${props.place?.left}px`,
      bottom: `${props.place?.bottom}px`,
      width: `${props.place?.size}px`,
    }}
  >
    <button
      type="button"
      class="link"
      disabled={props.hasLeft}
      aria-pressed={props.isPressed}
      onClick={() => props.onTap()}
    >
      <span class="figure" aria-hidden="true">
        <Creature appearance={props.appearance} asleep={props.isAsleep} />
        {props.children}
      </span>
      {hiddenWords(props.label)}
    </button>
  </li>
);
