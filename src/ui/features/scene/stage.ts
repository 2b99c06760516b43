/**
 * Moves the bodies of naras and small things between them for the length of one scene. All movements
 * are handed to the browser at once, as animations of transforms, so little script runs while they play
 * (docs/explanation/living-scene.md). For people who want no animations, all movements stop in their middle,
 * which gives one still picture.
 */

import type { Mood } from "../../../shared/creature/face.ts";
import { generatedName, shortName } from "../../../shared/short-name.ts";
import type { Creatures } from "../../base/creatures.ts";

/** Pixels from the upper left corner of the scene. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Timing {
  readonly atMs: number;
  readonly lastsMs: number;
  readonly easing?: string;
}

/** Objects that appear during a scene (things.css). `sign` is any text or emoji. */
export type ThingKind =
  | "pebble"
  | "postcard"
  | "zine"
  | "star"
  | "far-star"
  | "light"
  | "flash"
  | "sign";

export interface OpenPostcard {
  readonly words: string;
  /** `words` is a placeholder for the message. */
  readonly isFolded?: boolean;
  /** Says whose postcard it is. */
  readonly caption: string;
  readonly stamp: string;
}

export type Stage = ReturnType<typeof createStage>;

export interface StageOptions {
  /** The whole scene. It must be positioned. */
  readonly area: HTMLElement;
  /** Contains the things of a scene. */
  readonly things: HTMLElement;
  readonly creatures: Creatures;
  readonly isReducedMotion: boolean;
  body(name: string): HTMLElement | undefined;
  /** The bubbles of others stay above this body. */
  readonly neverCovered?: HTMLElement | undefined;
}

/** A picture has an empty margin. The creature reaches this part of its size from the centre. */
export const bodyRadius = 0.38;
const popMs = 260;
/** The shortest tail of a speech bubble, in font sizes. */
const tailEm = 0.65;
/** The least height of the first screen. On a lower stage, all distances are shorter. */
const fullHeight = 300;

