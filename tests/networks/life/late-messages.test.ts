import { expect, test } from "vitest";
import { notices } from "../../../src/locales/en/home.ts";
import { listConnectionWarnings } from "../../../src/ui/connection/connection-status.ts";
import { sampleView } from "../../../src/ui/testing/sample-view.ts";
import { createAppNetwork } from "../../support/app-network.ts";

test("messages that arrive late cause no warning about the device's clock", async () => {
  const { clock, join } = createAppNetwork({ plazaLatencyMs: 31_000 });
  const ana = join("ana");
  await clock.pass({ minutes: 1 });
  join("bob");
  await clock.pass({ minutes: 5 });
  const view = { ...sampleView(0, 0), ...ana.view() };
  expect(view.neighbours).toMatchObject([{ name: "bob", online: "ONLINE" }]);
  expect(listConnectionWarnings(notices, { hostError: () => undefined, view })).toEqual([]);
});
