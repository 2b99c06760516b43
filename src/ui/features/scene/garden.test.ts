import { expect, test, vi } from "vitest";
import { dayOf } from "../../base/time.ts";
import { createInMemoryPageStorage } from "../../testing/in-memory-page-storage.ts";
import { gardenOf, recordGardenVisit } from "./garden.ts";

test("the plant flowers every third step, and the garden shows the last three flowers", () => {
  const stages = [0, 1, 2, 3, 4].map((steps) => gardenOf("id", steps).stage);
  expect(stages.join(" ")).toBe("seed sprout leaves flower sprout");
  expect(gardenOf("id", 2).flowers).toEqual([]);
  expect(new Set(gardenOf("id", 12).flowers).size).toBe(3);
});

test("deletes the legacy plant of version 0.2 only after it has been migrated for the nara that owns it", async () => {
  const pageStorage = createInMemoryPageStorage();
  pageStorage.write("garden", '{"naraId":"fox","day":10,"steps":2}');
  const daysSentBy = async (naraId: string, ok: boolean) => {
    const request = vi.fn().mockResolvedValue({ ok });
    await recordGardenVisit({ request }, pageStorage, naraId, 20);
    return request.mock.lastCall?.[1][0];
  };
  expect(await daysSentBy("owl", true)).toEqual([20]);
  await daysSentBy("fox", false);
  expect(await daysSentBy("fox", true)).toEqual([10, 9, 8, 20]);
  expect(pageStorage.read("garden")).toBeUndefined();
});

test("a new day begins at local midnight", () => {
  const at = (hour: number): number => dayOf(new Date(2026, 5, 1, hour).getTime());
  expect([at(23) - at(0), at(24) - at(0)]).toEqual([0, 1]);
});
