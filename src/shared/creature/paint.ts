/**
 * Paints the layers of an avatar on a canvas (docs/reference/protocol/ui-and-api.md §a Avatar, Layers): halo,
 * body, two ghosts, fog, glint, grain, and the hole of a ring. All edges are blurred. Canvas shadows
 * make the blur, because not every browser has canvas filters.
 */
import { type AvatarColours, cssColour } from "./colours.ts";
import {
  type AvatarTemper,
  haloOf,
  lobesOf,
  type Outline,
  rimOf,
  type Silhouette,
} from "./geometry.ts";
import { latticeNoise } from "./seeds.ts";

export interface Portrait {
  readonly silhouette: Silhouette;
  readonly temper: AvatarTemper;
  readonly colours: AvatarColours;
}

export type Context = CanvasRenderingContext2D;

/** The part of the canvas that the body fills. The rest is for the halo. */
const bodyShare = 0.78;
/** Blur of the edge, as a part of the size. */
const rimBlur = 0.05;

/** Clears the canvas and paints the halo in its centre. `size` in pixels. */
export const paintHalo = (
  context: Context,
  size: number,
  portrait: Portrait,
  drift: number,
): void => {
  const { colours, silhouette, temper } = portrait;
  context.setTransform(1, 0, 0, 1, 0, 0);
  context.clearRect(0, 0, size, size);
  paintBlurred(
    context,
    size,
    size * bodyShare * temper.haloBlur,
    cssColour(colours.dominant, 0.42),
    () => trace(context, haloOf(silhouette, temper, drift)),
  );
  resetContext(context);
};

/** Clears the canvas and paints all other layers in its centre. */
export const paintBody = (
  context: Context,
  size: number,
  portrait: Portrait,
  drift: number,
  grain: CanvasImageSource,
  glint = 1,
): void => {
  const { colours, silhouette, temper } = portrait;
  const s = size * bodyShare;
  const shape = (): void => traceBody(context, silhouette, drift);
  context.setTransform(1, 0, 0, 1, 0, 0);
  context.clearRect(0, 0, size, size);

  paintBlurred(context, size, s * rimBlur, "#000", shape);
  context.globalCompositeOperation = "source-in";
  context.setTransform(s, 0, 0, s, size / 2, size / 2);
  const { halfWidth: w, halfHeight: h } = silhouette;
  // The light comes from the upper left, in the proportions of the body.
  context.scale(w, h);
  const body = context.createRadialGradient(-0.22, -0.36, 0.1, 0, 0, 1.28);
  body.addColorStop(0, cssColour(colours.highlight, 0.92));
  body.addColorStop(0.5, cssColour(colours.dominant, 0.92));
  body.addColorStop(1, cssColour(colours.shadow, 0.94));
  context.fillStyle = body;
  context.fillRect(-4, -4, 8, 8);

  context.globalCompositeOperation = "source-atop";
  context.setTransform(s, 0, 0, s, size / 2, size / 2);
  const pixel = 0.6 / s;
  paintGhost(context, pixel, -pixel * 0.66, cssColour(colours.highlight, 0.11), shape);
  paintGhost(context, -pixel, pixel * 0.66, cssColour(colours.shadow, 0.08), shape);

  const fog = context.createLinearGradient(0, -0.12, 0, 0.5);
  fog.addColorStop(0, "rgb(255 255 255 / 0)");
  fog.addColorStop(0.6, "rgb(255 255 255 / 0.2)");
  fog.addColorStop(1, "rgb(255 255 255 / 0.45)");
  context.fillStyle = fog;
  context.fillRect(-1, -0.12, 2, 1.2);

  const spark = context.createRadialGradient(-0.12, -0.18, 0, -0.12, -0.18, 0.18);
  spark.addColorStop(0, `rgb(255 255 255 / ${0.42 * glint})`);
  spark.addColorStop(0.5, `rgb(255 255 255 / ${0.14 * glint})`);
  spark.addColorStop(1, "rgb(255 255 255 / 0)");
  context.fillStyle = spark;
  context.fillRect(-0.3, -0.36, 0.36, 0.36);

  context.setTransform(1, 0, 0, 1, 0, 0);
  context.globalAlpha = 0.5;
  const pattern = context.createPattern(grain, "repeat");
  if (pattern !== null) {
    context.fillStyle = pattern;
    context.fillRect(0, 0, size, size);
  }
  context.globalAlpha = 1;

  context.globalCompositeOperation = "destination-over";
  paintBlurred(context, size, s * temper.bodyBlur, cssColour(colours.shadow, 0.22), shape);
  if (silhouette.hole > 0) {
    context.globalCompositeOperation = "destination-out";
    paintBlurred(context, size, s * rimBlur, "#000", () => {
      context.beginPath();
      context.ellipse(0, 0, w * silhouette.hole, h * silhouette.hole, 0, 0, Math.PI * 2);
    });
  }
  resetContext(context);
};

