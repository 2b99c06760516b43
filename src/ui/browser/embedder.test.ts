import { expect, test } from "vitest";
import { siteOfFrame } from "./embedder.ts";

test.each([
  ["Safari's Private Browsing", ["https://blog.example"], "", "blog.example"],
  ["an older Firefox", undefined, "https://blog.example/", "blog.example"],
  ["a masked ancestor", ["null"], "https://blog.example/", "blog.example"],
  ["a local file", ["file://"], "", undefined],
])("the site of an iframe, with %s", (_, ancestorOrigins, referrer, site) => {
  const frame = { location: { ancestorOrigins }, document: { referrer } };
  expect(siteOfFrame(frame as unknown as Window)).toBe(site);
});
