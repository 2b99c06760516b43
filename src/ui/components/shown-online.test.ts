import { expect, test } from "vitest";
import type { NaraView } from "../../nara/view/view-parts.ts";
import { sampleView } from "../testing/sample-view.ts";
import { shownOnline } from "./shown-online.ts";

test("while the nara is cut off, no neighbour is shown as online", () => {
  const view = sampleView(1, 1e12);
  const [neighbour] = view.neighbours;
  expect(shownOnline(neighbour!, view)).toBe("ONLINE");
  const cutOff: NaraView = {
    ...view,
    plaza: { state: "connecting", address: "ws://localhost", attempt: 2 },
    mesh: { ...view.mesh, trouble: "the relay does not answer" },
  };
  expect(shownOnline(neighbour!, cutOff)).toBe("UNKNOWN");
});
