/**
 * Draws all avatars of the page in one animation loop.
 *
 * - Only visible avatars are drawn. If the person wants no animations, each is drawn once.
 * - The layers of small avatars are painted once, and each frame only moves them.
 * - Large avatars (`live`) have a small canvas that CSS scales up. They are repainted in each frame
 *   while the person is active, so that their outline ripples.
 * - While nobody touches the page, only a few frames are drawn (frame-loop.ts). Each of them
 *   moves the large avatars without repainting them. Every sixth frame also moves the small ones.
 */
import { clamp } from "../../../shared/clamp.ts";
import { avatarTemperOf } from "../../../shared/creature/geometry.ts";
import {
  type Context,
  type Portrait,
  paintBody,
  paintGrain,
  paintHalo,
} from "../../../shared/creature/paint.ts";
import { type AvatarLooks, portraitOf, seedOf } from "../../../shared/creature/portrait.ts";
import { createFrameLoop } from "./frame-loop.ts";
import { createMotion, type Motion, noPointer, type Pointer } from "./motion.ts";
import { createRedrawBudget } from "./redraw-budget.ts";

export interface AvatarHandle {
  /** Takes new looks, without a jump in the movement. */
  setLooks(looks: AvatarLooks, asleep: boolean): void;
  pat(): void;
  remove(): void;
}

export interface AvatarOptions {
  /** Width and height, CSS pixels. */
  readonly size: number;
  /** Repainted in each frame while the person is active. Only for large avatars. */
  readonly live: boolean;
  /** The avatar reacts to the pointer over this element. */
  readonly pointerArea: Element;
}

export interface AvatarRenderer {
  add(canvas: HTMLCanvasElement, options: AvatarOptions): AvatarHandle;
}

interface DrawnAvatar {
  readonly canvas: HTMLCanvasElement;
  readonly context: Context;
  readonly options: AvatarOptions;
  portrait: Portrait | undefined;
  /** The looks with which halo and body were painted, as text. */
  looksKey: string;
  seed: string;
  motion: Motion;
  halo: Context | undefined;
  body: Context | undefined;
  /** Undefined until it is painted for this nara. */
  grain: Context | undefined;
  asleep: boolean;
  visible: boolean;
  /** False until it was painted with its present looks. */
  isPainted: boolean;
  /** How far the ripples of rim and halo have turned. */
  drift: number;
  lastAtMs: number;
}

/** Width and height of a live canvas, pixels. Scaling it up is invisible, because all is blurred. */
const livePixels = 256;
const maxPixelRatio = 2;
const grainSide = 32;
/** Time for painting layers in one frame. */
const layerBudgetMs = 5;
/** Pause between two frames that move small avatars while nobody touches the page. */
const slowFramePauseMs = 3600;
/** One frame advances a large avatar by at most this time, so it moves slower at a low frame rate. */
const largeStepMs = 170;
/** All frames are drawn for this long after the pointer moved over an avatar, or patted it. */
const activeMs = 1500;
/** All frames are drawn for this long after a large avatar appeared. */
const arrivalMs = 10_000;
/** All frames are drawn for this long while a visible avatar has no picture yet. */
const paintingMs = 100;
/** An avatar reacts to a finger for this long after it was lifted. */
const touchEndMs = 900;

/**
 * @param onSlowFrame called every few seconds, so that slow things move in the same frames.
 * @param restMs see `createFrameLoop`.
 */
