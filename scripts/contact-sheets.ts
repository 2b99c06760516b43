/**
 * Draws contact sheets of the creature: random souls by day and by night, every mood in every temper,
 * and every trend. Look at them after a change in src/shared/creature:
 *
 *     node scripts/run.mjs scripts/contact-sheets.ts FOLDER
 */
import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createCanvas, loadImage } from "@napi-rs/canvas";
import { auraOf } from "../src/nara/identity/aura.ts";
import { personalityOf } from "../src/nara/identity/identity.ts";
import { bindSoul, formatSoul } from "../src/nara/identity/soul.ts";
import { trendEmojis } from "../src/nara/neighbours/status.ts";
import { type CreatureLooks, creatureSvg } from "../src/shared/creature/drawing.ts";
import { moods, temperOf } from "../src/shared/creature/face.ts";

const [folder = "."] = process.argv.slice(2);
const [day, night] = ["#f7f1fb", "#1d1a33"];
const souls = Array.from({ length: 100 }, randomLooks);
const tempers = new Map(souls.map((looks) => [temperOf(looks.personality), looks]));

await drawSheet("day", day, 13, 150, (pixels) => souls.map((one) => creatureSvg(one, {}, pixels)));
await drawSheet("night", night, 13, 150, (pixels) =>
  souls.map((one) => creatureSvg(one, {}, pixels)),
);
await drawSheet("moods", day, moods.length + 1, 230, (pixels) =>
  [...tempers.values()].flatMap((one) => [
    ...moods.map((mood) => creatureSvg(one, { mood }, pixels)),
    creatureSvg(one, { withoutEyes: true }, pixels),
  ]),
);
await drawSheet("trends", day, 10, 190, (pixels) =>
  [...trendEmojis, "🕶️", "", ...trendEmojis, "🕶️", ""].map((trendEmoji) =>
    creatureSvg({ ...randomLooks(), trendEmoji }, {}, pixels),
  ),
);

function randomLooks(): CreatureLooks {
  const name = randomBytes(8).toString("hex");
  const soulText = formatSoul(bindSoul(randomBytes(32), name));
  const personality = personalityOf(soulText);
  return { name, id: "", personality, aura: auraOf({ soulText, name, personality, uptimeS: 600 }) };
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
  for (const [at, svg] of pictures.entries()) {
    const [x, y] = [at % columns, Math.floor(at / columns)];
    context.drawImage(await loadImage(Buffer.from(svg)), x * pixels, y * pixels);
  }
  writeFileSync(join(folder, `${name}.png`), await canvas.encode("png"));
}
