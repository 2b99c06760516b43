/**
 * Brings the drawn creatures of a page to life: they blink, look around, watch the pointer, and show moods.
 *
 * Frames cost battery (docs/explanation/battery.md). Eyes move in jumps, so they need one frame each. While
 * nobody touches the page, all creatures share one beat, which costs one frame, or two with a blink. A body
 * breathes only while the person is active. Without animations, only the moods change.
 */
import { clamp } from "../../shared/clamp.ts";
import { bodyBox, type CreatureLooks, drawCreature } from "../../shared/creature/drawing.ts";
import { type Mood, type Temper, temperOf } from "../../shared/creature/face.ts";

/** Pixels in the viewport. */
export interface Spot {
  readonly x: number;
  readonly y: number;
}

export type Creatures = ReturnType<typeof createCreatures>;
type LivingCreature = ReturnType<typeof createCreature>;

interface Ways {
  /** How far its eyes turn, in units of the drawing. */
  readonly gazeReach: number;
  /** Degrees that it leans towards the pointer; away from it if negative. */
  readonly lean: number;
  readonly breathMs: number;
  readonly whenPatted: Mood;
}

const waysOf: Readonly<Record<Temper, Ways>> = {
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

const beatMs = 3500;
/** All eyes reopen in the same frame. */
const blinkMs = 150;
/** Smaller creatures, such as the faces in lists, keep still. They would enlarge the area that a beat redraws. */
const blinksFromPx = 50;
/** Eyes stay on the pointer for this long after it has moved. */
const attentionMs = 2500;
/** A smaller creature only moves its eyes. */
const breathesFromPx = 120;
const pattedMs = 1500;
/** Where a creature looks between its blinks. Most of the time it looks at the person. */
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

/** @param onBeat gets the number of each beat on which a creature moves, so that slow things share its frames */
export function createCreatures(
  page: Window & typeof globalThis,
  onBeat: (beat: number) => void = () => {},
) {
  const all = new WeakMap<Element, LivingCreature>();
  const visible = new Map<Element, LivingCreature>();
  const stillness = page.matchMedia("(prefers-reduced-motion: reduce)");
  let count = 0;

  const visibility = new page.IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) {
      const creature = all.get(target);
      if (isIntersecting && creature !== undefined) visible.set(target, creature);
      else visible.delete(target);
    }
  });

  let beat = 0;
  page.setInterval(() => {
    if (page.document.hidden || stillness.matches) return;
    const moving = [...visible].flatMap(([element, creature]) =>
      element.clientWidth < blinksFromPx ? [] : creature,
    );
    if (moving.length === 0) return;
    beat += 1;
    for (const creature of moving) creature.glance();
    onBeat(beat);
    // Blinks need a second frame, so they all happen on even beats.
    if (beat % 2 !== 0) return;
    const blinking = moving.filter((creature) => creature.wantsToBlink(beat / 2));
    for (const creature of blinking) creature.setEyesShut(true);
    page.setTimeout(() => {
      for (const creature of blinking) creature.setEyesShut(false);
    }, blinkMs);
  }, beatMs);

  const watchPointer = ({ clientX: x, clientY: y }: PointerEvent): void => {
    if (stillness.matches) return;
    // All boxes are read before anything is changed, so that the page is laid out once.
    const boxes = [...visible].map(
      ([element, creature]) => [creature, element.getBoundingClientRect()] as const,
    );
    for (const [creature, box] of boxes) creature.watch({ x, y }, box);
  };
  page.addEventListener("pointermove", watchPointer, { passive: true });
  page.addEventListener("pointerdown", watchPointer, { passive: true });

  return {
    /** Draws a creature into an empty element with the class `creature` (creature.css). */
    add(element: HTMLElement) {
      count += 1;
      const creature = createCreature(page, element, count, () => stillness.matches);
      all.set(element, creature);
      visibility.observe(element);
      return creature;
    },
    remove(element: HTMLElement) {
      visibility.unobserve(element);
      visible.delete(element);
      all.delete(element);
    },
    /** The creature that is this element, or the first one inside it. */
    in: (element: Element) => all.get(element.querySelector(".creature") ?? element),
  };
}

