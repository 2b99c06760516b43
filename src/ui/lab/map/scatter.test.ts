import { expect, test } from "vitest";
import { cast, labLimits } from "../../../lab/contract/script.ts";
import { moveInside, overlaps } from "../../features/network/map/sky/geometry.ts";
import { scatter } from "./scatter.ts";

test.each([
  { width: 300, height: 280 },
  { width: 1000, height: 440 },
])("at $width px, every nara has its own place on its side of the partition", (sky) => {
  for (let count = labLimits.minNaras; count <= cast.length; count++)
    for (let cut = 0; cut < count; cut++) {
      const nodes = cast.slice(0, count).map((name, at) => ({ name, isSeparated: at < cut }));
      const { slots, partitionX = sky.width } = scatter({ ...sky, nodes, fontPx: 14 });
      const boxes = [...slots.values()];
      expect(boxes.map((box) => moveInside(box, sky))).toEqual(boxes);
      expect(boxes.filter((a) => boxes.some((b) => a !== b && overlaps(a, b)))).toEqual([]);
      expect(nodes.filter(({ name }) => slots.get(name)!.x > partitionX)).toEqual(
        nodes.slice(0, cut),
      );
    }
});
