/**
 * The stage renders one scene, which is a short animation of a recent event. It animates the naras'
 * bodies, speech bubbles and small objects ("things"). A body is the element that contains the
 * drawing of a nara, its "creature".
 *
 * All movements are scheduled up front with the Web Animations API. They change only transforms
 * and opacity, so the compositor plays them alone. With reduced motion, every animation is paused at
 * its midpoint, which yields one still picture.
 */

import { plain, type ShownText } from "../../../locales/phrase.ts";
import type { Mood } from "../../../shared/creature/face.ts";
import type { Creatures } from "../../naras/creatures.ts";

/** A position in pixels from the top left corner of the stage. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Timing {
  readonly atMs: number;
  readonly durationMs: number;
  readonly easing?: string;
}

/**
 * The objects that can appear in a scene, styled in things.css. A `sign` shows any text or emoji.
 */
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
  /** True if the message is hidden, in which case `words` is a placeholder. */
  readonly isFolded?: boolean;
  /** A line that names the sender. */
  readonly caption: string;
  readonly stamp: string | undefined;
}

/** The animation primitives from which plays are composed. */
export interface Stage {
  /** The width of the stage, in pixels. */
  readonly width: number;
  /** Scales a distance in pixels down if the stage is smaller than on the Home page. */
  scaled(pixels: number): number;
  /** Returns the body element of a nara, or undefined if the nara is not on the stage. */
  body(name: string): HTMLElement | undefined;
  /** Returns the centre of a body's layout position, ignoring running animations. */
  centreOf(element: Element): Point;
  /**
   * Animates a body, which returns to its original state afterwards. Frames with `transform`
   * affect only the creature. Other frames, such as `translate`, also move its shadow and name
   * tag.
   */
  move(element: Element, frames: Keyframe[], timing: Timing): void;
  /** Sets the mood of the creature in a body element for a while. */
  feel(element: Element, mood: Mood, timing: Timing): void;
  /** Turns the eyes of the creature in a body element towards a point, from the given time on. */
  look(element: Element, target: Point, atMs: number): void;
  /** Adds an object that is visible only for the duration of its animation. */
  add(kind: ThingKind, frames: Keyframe[], timing: Timing, text?: string): void;
  /**
   * Shows a speech bubble above a body, and makes all other creatures look at the speaker. The
   * bubble is omitted if it does not fit.
   *
   * @param position the speaker's position at that time.
   */
  say(speaker: HTMLElement, words: ShownText | undefined, timing: Timing, position?: Point): void;
  /** Shows a postcard at a readable size, rising from the body of the nara that reads it. */
  openPostcard(reader: HTMLElement, postcard: OpenPostcard, timing: Timing): void;
  /**
   * Pauses the animations and renders only one frame at each of the given times, to save battery.
   */
  showOnlyAt(timesMs: readonly number[]): void;
  /** Cancels the scene's timers and animations, and removes its objects. */
  end(): void;
  /** Turns the light of the nearest house in the landscape on or off. */
  setLight(near: Point, isLit: boolean): void;
}

export interface StageOptions {
  /**
   * The element that spans the scene. It must be positioned, because coordinates are relative to
   * it.
   */
  readonly area: HTMLElement;
  /** The container to which the objects and speech bubbles are added. */
  readonly things: HTMLElement;
  readonly creatures: Creatures;
  readonly isReducedMotion: boolean;
  body(name: string): HTMLElement | undefined;
  /** The body of the user's nara, which speech bubbles must not cover. */
  readonly neverCovered?: HTMLElement | undefined;
}

/**
 * The visible radius of a creature as a fraction of its element's size. It is below 0.5 because the
 * picture has an empty margin.
 */
export const bodyRadius = 0.38;
const popMs = 260;
/** The minimum length of a speech bubble's tail, in em. */
const tailEm = 0.65;
/**
 * The Home page's stage is at least this high, in pixels. On a lower stage, distances are scaled
 * down proportionally.
 */
