import { expect, test } from "vitest";
import { findLinks } from "./find-links.ts";

test.each([
  ["See https://example.org/a?b=1#c.", ["https://example.org/a?b=1#c"]],
  ["(http://a.example), or www.b.example!", ["http://a.example/", "https://www.b.example/"]],
  ["(https://example.org/Nara_(city))", ["https://example.org/Nara_(city)"]],
  ["见https://example.org/a。好", ["https://example.org/a"]],
  ["https://example.org/a\u200fb", ["https://example.org/a"]],
  ["javascript:alert(1) data:text/html,hi file:///etc ftp://example.org", []],
  ["https://bank.example@evil.example", []],
  ["https://... awww.nice www...", []],
])("the links in %j are %j", (text, hrefs) => {
  const runs = findLinks(text);
  expect(runs.flatMap(({ href }) => href ?? [])).toEqual(hrefs);
  expect(runs.map((run) => run.text).join("")).toBe(text);
});
