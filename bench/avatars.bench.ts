/**
 * Measures the frame rate of a page with many animated avatars, compared with an empty page in the
 * same browser. Chromium renders in software (`--disable-gpu`), so it is slower than with a
 * graphics card. It also measures how often each avatar is drawn. A calm creature is drawn rarely.
 * Then it measures the frames of scenes (scene-frames.ts).
 */
import type { Page } from "@playwright/test";
import { type OpenPage, withChromium } from "./chromium-pages.ts";
import { median, printMeasurement } from "./report.ts";
import { printSceneFrames } from "./scene-frames.ts";

const count = 300;
const runs = 3;
const measureMs = 4000;
/** 55 frames per second look smooth on a display with 60. */
const minFrameShare = 55 / 60;
const minPicturesPerSecond = 5;

await withChromium(async (openPage) => {
  const crowds: CrowdRates[] = [];
  const empties: CrowdRates[] = [];
  for (let run = 0; run < runs; run++) {
    empties.push(await measureCrowd(openPage, 0));
    crowds.push(await measureCrowd(openPage, count));
  }
  report(crowds, empties);
  await printSceneFrames(openPage);
});

interface CrowdRates {
  readonly perSecond: number;
  /** How often each avatar was drawn per second. */
  readonly picturesPerSecond: number;
  readonly visible: number;
}

function report(crowds: readonly CrowdRates[], empties: readonly CrowdRates[]): void {
  const figure = median(crowds.map(({ perSecond }) => perSecond));
  const baseline = median(empties.map(({ perSecond }) => perSecond));
  const visible = Math.min(...crowds.map((crowd) => crowd.visible));
  printMeasurement({
    name: `${visible} avatars on screen, software rendering`,
    figure,
    unit: "frames/s",
    baseline,
    ratio: figure / baseline,
    budget: `≥ ${Math.round(minFrameShare * 100)} % of an empty page`,
    isWithinBudget: visible === count && figure >= minFrameShare * baseline,
  });
  const pictures = median(crowds.map(({ picturesPerSecond }) => picturesPerSecond));
  printMeasurement({
    name: "drawings of each avatar",
    figure: pictures,
    unit: "pictures/s",
    budget: `≥ ${minPicturesPerSecond} pictures/s`,
    isWithinBudget: pictures >= minPicturesPerSecond,
  });
}

function measureCrowd(openPage: OpenPage, avatars: number): Promise<CrowdRates> {
  return openPage(`crowd.html?count=${avatars}`, async (page) => {
    await page.waitForFunction(
      (expected) => document.querySelectorAll("canvas").length === expected,
      avatars,
    );
    await waitUntilDrawn(page);
    return page.evaluate(countFrames, { measureMs, avatars });
  });
}

/** The first drawing of an avatar takes longer, so it is not measured. */
async function waitUntilDrawn(page: Page): Promise<void> {
  await page.waitForFunction(() =>
    [...document.querySelectorAll("canvas")].every((canvas) => {
      const brush = canvas.getContext("2d");
      const middle = canvas.width >> 1;
      return brush?.getImageData(0, middle, canvas.width, 1).data.some((channel) => channel > 0);
    }),
  );
}

/** Runs in the page. Counts its frames and the drawings of avatars, which have two sprites each. */
async function countFrames({
  measureMs: ms,
  avatars,
}: {
  readonly measureMs: number;
  readonly avatars: number;
}): Promise<CrowdRates> {
  const brush = CanvasRenderingContext2D.prototype;
  const draw = brush.drawImage;
  let sprites = 0;
  brush.drawImage = function counted(this: CanvasRenderingContext2D, ...args: never[]) {
    sprites += 1;
    return Reflect.apply(draw, this, args);
  };
  const startedAt = performance.now();
  let frames = 0;
  let now = startedAt;
  while (now - startedAt < ms) {
    // All frames are drawn only while the pointer moves over an avatar.
    const move = new PointerEvent("pointermove", { bubbles: true });
    document.querySelector("canvas")?.dispatchEvent(move);
    await new Promise(requestAnimationFrame);
    frames += 1;
    now = performance.now();
  }
  brush.drawImage = draw;
  const seconds = (now - startedAt) / 1000;
  const visible = [...document.querySelectorAll("canvas")].filter(
    (canvas) => canvas.getBoundingClientRect().bottom <= innerHeight,
  ).length;
  return {
    perSecond: frames / seconds,
    picturesPerSecond: avatars === 0 ? 0 : sprites / 2 / avatars / seconds,
    visible,
  };
}