export const createStage = ({
  area,
  things,
  creatures,
  isReducedMotion,
  body,
  neverCovered,
}: StageOptions) => {
  const scaled = (pixels: number): number => pixels * Math.min(1, area.clientHeight / fullHeight);
  const animations: Animation[] = [];
  const timers: number[] = [];
  /** The bodies whose mood or gaze this scene has changed. */
  const moved = new Set<Element>();
  const bubbles: Bubble[] = [];

  const animate = (
    element: Element,
    frames: Keyframe[],
    { atMs, lastsMs, easing = "ease-in-out" }: Timing,
  ): void => {
    const animation = element.animate(frames, { delay: atMs, duration: lastsMs, easing });
    animations.push(animation);
    if (!isReducedMotion) return;
    animation.pause();
    animation.currentTime = atMs + lastsMs / 2;
  };

  /** A still picture shows everything at once. */
  const later = (atMs: number, task: () => void): void => {
    timers.push(window.setTimeout(task, isReducedMotion ? 0 : atMs));
  };

  const look = (element: Element, { x, y }: Point, atMs: number): void => {
    moved.add(element);
    later(atMs, () => {
      const corner = area.getBoundingClientRect();
      creatures.in(element)?.lookAt({ x: corner.x + x, y: corner.y + y });
    });
  };

  /** The centre of the body in the layout. Running animations do not change it. */
  const centreOf = ({ parentElement: place }: Element): Point => {
    if (place === null) return { x: 0, y: 0 };
    let [x, y] = [place.offsetWidth / 2, place.offsetHeight / 2];
    let box: Element | null = place;
    for (; box instanceof HTMLElement && box !== area; box = box.offsetParent) {
      x += box.offsetLeft;
      y += box.offsetTop;
    }
    return { x, y };
  };

  const createThing = (kind: ThingKind | "words" | "open-postcard", text: string): HTMLElement => {
    const thing = document.createElement("span");
    thing.className = "thing";
    thing.dataset.kind = kind;
    thing.dir = "auto";
    writeWords(thing, text);
    things.append(thing);
    return thing;
  };

  /** Shows a thing with its upper left corner at a point. It grows out of `from`. */
  const popUp = (thing: HTMLElement, corner: Point, timing: Timing, from = corner): void => {
    const pop = Math.min(0.3, popMs / timing.lastsMs);
    const at = ({ x, y }: Point) => ({ translate: `${x}px ${y}px`, visibility: "visible" });
    const frames = [
      { ...at(from), scale: 0 },
      { ...at(corner), scale: 1, offset: pop },
      { ...at(corner), scale: 1, offset: 1 - pop },
      { ...at(corner), scale: 0 },
    ];
    animate(thing, frames, timing);
  };

  /** How far down a bubble between these edges may reach. */
  const lowestBottom = (left: number, right: number): number => {
    if (neverCovered === undefined) return area.clientHeight;
    const { x, y } = centreOf(neverCovered);
    const radius = neverCovered.offsetHeight * 0.46;
    const sideDistance = Math.max(0, left - x, x - right);
    return sideDistance < radius
      ? y - Math.sqrt(radius ** 2 - sideDistance ** 2)
      : area.clientHeight;
  };

  return {
    /** Pixels. */
    width: area.clientWidth,
    /** A distance on the first screen, made smaller for a small stage. */
    scaled,
    /** The body of a nara; undefined if it is not on the hill. */
    body,
    centreOf,
    /** Moves a body. Its shadow and name follow `translate`, but do not turn. Afterwards, it is as before. */
    move(element: Element, frames: Keyframe[], timing: Timing) {
      const isPose = frames.some(({ transform }) => transform !== undefined);
      animate((isPose && element.querySelector(".body")) || element, frames, timing);
    },
    /** The creature in a body shows a mood. */
    feel(element: Element, mood: Mood, { atMs, lastsMs }: Timing) {
      later(atMs, () => creatures.in(element)?.feel(mood, isReducedMotion ? undefined : lastsMs));
      moved.add(element);
    },
    /** From this time on, the creature in a body looks at a point. */
    look,
    /** Adds a thing that is only there for a part of the scene. */
    add(kind: ThingKind, text: string, frames: Keyframe[], timing: Timing) {
      if (isReducedMotion && kind === "flash") return;
      // A still picture shows a postcard once, where it arrives.
      if (isReducedMotion && kind === "postcard")
        things.querySelector("[data-kind=postcard]")?.remove();
      const thing = createThing(kind, text);
      // Invisible before and after its time.
      animate(thing, [{ visibility: "visible" }, { visibility: "visible" }], timing);
      animate(thing, frames, timing);
      // A busy browser hides it late. Until then, it must not jump to the corner.
      animations.at(-1)?.effect?.updateTiming({ fill: "both" });
    },
    /**
     * Shows words above a body, in a bubble that points at it. All others look at it.
     *
     * @param at where the body is at that time
     */
    say(speaker: HTMLElement, words: string | undefined, timing: Timing, at = centreOf(speaker)) {
      const { x, y } = at;
      if (!words) return;
      for (const listener of area.querySelectorAll(".creature")) {
        if (!speaker.contains(listener)) look(listener, { x, y }, timing.atMs);
      }
      const bubble = createThing("words", words);
      bubble.classList.toggle("mine", speaker === neverCovered);
      const { offsetWidth: width, offsetHeight: height } = bubble;
      const gap = Math.max(2, scaled(8));
      const left = Math.min(Math.max(x - width / 2, gap), area.clientWidth - width - gap);
      bubble.style.setProperty("--speaker-x", `${x - left}px`);
      const tail = tailEm * Number.parseFloat(getComputedStyle(bubble).fontSize);
      const bottom = y - speaker.offsetHeight * 0.45 - gap;
      // Home has its header at the top. A frame has no room to spare.
      const minTop = neverCovered === undefined ? 0 : scaled(70);
      const top = Math.max(Math.min(bottom, lowestBottom(left, left + width)) - height, minTop);
      // A still picture shows all bubbles at once.
      const [startMs, endMs] = isReducedMotion
        ? [0, 1]
        : [timing.atMs, timing.atMs + timing.lastsMs];
      const wanted = { left, top, width, height, tail, speakerTop: bottom + tail, startMs, endMs };
      const placed = placeBubble(wanted, bubbles, area.clientHeight);
      if (placed === undefined) return bubble.remove();
      bubbles.push(placed);
      bubble.style.setProperty("--tail", `${placed.tail}px`);
      popUp(bubble, { x: left, y: placed.top }, timing);
    },
    /** A postcard rises from the body of its reader, and is large enough to read. */
    openPostcard(reader: HTMLElement, postcard: OpenPostcard, timing: Timing) {
      const { words, isFolded = false, caption, stamp } = postcard;
      const card = createThing("open-postcard", words);
      card.classList.toggle("folded", isFolded);
      Object.assign(card.dataset, { caption, stamp });
      const { x, y } = centreOf(reader);
      const left = x - card.offsetWidth / 2;
      const top = Math.max(y - reader.offsetHeight / 2 - card.offsetHeight, scaled(70));
      popUp(card, { x: left, y: top }, timing, { x: left, y: y - card.offsetHeight / 2 });
    },
    /** Pauses the animations, and shows one frame at each of these times. This saves the battery. */
    showOnlyAt(timesMs: readonly number[]) {
      if (isReducedMotion) return;
      for (const animation of animations) animation.pause();
      for (const atMs of timesMs) {
        later(atMs, () => {
          for (const animation of animations) animation.currentTime = atMs;
        });
      }
    },
    /** Removes everything that belongs to this scene. */
    end() {
      for (const timer of timers) window.clearTimeout(timer);
      for (const animation of animations) animation.cancel();
      for (const element of moved) {
        creatures.in(element)?.feel(undefined);
        creatures.in(element)?.lookAt(undefined);
      }
      things.replaceChildren();
    },
    /** Turns the light of the nearest house on or off. */
    setLight(near: Point, isLit: boolean) {
      const [nearest] = [...document.querySelectorAll(".landscape .house")]
        .filter((house) => house.hasAttribute("data-dark") === isLit)
        .map((house) => ({ house, x: house.getBoundingClientRect().x }))
        .filter(({ x }) => x > 0 && x < area.clientWidth)
        .sort((one, other) => Math.abs(one.x - near.x) - Math.abs(other.x - near.x));
      nearest?.house.toggleAttribute("data-dark", !isLit);
    },
  };
};

