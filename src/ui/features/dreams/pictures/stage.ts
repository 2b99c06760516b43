/** What a place is drawn with, besides the kit: its creatures, and everything that needs an id. */
import {
  type CreatureLooks,
  drawCreature,
  measureCreature,
} from "../../../../shared/creature/drawing.ts";
import type { Mood } from "../../../../shared/creature/face.ts";
import {
  at,
  box,
  disc,
  element,
  type Markup,
  type Placement,
  pictureHeight,
  pictureWidth,
} from "./kit.ts";

export interface DreamCast {
  readonly dreamer: CreatureLooks;
  /** The first two are drawn. */
  readonly companions: readonly CreatureLooks[];
}

export interface DreamOptions {
  /** Begins all ids. It must be unique if a document has several pictures. */
  readonly idPrefix: string;
  readonly withoutEyes?: boolean;
}

/**
 * At size 1, a creature is 60 to 92 wide and 50 to 96 high. Scenery may hide its lowest 10 without
 * covering the face. What it holds starts behind its middle, and so fits every shape.
 */
export interface CreaturePose extends Placement {
  readonly mood: Mood;
  /** The point of the body that is at (x, y); `foot` by default. */
  readonly anchor?: "foot" | "middle" | "head";
  /** Drawn with the top of the head at (0, 0). It replaces the hat of a trend. */
  readonly hat?: Markup;
  /** Drawn behind the creature, with its anchor at (0, 0): a shadow, or something that it holds. */
  readonly behind?: Markup;
}

export interface DreamStage {
  readonly hasCompanion: boolean;
  dreamer(pose: CreaturePose): string;
  /** The companion that captions name. Undefined if there is none, so `??` can add a stand-in. */
  companion(pose: CreaturePose): string | undefined;
  /** The second companion, if there is one. */
  extra(pose: CreaturePose): string | undefined;
  /** Fills the picture with a vertical gradient. */
  backdrop(...colours: string[]): Markup;
  /** A light that fades towards its edge. */
  glow(colour: string, x: number, y: number, radius: number): Markup;
  /** Shows only what is inside the outline, which is a single shape. */
  clip(outline: string, ...parts: Markup[]): Markup;
}

/** Draws one place. */
export type DrawPlace = (stage: DreamStage) => Markup;

export function createStage(
  { dreamer, companions: [companion, extra] }: DreamCast,
  { idPrefix, withoutEyes = false }: DreamOptions,
): DreamStage {
  let idCount = 0;
  const nextId = (): string => `${idPrefix}-${idCount++}`;

  function drawPosed(looks: CreatureLooks, pose: CreaturePose): string {
    const { mood, anchor = "foot", hat, behind } = pose;
    const dressed = hat === undefined ? looks : { ...looks, trendEmoji: "" };
    const { body } = drawCreature(dressed, { mood, withoutEyes, idPrefix: nextId() });
    const { head, foot } = measureCreature(looks, mood);
    const anchorY = { foot, middle: (head + foot) / 2, head }[anchor];
    return at(pose, behind, at({ x: 0, y: -anchorY }, body, at({ x: 0, y: head }, hat)));
  }

  return {
    hasCompanion: companion !== undefined,
    dreamer: (pose) => drawPosed(dreamer, pose),
    companion: (pose) => companion && drawPosed(companion, pose),
    extra: (pose) => extra && drawPosed(extra, pose),
    backdrop(...colours) {
      const id = nextId();
      const stops = colours.map((colour, index) => stop(index / (colours.length - 1), colour, 1));
      return [
        element("linearGradient", { id, x2: 0, y2: 1 }, stops),
        box(`url(#${id})`, 0, 0, pictureWidth, pictureHeight),
      ];
    },
    glow(colour, x, y, radius) {
      const id = nextId();
      const stops = [stop(0, colour, 0.7), stop(0.5, colour, 0.25), stop(1, colour, 0)];
      return [element("radialGradient", { id }, stops), disc(`url(#${id})`, x, y, radius)];
    },
    clip(outline, ...parts) {
      const id = nextId();
      return [
        element("clipPath", { id }, outline),
        element("g", { "clip-path": `url(#${id})` }, parts),
      ];
    },
  };
}

const stop = (offset: number, colour: string, opacity: number): string =>
  element("stop", { offset, "stop-color": colour, "stop-opacity": opacity });
