import { expect, test } from "vitest";
import { withNewLines } from "./with-new-lines.ts";

const line = (eventId: string, text: string) => ({
  ...{ eventId, text },
  ...{ atMs: 0, naraCount: 1, icon: "", detail: "" },
});

test("lines that are shown keep their words and their place, and new ones follow", () => {
  const shown = [line("1", "fox came and left again"), line("2", "owl is back")];
  const latest = [line("3", "bear is new here"), line("2", "owl and cat are back")];
  expect(withNewLines(shown, latest)).toEqual([...shown, line("3", "bear is new here")]);
});
