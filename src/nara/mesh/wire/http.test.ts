import { expect, test } from "vitest";
import { parseTarget, queryValue } from "./http.ts";

test("an overlong path is rejected before it is decoded", () => {
  const longestName = "%F0%9F%90%99".repeat(63);
  expect(parseTarget(`/profile/${longestName}.json`)?.path).toBe(
    `/profile/${"\u{1f419}".repeat(63)}.json`,
  );
  expect(parseTarget(`/${"%2f".repeat(5_000)}`)).toBeUndefined();
});

test("escapes are decoded as in Go, and a target with an invalid escape is rejected", () => {
  expect(parseTarget("/%41b%2Fc/\u00e9%c3%A9%ff?a=%zz")).toEqual({
    rawPath: "/%41b%2Fc/\u00e9%c3%A9%ff",
    path: "/Ab/c/\u00e9\u00e9\ufffd",
    segments: ["Ab/c", "\u00e9\u00e9\ufffd"],
    rawQuery: "a=%zz",
  });
  for (const target of ["/%", "/%4", "/%4g", "/%+1", "/%10%1\u0011"]) {
    expect([target, parseTarget(target)]).toEqual([target, undefined]);
  }
  expect(queryValue("name=%zz&name=a%20b+c", "name")).toBe("a b c");
});
