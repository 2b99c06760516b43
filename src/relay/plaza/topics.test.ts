import { expect, test } from "vitest";
import { createIdleNara } from "../../app/testing/idle-nara.ts";
import { filtersMatching, mayPublish, topicPatterns } from "./topics.ts";

test("clients may publish to exactly the topics to which a nara subscribes", () => {
  const topics = createIdleNara().runtime.plazaFilters.map((filter) => filter.replace("#", "bob"));
  expect(topics.filter((topic) => !mayPublish(topic))).toEqual([]);
  expect(topics.flatMap(filtersMatching)).toEqual(
    expect.arrayContaining(Object.values(topicPatterns)),
  );
});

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