export const createAvatarRenderer = (
  page: Window & typeof globalThis,
  onSlowFrame: (nowMs: number) => void = () => {},
  restMs?: number,
): AvatarRenderer => {
  const { document } = page;
  const avatars = new Map<Element, DrawnAvatar>();
  const avatarsByArea = new Map<Element, DrawnAvatar>();
  const reducedMotion = page.matchMedia("(prefers-reduced-motion: reduce)");
  const budget = createRedrawBudget();
  /** 0 if the last frame was followed by a pause. */
  let lastFrameMs = 0;
  let slowFrameMs = 0;
  let ripplesUntilMs = 0;
  let lastSmallIndex = 0;
  let underPointer: DrawnAvatar | undefined;
  let pointer: Pointer = noPointer;
  let pointerEndsAtMs = Number.POSITIVE_INFINITY;

  const visibility = new page.IntersectionObserver((entries) => {
    for (const entry of entries) {
      const avatar = avatars.get(entry.target);
      if (avatar === undefined) continue;
      avatar.visible = entry.isIntersecting;
      if (avatar.visible && avatar.body === undefined) loop.drawAllFramesFor(paintingMs);
    }
    loop.start();
  });

  const isAnimated = (avatar: DrawnAvatar): boolean => !avatar.asleep && !reducedMotion.matches;

  const drawFrame = (nowMs: number): boolean => {
    if (lastFrameMs > 0) budget.recordFrame(nowMs - lastFrameMs);
    lastFrameMs = loop.isAtFullRate() ? nowMs : 0;
    if (nowMs > pointerEndsAtMs) pointer = noPointer;

    const visibleAvatars = [...avatars.values()].filter(
      ({ visible, portrait }) => visible && portrait,
    );
    const startedMs = page.performance.now();
    let hasUnpainted = false;
    for (const avatar of visibleAvatars) {
      if (avatar.body !== undefined && avatar.isPainted) continue;
      if (page.performance.now() - startedMs > layerBudgetMs) {
        hasUnpainted = true;
        // Changed looks can wait for the next frame at the low rate, but an empty canvas cannot.
        if (avatar.body === undefined) loop.drawAllFramesFor(paintingMs);
        continue;
      }
      const isArriving = avatar.options.live && avatar.body === undefined;
      paintLayers(avatar);
      if (isArriving) void showArrival(avatar);
      // The first painting takes long, so the next frame draws it.
      if (isArriving && isAnimated(avatar)) {
        loop.drawAllFramesFor(paintingMs);
        return true;
      }
      draw(avatar, nowMs, isAnimated(avatar) ? pointerOf(avatar) : noPointer);
    }

    const animated = visibleAvatars.filter((avatar) => isAnimated(avatar) && avatar.body);
    const small: DrawnAvatar[] = [];
    for (const avatar of animated) {
      if (avatar.options.live || avatar === underPointer) {
        const isRippling = avatar.options.live && nowMs < ripplesUntilMs;
        draw(avatar, nowMs, pointerOf(avatar), isRippling);
      } else small.push(avatar);
    }
    const isSlowFrame = nowMs - slowFrameMs >= slowFramePauseMs;
    const redrawCount =
      loop.isAtFullRate() || isSlowFrame ? Math.min(small.length, budget.perFrame()) : 0;
    for (let redrawn = 0; redrawn < redrawCount; redrawn++) {
      lastSmallIndex = (lastSmallIndex + 1) % small.length;
      const avatar = small[lastSmallIndex];
      if (avatar !== undefined) draw(avatar, nowMs, noPointer);
    }

    if (isSlowFrame && animated.length > 0) {
      slowFrameMs = nowMs;
      onSlowFrame(nowMs);
    }
    return hasUnpainted || animated.length > 0;
  };
  const loop = createFrameLoop(page, drawFrame, restMs);

  /** Waits until CSS has finished animating the canvas, as at a birth. Then draws all frames for a while. */
  const showArrival = async ({ canvas }: DrawnAvatar): Promise<void> => {
    await Promise.allSettled(canvas.getAnimations().map(({ finished }) => finished));
    loop.drawAllFramesFor(arrivalMs);
  };

  const onPersonActive = (): void => {
    ripplesUntilMs = page.performance.now() + activeMs;
    loop.drawAllFramesFor(activeMs);
  };

  const pointerOf = (avatar: DrawnAvatar): Pointer =>
    avatar === underPointer ? pointer : noPointer;

  const onPointerMove = (event: PointerEvent): void => {
    const area =
      event.target instanceof page.Element ? event.target.closest("[data-avatar-area]") : null;
    const avatar = area === null ? undefined : avatarsByArea.get(area);
    underPointer = avatar ?? underPointer;
    pointerEndsAtMs = Number.POSITIVE_INFINITY;
    if (avatar === undefined) {
      pointer = noPointer;
      return;
    }
    onPersonActive();
    const box = avatar.canvas.getBoundingClientRect();
    const reach = Math.max(box.width, 120);
    pointer = {
      x: clamp((event.clientX - box.left - box.width / 2) / reach, -1, 1),
      y: clamp((event.clientY - box.top - box.height / 2) / reach, -1, 1),
      near: true,
    };
  };
  const onPointerEnd = (event: PointerEvent): void => {
    if (event.pointerType !== "mouse") pointerEndsAtMs = page.performance.now() + touchEndMs;
  };
  page.addEventListener("pointermove", onPointerMove, { passive: true });
  page.addEventListener("pointerdown", onPointerMove, { passive: true });
  page.addEventListener("pointerup", onPointerEnd, { passive: true });
  page.addEventListener("pointercancel", onPointerEnd, { passive: true });
  document.documentElement.addEventListener("pointerleave", () => {
    pointer = noPointer;
  });
  reducedMotion.addEventListener("change", () => {
    for (const avatar of avatars.values()) avatar.isPainted = false;
    loop.start();
  });

  return {
    add(canvas, options) {
      const ratio = Math.min(page.devicePixelRatio || 1, maxPixelRatio);
      const side = options.live ? livePixels : Math.round(options.size * ratio);
      canvas.width = side;
      canvas.height = side;
      const avatar: DrawnAvatar = {
        canvas,
        context: canvas.getContext("2d") as Context,
        options,
        portrait: undefined,
        looksKey: "",
        seed: "",
        motion: createMotion(avatarTemperOf(averageLooks), 0),
        halo: undefined,
        body: undefined,
        grain: undefined,
        asleep: false,
        visible: false,
        isPainted: false,
        drift: 0,
        lastAtMs: 0,
      };
      avatars.set(canvas, avatar);
      avatarsByArea.set(options.pointerArea, avatar);
      options.pointerArea.setAttribute("data-avatar-area", "");
      visibility.observe(canvas);
      return {
        setLooks(looks, asleep) {
          const isOtherNara = applyLooks(avatar, looks, asleep);
          if (isOtherNara && !reducedMotion.matches)
            canvas.animate([{ opacity: 0 }, { opacity: 1 }], 700);
          loop.start();
        },
        pat() {
          avatar.motion.pat();
          onPersonActive();
        },
        remove() {
          visibility.unobserve(canvas);
          avatars.delete(canvas);
          if (avatarsByArea.get(options.pointerArea) === avatar)
            avatarsByArea.delete(options.pointerArea);
          if (underPointer === avatar) underPointer = undefined;
        },
      };
    },
  };
};

