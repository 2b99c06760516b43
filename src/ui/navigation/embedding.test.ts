import { expect, test } from "vitest";
import { badgeSnippets, naraSnippet, villageSnippet } from "./embedding.ts";

test("the embed snippet contains a link and an image as a fallback for pages without the script", () => {
  expect(naraSnippet({ name: "alice" }, "https://nara.example")).toBe(
    '<nara-embed nara="alice" style="display:grid;grid-auto-rows:minmax(0,240px);text-align:center"><a href="https://nara.example/nara/alice">' +
      '<picture><source type="image/svg+xml" srcset="https://nara.example/card/alice.svg">' +
      '<img src="https://nara.example/card/alice.png" width="320" height="240" style="max-width:100%;max-height:100%;object-fit:contain;vertical-align:bottom" alt="alice"></picture></a>' +
      '</nara-embed><script src="https://nara.example/embed.js" async></script>',
  );
});

test("a malicious name is escaped in the snippet", () => {
  const line = naraSnippet({ name: '"><script>alert(1)</script>' }, "https://nara.example");
  expect(line.match(/<script/g)).toHaveLength(1);
  expect(line.match(/"/g)).toHaveLength(22);
});

test("every snippet names the key wherever it names the nara", () => {
  const [nara, origin] = [{ name: "alice", key: "K" }, "https://nara.example"];
  const elements = (["landscape", "bare", "corner"] as const).flatMap((look) => [
    naraSnippet(nara, origin, "Alice", look),
    villageSnippet(origin, "Meet the naras", nara, look),
  ]);
  for (const snippet of elements) expect(snippet).toMatch(/ (nara|host)="alice" nara-key="K"/);
  for (const snippet of [...elements, ...Object.values(badgeSnippets(nara, origin, "Alice"))]) {
    expect(snippet).toContain("/alice?key=K");
    expect(snippet).not.toMatch(/\/alice(\.\w+)?[")]/);
  }
});

test("a name cannot end the link of a badge's Markdown", () => {
  expect(badgeSnippets({ name: "a)b" }, "https://x", "a](b").markdown).toBe(
    "[![a\\](b](https://x/badge/a%29b.svg)](https://x/nara/a%29b)",
  );
});
