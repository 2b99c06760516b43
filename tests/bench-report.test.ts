import { expect, test } from "vitest";
import { formatMeasurement } from "../bench/support/report.ts";

test.each([
  [20, 10, { maxRatio: 2 }, "≤ 2 × baseline ok"],
  [21, 10, { maxRatio: 2 }, "≤ 2 × baseline miss"],
  [NaN, 10, { maxRatio: 2 }, "miss"],
  [5, NaN, { maxRatio: 2 }, "miss"],
  [5, 0, { maxRatio: 2 }, "miss"],
  [5, Infinity, { maxRatio: 2 }, "miss"],
  [-Infinity, 10, { maxRatio: 2 }, "miss"],
])("%d against %d with the budget %o prints %s", (value, baseline, budget, verdict) => {
  const line = formatMeasurement({ name: "latency", value, unit: "ms", baseline, budget });
  expect(line.replace(/ +/g, " ")).toContain(verdict);
});

test("a size can have an absolute budget, and a time cannot", () => {
  const result = { name: "result", value: 3, budget: { max: 2 } };
  expect(formatMeasurement({ ...result, unit: "KB" })).toMatch(/≤ 2 KB +miss$/);
  // @ts-expect-error A time needs a baseline.
  formatMeasurement({ ...result, unit: "ms" });
});
