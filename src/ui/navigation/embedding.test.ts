import { expect, test } from "vitest";
import { naraSnippet } from "./embedding.ts";

test("the embed snippet contains a link and an image as a fallback for pages without the script", () => {
  expect(naraSnippet({ name: "alice" }, "https://nara.example")).toBe(
    '<nara-embed nara="alice" style="display:grid;min-height:240px;text-align:center"><a href="https://nara.example/nara/alice">' +
      '<picture><source type="image/svg+xml" srcset="https://nara.example/card/alice.svg">' +
      '<img src="https://nara.example/card/alice.png" width="320" height="240" style="max-width:100%;height:auto;vertical-align:bottom" alt="alice"></picture></a>' +
      '</nara-embed><script src="https://nara.example/embed.js" async></script>',
  );
});

test("a malicious name is escaped in the snippet", () => {
  const line = naraSnippet({ name: '"><script>alert(1)</script>' }, "https://nara.example");
  expect(line.match(/<script/g)).toHaveLength(1);
  expect(line.match(/"/g)).toHaveLength(22);
});
