import { expect, test } from "vitest";
import { createIdleNara } from "../../testing/idle-nara.ts";
import { syncSetting } from "../../user-data/records.ts";
import { userDataService } from "../../user-data/user-data.ts";

test("visits on two devices are merged, each day counts once, and visits do not enable sync", async () => {
  const [phone, laptop] = [createIdleNara(), createIdleNara()];
  for (const day of [10, 11, 40]) await phone.growPlant(day);
  for (const day of [40, 41]) await laptop.growPlant(day);
  await phone.runtime
    .apiOf(userDataService)
    .merge([...laptop.runtime.apiOf(userDataService).records.values()]);
  expect(phone.view().plant.steps).toBe(3);
  expect(phone.runtime.apiOf(userDataService).get(syncSetting, "enabled")).toBeUndefined();
});
