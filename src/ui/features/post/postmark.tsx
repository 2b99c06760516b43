/** A round postmark for one hop of a postcard, in the colours of the nara that stamped it. */

import type { Aura, PostcardHop } from "../../../nara/view/view.ts";
import { tokensFromAura } from "../../../shared/tokens.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { firstCharacter, postmarkName } from "./journey.ts";

interface PostmarkProps {
  readonly hop: PostcardHop;
  readonly at: number;
  /** The aura of the nara, if it is known. */
  readonly aura: Aura | undefined;
  /** Unique on the page. */
  readonly id: string;
}

/** Rotations in degrees and vertical offsets in percent, so that the postmarks look hand-made. */
const tilts = [-14, 9, -5, 17, -19, 4, 12, -9];
const lifts = [0, 6, -5, 4, -6, 5, -3, 6];

export const Postmark = (props: PostmarkProps) => {
  const { names } = usePage();
  const { time } = useTexts("dates");
  const applyStyle = (mark: HTMLElement): void => {
    mark.style.setProperty("--tilt", `${tilts[props.at % tilts.length]}deg`);
    mark.style.setProperty("--lift", `${lifts[props.at % lifts.length]}%`);
    if (props.aura === undefined || props.aura.primary === "") return;
    const { light, dark } = tokensFromAura(props.aura);
    mark.style.setProperty("--mark", `light-dark(${light["accent-text"]}, ${dark["accent-text"]})`);
  };
  return (
    <span class="postmark" translate="no" ref={applyStyle}>
      <svg viewBox="0 0 100 100" aria-hidden="true">
        <circle cx="50" cy="50" r="48" />
        <circle cx="50" cy="50" r="29" />
        <path id={`${props.id}-over`} d="M14 50a36 36 0 0 1 72 0" />
        <path id={`${props.id}-under`} d="M7 50a43 43 0 0 0 86 0" />
        <text class="mark-name">
          <textPath href={`#${props.id}-over`} startOffset="50%">
            {postmarkName(names.shownName(props.hop.nara))}
          </textPath>
        </text>
        <text class="mark-time">
          <textPath href={`#${props.id}-under`} startOffset="50%">
            {time(props.hop.atMs)}
          </textPath>
        </text>
        <text class="mark-stamp" x="50" y="50">
          {firstCharacter(props.hop)}
        </text>
      </svg>
    </span>
  );
};