const fullHeight = 300;

export const createStage = ({
  area,
  things,
  creatures,
  isReducedMotion,
  body,
  neverCovered,
}: StageOptions): Stage => {
  const scaled = (pixels: number): number => pixels * Math.min(1, area.clientHeight / fullHeight);
  const animations: Animation[] = [];
  const timers: number[] = [];
  /** The bodies whose mood or gaze must be reset when the scene ends. */
  const moved = new Set<Element>();
  const bubbles: Bubble[] = [];

  const animate = (
    element: Element,
    frames: Keyframe[],
    { atMs, durationMs, easing = "ease-in-out" }: Timing,
  ): Animation => {
    const animation = element.animate(frames, { delay: atMs, duration: durationMs, easing });
    animations.push(animation);
    if (isReducedMotion) {
      animation.pause();
      animation.currentTime = atMs + durationMs / 2;
    }
    return animation;
  };

  /** Runs a task at a time within the scene. With reduced motion, all tasks run at once. */
  const schedule = (atMs: number, task: () => void): void => {
    timers.push(window.setTimeout(task, isReducedMotion ? 0 : atMs));
  };

  /** Shows an object while it moves. The compositor cannot animate `visibility`. */
  const showThing = (thing: HTMLElement, frames: Keyframe[], timing: Timing): void => {
    const animation = animate(thing, frames, timing);
    // A busy browser may show the object early or hide it late. Hold the first and last frame, so
    // that the object does not jump to the top left corner in the meantime.
    animation.effect?.updateTiming({ fill: "both" });
    const showUnlessOver = (): void => {
      thing.style.visibility = animation.playState === "finished" ? "" : "visible";
    };
    schedule(timing.atMs, showUnlessOver);
    animation.onfinish = showUnlessOver;
  };

  const look = (element: Element, { x, y }: Point, atMs: number): void => {
    moved.add(element);
    schedule(atMs, () => {
      const corner = area.getBoundingClientRect();
      creatures.in(element)?.lookAt({ x: corner.x + x, y: corner.y + y });
    });
  };

  const centreOf = ({ parentElement: slot }: Element): Point => {
    if (slot === null) return { x: 0, y: 0 };
    let [x, y] = [slot.offsetWidth / 2, slot.offsetHeight / 2];
    let box: Element | null = slot;
    for (; box instanceof HTMLElement && box !== area; box = box.offsetParent) {
      x += box.offsetLeft;
      y += box.offsetTop;
    }
    return { x, y };
  };

  const createThing = (
    kind: ThingKind | "words" | "open-postcard",
    text?: ShownText,
  ): HTMLElement => {
    const thing = document.createElement("span");
    thing.className = "thing";
    thing.dataset.kind = kind;
    thing.dir = "auto";
    if (text !== undefined) writeWords(thing, text);
    things.append(thing);
    return thing;
  };

  /**
   * Shows an object with its top left corner at `corner`. The object grows out of the point `from`.
   */
  const popUp = (thing: HTMLElement, corner: Point, timing: Timing, from = corner): void => {
    const pop = Math.min(0.3, popMs / timing.durationMs);
    const at = ({ x, y }: Point) => ({ translate: `${x}px ${y}px` });
    const frames = [
      { ...at(from), scale: 0 },
      { ...at(corner), scale: 1, offset: pop },
      { ...at(corner), scale: 1, offset: 1 - pop },
      { ...at(corner), scale: 0 },
    ];
    showThing(thing, frames, timing);
  };

  /**
   * Returns the largest y coordinate that a bubble between `left` and `right` may reach without
   * covering the user's nara.
   */
  const lowestBottom = (left: number, right: number): number => {
    if (neverCovered === undefined) return area.clientHeight;
    const { x, y } = centreOf(neverCovered);
    const radius = neverCovered.offsetHeight * 0.46;
    const sideDistance = Math.max(0, left - x, x - right);
    return sideDistance < radius
      ? y - Math.sqrt(radius ** 2 - sideDistance ** 2)
      : area.clientHeight;
  };

  /** Returns the layout boxes of the people's name tags on the hill, except for the speaker's. */
  const nameTagsAround = (speaker: HTMLElement): readonly Box[] =>
    [...area.querySelectorAll<HTMLElement>(".name-tag:has(.person)")].flatMap((tag) => {
      const { parentElement: figure, offsetWidth: width, offsetHeight: height } = tag;
      if (figure === null || figure === speaker) return [];
      const { x, y } = centreOf(figure);
      return { left: x - width / 2, top: y + figure.offsetHeight / 2, width, height };
    });

  return {
    width: area.clientWidth,
    scaled,
    body,
    centreOf,
    move(element: Element, frames: Keyframe[], timing: Timing) {
      const isPose = frames.some(({ transform }) => transform !== undefined);
      animate((isPose && element.querySelector(".body")) || element, frames, timing);
    },
    feel(element: Element, mood: Mood, { atMs, durationMs }: Timing) {
      schedule(atMs, () =>
        creatures.in(element)?.feel(mood, isReducedMotion ? undefined : durationMs),
      );
      moved.add(element);
    },
    look,
    add(kind: ThingKind, frames: Keyframe[], timing: Timing, text?: string) {
      if (isReducedMotion && kind === "flash") return;
      // With reduced motion, show the postcard only once, on the last leg of its route.
      if (isReducedMotion && kind === "postcard")
        things.querySelector("[data-kind=postcard]")?.remove();
      showThing(createThing(kind, text), frames, timing);
    },
    say(
      speaker: HTMLElement,
      words: ShownText | undefined,
      timing: Timing,
      position = centreOf(speaker),
    ) {
      const { x, y } = position;
      if (words === undefined || String(words) === "") return;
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
      // Leave space for the header of the Home page. Stages in other websites have no header, and
      // they do not set `neverCovered`.
      const minTop = neverCovered === undefined ? 0 : scaled(70);
      const top = Math.max(Math.min(bottom, lowestBottom(left, left + width)) - height, minTop);
      // With reduced motion, all bubbles are shown at once, so treat them as simultaneous.
      const [startMs, endMs] = isReducedMotion
        ? [0, 1]
        : [timing.atMs, timing.atMs + timing.durationMs];
      const wanted = { left, top, width, height, tail, speakerTop: bottom + tail, startMs, endMs };
      const placed = placeBubble(wanted, bubbles, area.clientHeight, nameTagsAround(speaker));
      if (placed === undefined) return bubble.remove();
      bubbles.push(placed);
      bubble.style.setProperty("--tail", `${placed.tail}px`);
      popUp(bubble, { x: left, y: placed.top }, timing);
    },
    openPostcard(reader: HTMLElement, postcard: OpenPostcard, timing: Timing) {
      const { words, isFolded = false, caption, stamp = "" } = postcard;
      const card = createThing("open-postcard", words);
      card.classList.toggle("folded", isFolded);
      Object.assign(card.dataset, { caption, stamp });
      const { x, y } = centreOf(reader);
      const left = x - card.offsetWidth / 2;
      const top = Math.max(y - reader.offsetHeight / 2 - card.offsetHeight, scaled(70));
      popUp(card, { x: left, y: top }, timing, { x: left, y: y - card.offsetHeight / 2 });
    },
    showOnlyAt(timesMs: readonly number[]) {
      if (isReducedMotion) return;
      for (const animation of animations) animation.pause();
      for (const atMs of timesMs) {
        schedule(atMs, () => {
          for (const animation of animations) animation.currentTime = atMs;
        });
      }
    },
    end() {
      for (const timer of timers) window.clearTimeout(timer);
      for (const animation of animations) animation.cancel();
      for (const element of moved) {
        creatures.in(element)?.feel(undefined);
        creatures.in(element)?.lookAt(undefined);
      }
      things.replaceChildren();
    },
    setLight(near: Point, isLit: boolean) {
      const [nearest] = [...document.querySelectorAll(".landscape .house")]
        .filter((house) => house.hasAttribute("data-dark") === isLit)
        .map((house) => ({ house, x: house.getBoundingClientRect().x }))
        .filter(({ x }) => x > 0 && x < area.clientWidth)
        .sort((a, b) => Math.abs(a.x - near.x) - Math.abs(b.x - near.x));
      nearest?.house.toggleAttribute("data-dark", !isLit);
    },
  };
};

