import { expect, test } from "vitest";
import type { NoteLine } from "./note-lines.ts";
import { withNewLines } from "./with-new-lines.ts";

const line = (key: string, text: string, topic: NoteLine["topic"] = "neighbours"): NoteLine => ({
  ...{ key, text, topic },
  ...{ icon: "", quote: "", link: { view: "neighbours" } },
});

test("lines that are shown keep their words and their place, and new ones follow", () => {
  const shown = [line("1", "fox came and left again"), line("2", "owl is back")];
  const latest = [line("3", "bear is new here"), line("2", "owl and cat are back")];
  expect(withNewLines(shown, latest)).toEqual([...shown, line("3", "bear is new here")]);
});

test("what concerns my nara comes first, even if it is learned last", () => {
  const shown = [line("1", "fox came and left again", "passing")];
  const latest = [line("2", "a new trend", "village"), line("3", "owl teased you", "me")];
  expect(withNewLines(shown, latest).map(({ key }) => key)).toEqual(["3", "2", "1"]);
});
