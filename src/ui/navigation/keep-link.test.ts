import { expect, test } from "vitest";
import { readGenuineQuery, websiteIn } from "./keep-link.ts";

const server = "https://nara.example";
const query = "?site=https%3A%2F%2Fblog.example&host=ana&key=K";
const village = `${server}/village/blog.example?host=ana`;

test("a link from a village's iframe is genuine, and names the website and its host", () => {
  expect(readGenuineQuery(`${server}/keep${query}#CODE`, village)).toBe(query);
  expect(websiteIn(query)).toEqual({ origin: "https://blog.example", host: "ana", key: "K" });
});

test.each([
  "",
  "https://blog.example/village/blog.example",
  "https://nara.example.blog.example/village/x",
  "http://nara.example/village/x",
  `${server}:8443/village/x`,
  `${server}/`,
  `${server}/embed/village`,
  `${server}/nara/x?/village/x`,
  `${server}/village/x/sleepers`,
])("a link from “%s” is not genuine", (referrer) => {
  expect(readGenuineQuery(`${server}/keep${query}#CODE`, referrer)).toBeUndefined();
});

test("a second code in a window that a village has opened is not genuine", () => {
  expect(readGenuineQuery(`${server}/keep#OTHER`, village)).toBeUndefined();
});

test.each([
  ["https://user:secret@blog.example:8443/post?x#y", "https://blog.example:8443"],
  ["https://bücher.example", "https://xn--bcher-kva.example"],
  ["javascript:alert(1)//https://", undefined],
  ["blob:https://blog.example/1", undefined],
  ["https://", undefined],
  ["", undefined],
])("the website “%s” is linked as %s", (site, origin) => {
  expect(websiteIn(String(new URLSearchParams({ site }))).origin).toBe(origin);
});
