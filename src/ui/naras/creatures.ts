/**
 * Animates the creatures (the SVG avatars of naras): they blink, look around, follow the pointer
 * and show moods.
 *
 * Every rendered frame costs battery (docs/explanation/interface.md), so frames are minimised:
 *
 * - Eyes jump instead of gliding, which takes one frame for each movement.
 * - While the user is idle, all creatures move on one shared timer tick, the beat. A beat costs one
 *   frame, or two with a blink.
 * - A body breathes only in response to pointer events.
 *
 * With `prefers-reduced-motion`, only the moods change.
 *
 * A creature has dozens of elements, which the browser restyles whenever a sheet opens or closes.
 * A page with many therefore draws only those near the screen. The browser reports that a frame
 * late, so the first few that are added together are drawn until it does.
 */
import { clamp } from "../../nara/base/clamp.ts";
import { bodyBox, type CreatureAppearance, drawCreature } from "../../shared/creature/drawing.ts";
import { type Mood, type Temper, temperOf } from "../../shared/creature/face.ts";

/** A position in the viewport, in CSS pixels. */
export interface Spot {
  readonly x: number;
  readonly y: number;
}

/** All animated creatures of a page. */
export interface Creatures {
  /** Draws a creature into an empty element with the class `creature` (creature.css). */
  add(element: HTMLElement): LivingCreature;
  /** Stops animating the creature in `element`. */
  remove(element: HTMLElement): void;
  /** Returns the first creature inside the element, or the creature of the element itself. */
  in(element: Element): LivingCreature | undefined;
}

/** One animated creature. */
interface LivingCreature {
  /** Sets the appearance and the base mood, which lasts until the next call. */
  show(appearance: CreatureAppearance, mood: Mood): void;
  /** Overrides the mood, for `durationMs` if given. Passing undefined restores the base mood. */
  feel(mood: Mood | undefined, durationMs?: number): void;
  /**
   * Turns the eyes towards `spot` until the next call or pointer movement. Passing undefined
   * looks straight ahead.
   */
  lookAt(spot: Spot | undefined): void;
  /**
   * Reacts to a tap: the creature wobbles and briefly shows a happy mood, or stirs if it is
   * asleep.
   */
  pat(): void;
  /**
   * Returns whether to blink in this round. Each creature skips every third round, at its own
   * offset, so that the creatures do not all blink together.
   */
  wantsToBlink(round: number): boolean;
  setEyesShut(areShut: boolean): void;
  glance(): void;
  watch(pointer: Spot, box: DOMRect): void;
  setDrawn(isDrawn: boolean): void;
}

/** Animation parameters. They depend on the nara's temper, which derives from its personality. */
interface MotionStyle {
  /** How far the eyes can move, in SVG user units. */
  readonly gazeReach: number;
  /**
   * How far the body leans towards the pointer, in degrees. A negative value leans away from the
   * pointer.
   */
  readonly lean: number;
  readonly breathMs: number;
  /** The mood after the user has tapped ("patted") the creature. */
  readonly whenPatted: Mood;
}

const motionStyles: Readonly<Record<Temper, MotionStyle>> = {
  calm: {
    gazeReach: 3.5,
    lean: 1,
    breathMs: 4600,
    whenPatted: "happy",
  },
  shy: {
    gazeReach: 4.5,
    lean: -4,
    breathMs: 2800,
    whenPatted: "happy",
  },
  proud: {
    gazeReach: 4.5,
    lean: -1.5,
    breathMs: 3600,
    whenPatted: "happy",
  },
  lively: {
    gazeReach: 6,
    lean: 5,
    breathMs: 2200,
    whenPatted: "laughing",
  },
};

/** Creatures are added together if less than this time lies between one and the next. */
const burstGapMs = 250;
const drawnAtOnce = 10;
/** How far from the screen, or from the edge of a scrolling list, a creature is drawn. Chromium adds up both. */
const nearMargin = "150px";

const beatMs = 3500;
/**
 * Duration of a blink. All creatures use the same one, so that their eyes reopen in a single frame.
 */
const blinkMs = 150;
/**
 * Creatures narrower than this, such as the avatars in lists, do not move on beats, because they
 * would enlarge the repainted area.
 */
const blinksFromPx = 50;
/** How long the eyes stay on the pointer after its last movement. */
const attentionMs = 2500;
/** Creatures narrower than this do not breathe or lean, and only move their eyes. */
const breathesFromPx = 120;
const pattedMs = 1500;
/**
 * The cycle of gaze directions `[x, y]` while idle, one for each beat. `[0, 0]` looks straight at
 * the user.
 */
const glances = [
  [0, 0],
  [0, 0],
  [0, 0],
  [0.8, -0.4],
  [0, 0],
  [0, 0],
  [-0.9, 0.1],
  [0, 0],
  [0.3, -0.9],
] as const;

