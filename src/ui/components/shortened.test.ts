import { expect, test } from "vitest";
import { shortened } from "./shortened.ts";

test("a shortened key keeps both ends", () => {
  expect(shortened("r8uXyMiSrvEVD/ZQYBG8lbNOzwk9FQ+5X9emkjTVRCQ=")).toBe("r8uXyMiS…kjTVRCQ=");
  expect(shortened("short")).toBe("short");
});
