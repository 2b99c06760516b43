import fc from "fast-check";
import { expect, test } from "vitest";
import { trendEmojis } from "../../nara/neighbours/trend.ts";
import { type CreatureLooks, creatureSvg } from "./drawing.ts";
import { moods } from "./face.ts";
import { silhouetteOf } from "./silhouette.ts";

const alice: CreatureLooks = {
  name: "alice",
  id: "",
  aura: { primary: "#8E6BB5", secondary: "#A87315" },
  personality: { agreeableness: 60, sociability: 60, chill: 50 },
};
const coloursIn = (svg: string) => new Set(svg.match(/stop-color="#\w+"/g));

test("all five shapes of the reference occur, and each fits into its box", () => {
  const all = Array.from({ length: 300 }, (_, at) => silhouetteOf(`nara-${at}`));
  expect(new Set(all.map(({ shape }) => shape)).size).toBe(5);
  const numbers = all.flatMap(({ path }) => path.match(/[\d.]+/g)!.map(Number));
  expect(Math.max(...numbers)).toBeLessThan(52);
});

test("each mood and each trend looks different", () => {
  const pictures = [
    ...moods.map((mood) => creatureSvg(alice, { mood })),
    ...[...trendEmojis, "🕶️"].map((trendEmoji) => creatureSvg({ ...alice, trendEmoji })),
  ];
  expect(new Set(pictures).size).toBe(pictures.length);
});

test("four personalities sulk in four ways", () => {
  const changes = [{}, { chill: 90 }, { sociability: 10 }, { agreeableness: 10 }];
  const faces = changes.map((change) => {
    const looks = { ...alice, personality: { ...alice.personality, ...change } };
    return creatureSvg(looks, { mood: "sulking" }).split("gaze")[1]!.replace(/#\w+/g, "");
  });
  expect(new Set(faces).size).toBe(4);
});

test("a sleeping nara keeps its colours, and so does one without eyes", () => {
  const colours = coloursIn(creatureSvg(alice));
  expect(coloursIn(creatureSvg(alice, { mood: "asleep" }))).toEqual(colours);
  expect(coloursIn(creatureSvg(alice, { withoutEyes: true }))).toEqual(colours);
  expect(creatureSvg(alice, { withoutEyes: true })).not.toContain("gaze");
});

test("nothing that a stranger says gets into the markup", () => {
  const text = fc.string().map((words) => `${words}"><script>`);
  fc.assert(
    fc.property(text, fc.integer(), (evil, trait) => {
      const svg = creatureSvg({
        name: evil,
        id: evil,
        trendEmoji: evil,
        aura: { primary: trait % 2 === 0 ? evil : "#8E6BB5", secondary: evil },
        personality: { agreeableness: trait, sociability: trait, chill: trait },
      });
      expect(svg).not.toMatch(/script|NaN|undefined/);
    }),
  );
});