/** Paints a square tile of light and dark dots, from the nara's own noise. `side` in pixels. */
export const paintGrain = (context: Context, side: number, seed: number): void => {
  const specks = context.createImageData(side, side);
  for (let at = 0; at < side * side; at++) {
    const noise = latticeNoise(at % side, Math.floor(at / side), seed);
    const tone = noise > 0.5 ? 255 : 20;
    specks.data.set([tone, tone, tone, Math.abs(noise - 0.5) * 44], at * 4);
  }
  context.putImageData(specks, 0, 0);
};

/** Draws the shape outside the canvas, so that only its blurred shadow is visible. */
const paintBlurred = (
  context: Context,
  size: number,
  blur: number,
  colour: string,
  shape: () => void,
): void => {
  const offsetX = size * 4;
  const s = size * bodyShare;
  context.shadowColor = colour;
  context.shadowBlur = blur;
  context.shadowOffsetX = offsetX;
  context.setTransform(s, 0, 0, s, size / 2 - offsetX, size / 2);
  context.fillStyle = "#000";
  shape();
  context.fill();
  context.shadowColor = "transparent";
  context.shadowBlur = 0;
  context.shadowOffsetX = 0;
};

/** A ghost is a faint copy of the body, moved by less than a pixel. */
const paintGhost = (
  context: Context,
  x: number,
  y: number,
  colour: string,
  shape: () => void,
): void => {
  context.translate(x, y);
  context.fillStyle = colour;
  shape();
  context.fill();
  context.translate(-x, -y);
};

const traceBody = (context: Context, silhouette: Silhouette, drift: number): void => {
  if (silhouette.shape !== "cluster") {
    trace(context, rimOf(silhouette, drift));
    return;
  }
  context.beginPath();
  for (const { x, y, width, height } of lobesOf(silhouette, drift)) {
    context.moveTo(x + width, y);
    context.ellipse(x, y, width, height, 0, 0, Math.PI * 2);
  }
};

/** Connects the midpoints between the points with curves, so the outline has no corners. */
const trace = (context: Context, outline: Outline): void => {
  const count = outline.length / 2;
  const x = (at: number): number => outline[(at % count) * 2] ?? 0;
  const y = (at: number): number => outline[(at % count) * 2 + 1] ?? 0;
  context.beginPath();
  context.moveTo((x(0) + x(1)) / 2, (y(0) + y(1)) / 2);
  for (let at = 1; at <= count; at++) {
    context.quadraticCurveTo(x(at), y(at), (x(at) + x(at + 1)) / 2, (y(at) + y(at + 1)) / 2);
  }
};

const resetContext = (context: Context): void => {
  context.setTransform(1, 0, 0, 1, 0, 0);
  context.globalCompositeOperation = "source-over";
  context.shadowColor = "transparent";
  context.shadowBlur = 0;
};
