import { expect, test } from "vitest";
import { filtersMatching } from "./broker.ts";

test("a topic matches itself and every wildcard filter below nara/", () => {
  expect([...filtersMatching("nara/plaza/chau")].sort()).toEqual(
    [
      "nara/plaza/chau",
      "nara/plaza/+",
      "nara/+/chau",
      "nara/+/+",
      "nara/#",
      "nara/plaza/#",
      "nara/+/#",
      "nara/plaza/chau/#",
      "nara/plaza/+/#",
      "nara/+/chau/#",
      "nara/+/+/#",
    ].sort(),
  );
});

test("the number of matching filters is bounded for a topic with very many levels", () => {
  expect(filtersMatching(`nara${"/a".repeat(1000)}`).length).toBeLessThan(200);
});
