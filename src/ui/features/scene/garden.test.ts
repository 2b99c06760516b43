import { expect, test, vi } from "vitest";
import { dayOf } from "../../base/time.ts";
import { openBrowser } from "../../testing/memory-page-values.ts";
import { gardenOf, visitGarden } from "./garden.ts";

test("the plant flowers every third step, and the last three flowers stay", () => {
  const stages = [0, 1, 2, 3, 4].map((steps) => gardenOf("id", steps).stage);
  expect(stages.join(" ")).toBe("seed sprout leaves flower sprout");
  expect(gardenOf("id", 2).flowers).toEqual([]);
  expect(new Set(gardenOf("id", 12).flowers).size).toBe(3);
});

test("the plant of version 0.2 is deleted only after its own nara has saved it", async () => {
  const values = openBrowser();
  values.write("garden", '{"naraId":"fox","day":10,"steps":2}');
  const daysSentBy = async (naraId: string, ok: boolean) => {
    const ask = vi.fn().mockResolvedValue({ ok });
    await visitGarden({ ask }, values, naraId, 20);
    return ask.mock.lastCall?.[1][0];
  };
  expect(await daysSentBy("owl", true)).toEqual([20]);
  await daysSentBy("fox", false);
  expect(await daysSentBy("fox", true)).toEqual([10, 9, 8, 20]);
  expect(values.read("garden")).toBeUndefined();
});

test("a new day begins at midnight of the person's clock", () => {
  const at = (hour: number): number => dayOf(new Date(2026, 5, 1, hour).getTime());
  expect([at(23) - at(0), at(24) - at(0)]).toEqual([0, 1]);
});
