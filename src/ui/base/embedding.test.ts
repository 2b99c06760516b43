import { expect, test } from "vitest";
import { embedLine } from "./embedding.ts";

test("the line to copy has a link and a picture for pages without the script", () => {
  expect(embedLine("alice", "https://nara.example")).toBe(
    '<nara-embed nara="alice"><a href="https://nara.example/nara/alice">' +
      '<img src="https://nara.example/card/alice.png" width="320" height="240" style="max-width:100%;height:auto;vertical-align:bottom" alt="alice"></a>' +
      '</nara-embed><script src="https://nara.example/embed.js" async></script>',
  );
});

test("a hostile name stays text", () => {
  const line = embedLine('"><script>alert(1)</script>', "https://nara.example");
  expect(line.match(/<script/g)).toHaveLength(1);
  expect(line.match(/"/g)).toHaveLength(16);
});
