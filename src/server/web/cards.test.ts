import { createCanvas, loadImage } from "@napi-rs/canvas";
import { expect, test } from "vitest";
import { type Card, cardPixels, cardSvg, loadCardDrawing } from "./cards.ts";

const card = {
  appearance: {
    name: "alice",
    id: "",
    aura: { primary: "#2FB5A0", secondary: "#0E6E8C" },
    personality: { agreeableness: 50, sociability: 50, chill: 50 },
  },
  isAsleep: false,
  title: "alice",
  caption: "quiet",
} satisfies Card;

const { width, height } = cardPixels;

async function pixelsOf(png: Uint8Array) {
  const image = await loadImage(png);
  expect([image.width, image.height]).toEqual([width, height]);
  const context = createCanvas(width, height).getContext("2d");
  context.drawImage(image, 0, 0);
  return (x: number, y: number) => [...context.getImageData(x, y, 1, 1).data];
}

test("the creature has the colour of its aura, and the corners are transparent", async () => {
  const draw = await loadCardDrawing();
  const pixelAt = await pixelsOf(await draw(card));
  const [red = 0, green = 0, blue = 0] = pixelAt(width / 2, 280);
  expect(green).toBeGreaterThan(red + 40);
  expect(blue).toBeGreaterThan(red + 40);
  expect(pixelAt(0, 0)).toEqual([0, 0, 0, 0]);
});

test("a nara with an invalid appearance is still drawn", async () => {
  const draw = await loadCardDrawing();
  const aura = { primary: "url(https://nara.example)", secondary: "" };
  const personality = { agreeableness: 1e308, sociability: -5, chill: Number.NaN };
  await pixelsOf(await draw({ ...card, appearance: { ...card.appearance, aura, personality } }));
});

test("names of any length are drawn, and names in scripts that the font lacks are omitted", async () => {
  const draw = await loadCardDrawing();
  const withoutTitle = Buffer.from(await draw({ ...card, title: "" }));
  expect(withoutTitle.equals(await draw({ ...card, title: "名前" }))).toBe(true);
  for (const title of ["río-7", "имя", "x".repeat(63), "W".repeat(63)]) {
    const picture = await draw({ ...card, title });
    expect(withoutTitle.equals(picture)).toBe(false);
    const pixelAt = await pixelsOf(picture);
    const ground = pixelAt(20, 370);
    expect(pixelAt(width - 20, 370)).toEqual(ground);
  }
});

test("the SVG has the same picture as the PNG", async () => {
  const draw = await loadCardDrawing();
  const enlarged = cardSvg(card).replace('width="320" height="240"', 'width="640" height="480"');
  const [png, svg] = [await pixelsOf(await draw(card)), await pixelsOf(Buffer.from(enlarged))];
  for (const [x, y] of [
    [0, 0],
    [20, 370],
    [width / 2, 280],
  ] as const)
    expect(svg(x, y)).toEqual(png(x, y));
});

test("the SVG escapes and truncates its text, and shows any script", () => {
  expect(cardSvg({ ...card, title: "<b>名前" })).not.toContain("<b>");
  expect(cardSvg({ ...card, title: "名前" })).toContain(">名前</text>");
  expect(cardSvg({ ...card, title: "W".repeat(63) })).toMatch(/>W{15}…<\/text>/);
});

test("the SVG of the placeholder shows its whole caption", () => {
  const caption = "Nobody here has met this nara yet.";
  expect(cardSvg({ ...card, appearance: undefined, caption })).toContain(`>${caption}</text>`);
});