const averageLooks = { personality: { agreeableness: 50, sociability: 50, chill: 50 }, buzz: 0 };

/** Returns true if the avatar now shows another nara. */
const applyLooks = (avatar: DrawnAvatar, looks: AvatarLooks, asleep: boolean): boolean => {
  const seed = seedOf(looks);
  const buzz = clamp(Math.round(looks.buzz), 0, 12);
  const { agreeableness, sociability, chill } = looks.personality;
  const looksKey = [
    seed,
    looks.aura.primary,
    agreeableness,
    sociability,
    chill,
    buzz,
    asleep,
  ].join();
  if (looksKey === avatar.looksKey) return false;
  const portrait = portraitOf(looks, asleep);
  const { silhouette, temper } = portrait;
  avatar.portrait = portrait;
  const isFirst = avatar.looksKey === "";
  const isOtherNara = !isFirst && seed !== avatar.seed;
  if (isFirst) avatar.motion = createMotion(temper, silhouette.phase);
  if (isOtherNara) avatar.grain = undefined;
  avatar.motion.setTemper(temper);
  avatar.seed = seed;
  avatar.asleep = asleep;
  avatar.looksKey = looksKey;
  avatar.isPainted = false;
  return isOtherNara;
};

const createContext = (document: Document, side: number): Context => {
  const canvas = document.createElement("canvas");
  canvas.width = side;
  canvas.height = side;
  return canvas.getContext("2d") as Context;
};

const paintLayers = (avatar: DrawnAvatar, glint = 1): void => {
  const { portrait } = avatar;
  if (portrait === undefined) return;
  const side = avatar.canvas.width;
  avatar.halo ??= createContext(avatar.canvas.ownerDocument, side);
  avatar.body ??= createContext(avatar.canvas.ownerDocument, side);
  if (avatar.grain === undefined) {
    avatar.grain = createContext(avatar.canvas.ownerDocument, grainSide);
    paintGrain(avatar.grain, grainSide, portrait.silhouette.grainSeed);
  }
  const drift = portrait.silhouette.phase + avatar.drift;
  paintHalo(avatar.halo, side, portrait, drift);
  paintBody(avatar.body, side, portrait, drift, avatar.grain.canvas, glint);
  avatar.isPainted = true;
};

/** Draws one frame of one avatar. `isRepainted` moves its ripples too, which takes much longer. */
const draw = (avatar: DrawnAvatar, nowMs: number, pointer: Pointer, isRepainted = false): void => {
  const { context, halo, body, portrait } = avatar;
  if (halo === undefined || body === undefined || portrait === undefined) return;
  const passedMs = nowMs - avatar.lastAtMs;
  const stepMs = avatar.options.live ? Math.min(passedMs, largeStepMs) : passedMs;
  const pose = avatar.motion.step(stepMs / 1000, pointer);
  avatar.lastAtMs = nowMs;
  const side = avatar.canvas.width;
  if (isRepainted) {
    avatar.drift += pose.drift;
    paintLayers(avatar, pose.glint);
  }
  context.setTransform(1, 0, 0, 1, 0, 0);
  context.clearRect(0, 0, side, side);
  const middle = side / 2;
  if (!avatar.asleep) {
    const glow = pose.haloScale;
    context.setTransform(glow, 0, 0, glow, middle + pose.haloX * side, middle + pose.haloY * side);
    context.drawImage(halo.canvas, -middle, -middle);
  }
  const cos = Math.cos(pose.tilt);
  const sin = Math.sin(pose.tilt);
  context.setTransform(
    cos * pose.scaleX,
    sin * pose.scaleX,
    -sin * pose.scaleY,
    cos * pose.scaleY,
    middle + pose.x * side,
    middle + (pose.y + portrait.silhouette.bias * 0.2) * side,
  );
  context.drawImage(body.canvas, -middle, -middle);
};
