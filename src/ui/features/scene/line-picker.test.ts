import { expect, test } from "vitest";
import { createLinePicker } from "./line-picker.ts";

test("a line comes again only after all others of its list, whatever is said between", () => {
  const nextOf = createLinePicker(4);
  const [teased, waving] = [["a", "b", "c"], ["x"]];
  const said = [teased, waving, waving, teased, waving, teased, teased].map(nextOf);
  expect(said.join("")).toBe("bxxcxab");
});
