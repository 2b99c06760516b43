import { expect, test } from "vitest";
import { readBuildMarker, withBuildMarker } from "./build-marker.ts";

const page = withBuildMarker('<meta name="a" content="1"><body><main></main></body>', 42);

test.each([
  ["an unchanged page", 42, page],
  ["a page with an injected script", 42, page.replace("</body>", "<script></script></body>")],
  ["a minified page", 42, "<meta content=1 name=a><meta content=42 name=nara-build>"],
  ["a truncated page", undefined, page.slice(0, page.indexOf("</main>"))],
  ["a login page", undefined, "<h1>Log in</h1>"],
])("the build of %s is %s", (_, buildId, html) => {
  expect(readBuildMarker(html)).toBe(buildId);
});