/**
 * A speech bubble. {@link placeBubble} adjusts its `top` and `tail`. All values are in pixels, and
 * positions are relative to the top left corner of the stage.
 */
export interface Bubble {
  readonly left: number;
  readonly width: number;
  /** The height without the tail. */
  readonly height: number;
  /** The length of the tail. Before placement, this is the minimum length. */
  readonly tail: number;
  /** The position of the top edge. Before placement, this is the preferred position. */
  readonly top: number;
  /**
   * The y coordinate of the speaker's top edge. The tail is extended down to this edge if no other
   * bubble is in the way.
   */
  readonly speakerTop: number;
  readonly startMs: number;
  readonly endMs: number;
}

type Box = Pick<Bubble, "left" | "top" | "width" | "height">;

const gap = 3;

/**
 * Moves a bubble up or down as little as possible so that it does not overlap any simultaneous
 * bubble or any name. Returns undefined if there is no free position, because omitting one bubble
 * is better than making two texts unreadable.
 */
export function placeBubble(
  wanted: Bubble,
  placed: readonly Bubble[],
  stageHeight: number,
  names: readonly Box[] = [],
): Bubble | undefined {
  const { left, width, height, tail } = wanted;
  const isInColumn = (other: Box): boolean =>
    left < other.left + other.width + gap && other.left < left + width + gap;
  const bubbles = placed.filter(
    (other) => wanted.startMs < other.endMs && other.startMs < wanted.endMs && isInColumn(other),
  );
  const obstacles = [...bubbles, ...names.filter(isInColumn).map((name) => ({ ...name, tail: 0 }))];
  const isFree = (top: number, bottom: number): boolean =>
    obstacles.every((other) => bottom <= other.top - gap / 2 || top >= bottomOf(other) + gap / 2);
  const fits = (top: number): boolean => top >= 0 && top + height <= stageHeight;
  const top = [
    wanted.top,
    ...obstacles.map((other) => other.top - gap - tail - height).filter(fits),
    // Below a name, the bubble would cover the user's nara.
    ...bubbles.map((other) => bottomOf(other) + gap).filter(fits),
  ]
    .sort((a, b) => Math.abs(a - wanted.top) - Math.abs(b - wanted.top))
    .find((candidate) => isFree(candidate, candidate + height + tail));
  if (top === undefined) return undefined;
  const longTail = Math.max(tail, wanted.speakerTop - top - height);
  const isLong = top === wanted.top && isFree(top, top + height + longTail);
  return { ...wanted, top, tail: isLong ? longTail : tail };
}

export const bottomOf = ({ top, height, tail }: Box & Pick<Bubble, "tail">): number =>
  top + height + tail;

/**
 * Sets the text of an element that Solid does not render. Its names are excluded from
 * the browser's translation.
 */
export function writeWords(element: HTMLElement, text: ShownText): void {
  const { parts } = plain(text);
  element.textContent = parts.length === 1 ? parts.join("") : "";
  if (parts.length === 1) return;
  // Wrap all parts in one span, because the element may be a grid, in which each part would get its
  // own cell.
  element
    .appendChild(document.createElement("span"))
    .append(...parts.map((part, index) => (index % 2 === 1 ? untranslated(part) : part)));
}

const untranslated = (textContent: string): HTMLElement =>
  Object.assign(document.createElement("span"), { translate: false, textContent });