const wobble = ["1", "1.13 0.84", "0.94 1.08", "1.03 0.97", "1"].map((scale) => ({ scale }));
const breath = ["1", "0.985 1.035", "1"].map((scale) => ({ scale, easing: "ease-in-out" }));

/**
 * Creates the registry and the shared timer for all creatures of a page.
 *
 * @param onBeat called with the beat's number whenever creatures move, so that other slow
 *   animations can update in the same frame
 */
export function createCreatures(
  page: Window & typeof globalThis,
  onBeat: (beat: number) => void = () => {},
): Creatures {
  const all = new Map<Element, LivingCreature>();
  const visible = new Map<Element, LivingCreature>();
  const reducedMotion = page.matchMedia("(prefers-reduced-motion: reduce)");
  let count = 0;

  const visibility = new page.IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) {
      const creature = all.get(target);
      if (isIntersecting && creature !== undefined) visible.set(target, creature);
      else visible.delete(target);
    }
    beatWhileSeen();
  });

  let burst = { size: 0, atMs: 0 };
  const nearness = new page.IntersectionObserver(
    (entries) => {
      for (const { target, isIntersecting } of entries) {
        all.get(target)?.setDrawn(isIntersecting || all.size <= drawnAtOnce);
      }
    },
    { rootMargin: nearMargin, scrollMargin: nearMargin },
  );

  let beat = 0;
  const moveOnBeat = (): void => {
    if (reducedMotion.matches) return;
    const moving = [...visible].flatMap(([element, creature]) =>
      element.clientWidth < blinksFromPx ? [] : creature,
    );
    if (moving.length === 0) return;
    beat += 1;
    for (const creature of moving) creature.glance();
    onBeat(beat);
    // A blink needs a second frame, so all blinks are batched on even beats.
    if (beat % 2 !== 0) return;
    const blinking = moving.filter((creature) => creature.wantsToBlink(beat / 2));
    for (const creature of blinking) creature.setEyesShut(true);
    page.setTimeout(() => {
      for (const creature of blinking) creature.setEyesShut(false);
    }, blinkMs);
  };
  let beatTimer: number | undefined;
  const beatWhileSeen = (): void => {
    if (visible.size > 0 && !page.document.hidden) {
      beatTimer ??= page.setInterval(moveOnBeat, beatMs);
    } else {
      page.clearInterval(beatTimer);
      beatTimer = undefined;
    }
  };
  page.document.addEventListener("visibilitychange", beatWhileSeen);

  const watchPointer = ({ clientX: x, clientY: y }: PointerEvent): void => {
    if (reducedMotion.matches) return;
    // Read all boxes before writing any style, to avoid layout thrashing.
    const boxes = [...visible].map(
      ([element, creature]) => [creature, element.getBoundingClientRect()] as const,
    );
    for (const [creature, box] of boxes) creature.watch({ x, y }, box);
  };
  page.addEventListener("pointermove", watchPointer, { passive: true });
  page.addEventListener("pointerdown", watchPointer, { passive: true });

  return {
    add(element: HTMLElement) {
      count += 1;
      const creature = createCreature(page, element, count, () => reducedMotion.matches);
      all.set(element, creature);
      visibility.observe(element);
      const atMs = page.performance.now();
      burst = { size: atMs - burst.atMs < burstGapMs ? burst.size + 1 : 1, atMs };
      creature.setDrawn(burst.size <= drawnAtOnce);
      nearness.observe(element);
      return creature;
    },
    remove(element: HTMLElement) {
      visibility.unobserve(element);
      nearness.unobserve(element);
      visible.delete(element);
      all.delete(element);
    },
    in: (element: Element) => all.get(element.querySelector(".creature") ?? element),
  };
}

/**
 * Creates one animated creature.
 * @param number unique within the page. Prefixes the SVG ids, and staggers glances and blinks
 */