/** A speech bubble, whose `top` and `tail` {@link placeBubble} adjusts. Lengths are pixels from the top left of the stage. */
export interface Bubble {
  readonly left: number;
  readonly width: number;
  /** Without the tail. */
  readonly height: number;
  /** The length of the shortest tail. */
  readonly tail: number;
  /** Where the bubble would like to be. */
  readonly top: number;
  /** The tail grows until it reaches this height, if there is room. */
  readonly speakerTop: number;
  readonly startMs: number;
  readonly endMs: number;
}

const gap = 3;

/**
 * Moves a bubble up or down, by as little as possible, until it is clear of the bubbles that are shown at the
 * same time. Undefined if the stage has no room: a line that is left out is better than two that cannot be read.
 */
export function placeBubble(
  wanted: Bubble,
  placed: readonly Bubble[],
  stageHeight: number,
): Bubble | undefined {
  const { left, width, height, tail } = wanted;
  const obstacles = placed.filter(
    (other) =>
      wanted.startMs < other.endMs &&
      other.startMs < wanted.endMs &&
      left < other.left + other.width + gap &&
      other.left < left + width + gap,
  );
  const isFree = (top: number, bottom: number): boolean =>
    obstacles.every((other) => bottom <= other.top - gap / 2 || top >= bottomOf(other) + gap / 2);
  const fits = (top: number): boolean => top >= 0 && top + height <= stageHeight;
  const top = [
    wanted.top,
    ...obstacles
      .flatMap((other) => [other.top - gap - tail - height, bottomOf(other) + gap])
      .filter(fits),
  ]
    .sort((a, b) => Math.abs(a - wanted.top) - Math.abs(b - wanted.top))
    .find((candidate) => isFree(candidate, candidate + height + tail));
  if (top === undefined) return undefined;
  const longTail = Math.max(tail, wanted.speakerTop - top - height);
  const isLong = top === wanted.top && isFree(top, top + height + longTail);
  return { ...wanted, top, tail: isLong ? longTail : tail };
}

export const bottomOf = ({ top, height, tail }: Bubble): number => top + height + tail;

/** Sets the text of an element that Solid does not draw. Generated names in it are shortened, and never translated. */
export function writeWords(element: HTMLElement, text: string): void {
  const parts = text.split(new RegExp(`\\b(${generatedName})\\b`));
  element.textContent = parts.length === 1 ? text : "";
  if (parts.length === 1) return;
  // One span around all parts, because the element may be a grid.
  element
    .appendChild(document.createElement("span"))
    .append(...parts.map((part, at) => (at % 2 === 1 ? untranslated(shortName(part)) : part)));
}

const untranslated = (textContent: string): HTMLElement =>
  Object.assign(document.createElement("span"), { translate: false, textContent });
