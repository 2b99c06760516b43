/**
 * Renders contact sheets (grids of images) of the creature that represents a nara: random souls in
 * the light and the dark theme, every combination of mood and temper, every trend and every prop.
 * Review them after changing src/shared/creature:
 *
 *     node scripts/run.mjs scripts/contact-sheets.ts FOLDER
 */

import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createCanvas, loadImage } from "@napi-rs/canvas";
import { characters } from "../src/app/base/characters.ts";
import { appearanceOf } from "../src/nara/identity/aura.ts";
import { personalityOf } from "../src/nara/identity/personality.ts";
import { bindSoul, formatSoul } from "../src/nara/identity/soul.ts";
import { trendEmojis } from "../src/nara/neighbours/status.ts";
import { type CreatureAppearance, creatureSvg } from "../src/shared/creature/drawing.ts";
import { moods, temperOf } from "../src/shared/creature/face.ts";

const [folder = "."] = process.argv.slice(2);
const [day, night] = ["#f7f1fb", "#1d1a33"];
const souls = Array.from({ length: 100 }, randomAppearance);
const tempers = new Map(souls.map((appearance) => [temperOf(appearance.personality), appearance]));

await drawSheet("day", day, 13, 150, (pixels) =>
  souls.map((appearance) => creatureSvg(appearance, {}, pixels)),
);
await drawSheet("night", night, 13, 150, (pixels) =>
  souls.map((appearance) => creatureSvg(appearance, {}, pixels)),
);
await drawSheet("moods", day, moods.length + 1, 230, (pixels) =>
  [...tempers.values()].flatMap((appearance) => [
    ...moods.map((mood) => creatureSvg(appearance, { mood }, pixels)),
    creatureSvg(appearance, { withoutEyes: true }, pixels),
  ]),
);
await drawSheet("trends", day, 10, 190, (pixels) =>
  [...trendEmojis, "🕶️", "", ...trendEmojis, "🕶️", ""].map((trendEmoji) =>
    creatureSvg({ ...randomAppearance(), trendEmoji }, {}, pixels),
  ),
);
for (const [theme, background] of Object.entries({ day, night }))
  await drawSheet(`props-${theme}`, background, characters.length, 190, (pixels) =>
    // With its margin, a picture of 33 pixels has the scale of a 24-pixel avatar.
    [pixels, 33].flatMap((size) =>
      characters.map((character) => creatureSvg({ ...randomAppearance(), character }, {}, size)),
    ),
  );

function randomAppearance(): CreatureAppearance {
  const name = randomBytes(8).toString("hex");
  const soulText = formatSoul(bindSoul(randomBytes(32), name));
  const personality = personalityOf(soulText);
  return { name, ...appearanceOf({ soulText, name, id: "", personality }, 600) };
}

async function drawSheet(
  name: string,
  background: string,
  columns: number,
  pixels: number,
  draw: (pixels: number) => readonly string[],
): Promise<void> {
  const pictures = draw(pixels);
  const canvas = createCanvas(columns * pixels, Math.ceil(pictures.length / columns) * pixels);
  const context = canvas.getContext("2d");
  context.fillStyle = background;
  context.fillRect(0, 0, canvas.width, canvas.height);
  for (const [index, svg] of pictures.entries()) {
    const [x, y] = [index % columns, Math.floor(index / columns)];
    context.drawImage(await loadImage(Buffer.from(svg)), x * pixels, y * pixels);
  }
  writeFileSync(join(folder, `${name}.png`), await canvas.encode("png"));
}