/** @param number unique in the page */
function createCreature(
  page: Window,
  element: HTMLElement,
  number: number,
  isStill: () => boolean,
) {
  const [ground, body] = [addLayer(element, "ground"), addLayer(element, "body")];
  let shown: { readonly looks: CreatureLooks; readonly mood: Mood } | undefined;
  let passingMood: Mood | undefined;
  let drawn = { ground: "", body: "" };
  let ways = waysOf.calm;
  let gaze = "translate(0 0)";
  /** Each creature begins at another beat, so that they do not all look the same way. */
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
    const layers = drawCreature(shown.looks, { mood, idPrefix: `creature-${number}` });
    if (layers.ground !== drawn.ground) ground.innerHTML = layers.ground;
    if (layers.body !== drawn.body) body.innerHTML = layers.body;
    drawn = layers;
    element.dataset.mood = mood;
    setOn(".gaze", isAsleep() ? "" : gaze);
  };

  /** @param x from −1 to 1, like `y` */
  const turnEyes = (x: number, y: number): void => {
    const before = gaze;
    gaze = `translate(${(x * ways.gazeReach).toFixed(1)} ${(y * ways.gazeReach * 0.7).toFixed(1)})`;
    if (gaze !== before && !isAsleep()) setOn(".gaze", gaze);
  };

  /** @returns how far the eyes have turned to the right, from −1 to 1 */
  const turnEyesTo = (spot: Spot, { x, y, width, height }: DOMRect): number => {
    const [right, down] = [spot.x - x - width / 2, spot.y - y - height / 2];
    const reach = Math.max(Math.hypot(right, down), width / 2, 1);
    turnEyes(right / reach, down / reach);
    return clamp(right / reach, -1, 1);
  };

  const feel = (mood: Mood | undefined, lastsMs?: number): void => {
    page.clearTimeout(moodTimer);
    passingMood = mood;
    if (lastsMs !== undefined) moodTimer = page.setTimeout(() => feel(undefined), lastsMs);
    draw();
  };

  return {
    /** @param mood lasts until the next call */
    show(looks: CreatureLooks, mood: Mood) {
      shown = { looks, mood };
      ways = waysOf[temperOf(looks.personality)];
      draw();
    },
    /** Shows another mood for a while. Undefined ends it early. */
    feel,
    /** Turns its eyes there, until the next call or the next move of the pointer. Undefined is straight ahead. */
    lookAt(spot: Spot | undefined) {
      attentiveUntilMs = spot === undefined ? 0 : Number.POSITIVE_INFINITY;
      if (spot === undefined) turnEyes(0, 0);
      else turnEyesTo(spot, element.getBoundingClientRect());
    },
    /** It wobbles, and shows how it likes that. A sleeper stirs. */
    pat() {
      feel(shown?.mood === "asleep" ? "stirring" : ways.whenPatted, pattedMs);
      if (!isStill()) body.animate(wobble, { duration: 650, easing: "ease-out" });
    },
    /** Each creature skips one round in three, so that they do not all blink together. */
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
      if (!isAsleep()) body.style.rotate = `${(right * ways.lean).toFixed(1)}deg`;
      const isBreathing = body.getAnimations().some(({ id }) => id === "breath");
      if (!isBreathing)
        body.animate(breath, { id: "breath", duration: ways.breathMs, composite: "add" });
    },
  };
}

function addLayer(element: HTMLElement, name: string): SVGSVGElement {
  const layer = element.ownerDocument.createElementNS("http://www.w3.org/2000/svg", "svg");
  layer.setAttribute("class", name);
  layer.setAttribute("viewBox", bodyBox);
  return element.appendChild(layer);
}

/** A step redraws the whole sky, so most beats have none. */
const beatsPerStep = 5;
/** Moves the clouds by three pixels at most. */
const stepS = 3;

/**
 * Moves the clouds and the stars of the landscape (styles/landscape.css).
 * Returns a function to call on each beat of the creatures.
 */
export const createLandscapeMotion = (page: Document): ((beat: number) => void) => {
  // Setting --time on the whole landscape would compute the styles of everything inside anew.
  const moving = page.querySelectorAll<SVGElement>(".landscape :is(.stars, .clouds)");
  return (beat) => {
    if (beat % beatsPerStep !== 0) return;
    const timeS = (beat / beatsPerStep) * stepS;
    for (const part of moving) part.style.setProperty("--time", String(timeS));
  };
};
