import { expect, test } from "vitest";
import { filtersMatching } from "./broker.ts";

test("a topic is matched by itself, and by each filter with wildcards below nara/", () => {
  expect([...filtersMatching("nara/plaza/chau")].sort()).toEqual(
    [
      ...["nara/plaza/chau", "nara/plaza/+", "nara/+/chau", "nara/+/+"],
      ...["nara/#", "nara/plaza/#", "nara/+/#"],
      ...["nara/plaza/chau/#", "nara/plaza/+/#", "nara/+/chau/#", "nara/+/+/#"],
    ].sort(),
  );
});

test("a topic with very many levels causes only a few filters", () => {
  expect(filtersMatching(`nara${"/a".repeat(1000)}`).length).toBeLessThan(200);
});
