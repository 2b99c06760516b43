import { expect, test } from "vitest";
import { neighbours as neighbourTexts } from "../../../locales/en/neighbours.ts";
import type { NaraView } from "../../../nara/view/view-parts.ts";
import { sampleView } from "../../testing/sample-view.ts";
import { neighbourCounts } from "./neighbour-counts.ts";

test("while the nara is cut off, the count says how many neighbours were online", () => {
  const view = sampleView(1, 1e12);
  expect(neighbourCounts(neighbourTexts, view)).toBe("1 of 1 online");
  const cutOff: NaraView = {
    ...view,
    plaza: { state: "connecting", address: "ws://localhost", attempt: 2 },
    mesh: { ...view.mesh, trouble: "the relay does not answer" },
  };
  expect(neighbourCounts(neighbourTexts, cutOff)).toBe("1 of 1 were online");
  expect(neighbourCounts(neighbourTexts, { ...view, neighbours: [] })).toBe("None yet");
});