function createCreature(
  page: Window,
  element: HTMLElement,
  number: number,
  isStill: () => boolean,
): LivingCreature {
  const [ground, body] = [addLayer(element, "ground"), addLayer(element, "body")];
  let shown: { readonly appearance: CreatureAppearance; readonly mood: Mood } | undefined;
  let isDrawn = false;
  let passingMood: Mood | undefined;
  let drawn = { ground: "", body: "" };
  let motion = motionStyles.calm;
  let gaze = "translate(0 0)";
  /**
   * Index into `glances`. Each creature starts at a different offset, so that they do not all look
   * the same way.
   */
  let beats = number;
  let attentiveUntilMs = 0;
  let moodTimer: number | undefined;

  const setOn = (selector: string, transform: string): void => {
    for (const part of body.querySelectorAll(selector)) part.setAttribute("transform", transform);
  };
  const isAsleep = (): boolean => (passingMood ?? shown?.mood) === "asleep";

  const draw = (): void => {
    if (shown === undefined) return;
    const mood = passingMood ?? shown.mood;
    element.dataset.mood = mood;
    const layers = isDrawn
      ? drawCreature(shown.appearance, { mood, idPrefix: `creature-${number}` })
      : { ground: "", body: "" };
    if (layers.ground !== drawn.ground) ground.innerHTML = layers.ground;
    if (layers.body !== drawn.body) body.innerHTML = layers.body;
    drawn = layers;
    setOn(".gaze", isAsleep() ? "" : gaze);
  };

  /** Turns the eyes in a direction. `x` and `y` range from −1 to 1. */
  const turnEyes = (x: number, y: number): void => {
    const before = gaze;
    gaze = `translate(${(x * motion.gazeReach).toFixed(1)} ${(y * motion.gazeReach * 0.7).toFixed(1)})`;
    if (gaze !== before && !isAsleep()) setOn(".gaze", gaze);
  };

  /**
   * Turns the eyes towards `spot`, and returns the horizontal direction, from −1 (left) to 1
   * (right).
   */
  const turnEyesTo = (spot: Spot, { x, y, width, height }: DOMRect): number => {
    const [right, down] = [spot.x - x - width / 2, spot.y - y - height / 2];
    const reach = Math.max(Math.hypot(right, down), width / 2, 1);
    turnEyes(right / reach, down / reach);
    return clamp(right / reach, -1, 1);
  };

  const feel = (mood: Mood | undefined, durationMs?: number): void => {
    page.clearTimeout(moodTimer);
    passingMood = mood;
    if (durationMs !== undefined) moodTimer = page.setTimeout(() => feel(undefined), durationMs);
    draw();
  };

  return {
    show(appearance: CreatureAppearance, mood: Mood) {
      shown = { appearance, mood };
      motion = motionStyles[temperOf(appearance.personality)];
      draw();
    },
    feel,
    setDrawn(isDrawnNow: boolean) {
      if (isDrawn === isDrawnNow) return;
      isDrawn = isDrawnNow;
      draw();
    },
    lookAt(spot: Spot | undefined) {
      attentiveUntilMs = spot === undefined ? 0 : Number.POSITIVE_INFINITY;
      if (spot === undefined) turnEyes(0, 0);
      else turnEyesTo(spot, element.getBoundingClientRect());
    },
    pat() {
      feel(shown?.mood === "asleep" ? "stirring" : motion.whenPatted, pattedMs);
      if (!isStill()) body.animate(wobble, { duration: 650, easing: "ease-out" });
    },
    wantsToBlink: (round: number) => (round + number) % 3 !== 0,
    setEyesShut: (areShut: boolean) => setOn(".eye", areShut ? "scale(1.1 0.14)" : ""),
    glance() {
      beats += 1;
      if (Date.now() < attentiveUntilMs) return;
      const [x, y] = glances[beats % glances.length] ?? [0, 0];
      turnEyes(x, y);
      body.style.rotate = "";
    },
    watch(pointer: Spot, box: DOMRect) {
      attentiveUntilMs = Date.now() + attentionMs;
      const right = turnEyesTo(pointer, box);
      if (box.width < breathesFromPx) return;
      if (!isAsleep()) body.style.rotate = `${(right * motion.lean).toFixed(1)}deg`;
      const isBreathing = body.getAnimations().some(({ id }) => id === "breath");
      if (!isBreathing)
        body.animate(breath, { id: "breath", duration: motion.breathMs, composite: "add" });
    },
  };
}

function addLayer(element: HTMLElement, name: string): SVGSVGElement {
  const layer = element.ownerDocument.createElementNS("http://www.w3.org/2000/svg", "svg");
  layer.setAttribute("class", name);
  layer.setAttribute("viewBox", bodyBox);
  return element.appendChild(layer);
}

/** The sky moves only on every fifth beat, because each step repaints the whole sky. */
const beatsPerStep = 5;
/**
 * Animation time that each step advances, in seconds. It moves the clouds by at most three pixels.
 */
const stepS = 3;

/**
 * Animates the clouds and stars of the background illustration (styles/landscape.css). Returns the
 * `onBeat` callback for `createCreatures`.
 */
export const createLandscapeMotion = (page: Document): ((beat: number) => void) => {
  // Set `--time` only on the moving elements. Setting it on their ancestor would recompute the
  // styles of all descendants.
  const moving = page.querySelectorAll<SVGElement>(".landscape :is(.stars, .clouds)");
  return (beat) => {
    if (beat % beatsPerStep !== 0) return;
    const timeS = (beat / beatsPerStep) * stepS;
    for (const part of moving) part.style.setProperty("--time", String(timeS));
  };
};
