import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { viewAt } from "../../shared/addresses.ts";
import { withLinkPreview } from "./link-preview.ts";

const index = readFileSync("index.html", "utf8");
const previewOf = (path: string, origin = "https://nara.example"): string =>
  withLinkPreview(index, viewAt(path)!, origin);

/** The tags of Open Graph in a page. */
const propertiesIn = (page: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    [...page.matchAll(/<meta property="og:([^"]+)" content="([^"]*)" \/>/g)].map(
      ([, name, content]) => [name, content],
    ),
  );

test("the preview of a nara has its name and picture, and says how to embed it", () => {
  const page = previewOf("/nara/r%C3%ADo-7");
  expect(page).toContain("<title>río-7</title>");
  expect(propertiesIn(page)).toEqual({
    type: "website",
    site_name: "nara",
    title: "río-7",
    description: expect.stringMatching(/^Meet your nara/),
    url: "https://nara.example/nara/r%C3%ADo-7",
    image: "https://nara.example/card/r%C3%ADo-7.png",
    "image:width": "640",
    "image:height": "480",
    "image:alt": "río-7",
  });
  const [, link = ""] = /type="application\/json\+oembed"[^>]* href="([^"]+)"/.exec(page) ?? [];
  expect(new URL(link).searchParams.get("url")).toBe("https://nara.example/nara/r%C3%ADo-7");
});

test("other views have the general picture, and cannot be embedded", () => {
  for (const path of ["/", "/nara/alice/game", "/nara/%3Cb%3E"]) {
    const page = previewOf(path);
    expect(propertiesIn(page).image).toBe("https://nara.example/install/link-preview.jpg");
    expect(page).not.toContain("oembed");
  }
});

test("a text that cannot be a name is not shown", () => {
  for (const text of ["<script>alert(1)</script>", '"onload="x', "$&$`", "call 555 now", "%E0%"])
    expect(previewOf(`/nara/${encodeURIComponent(text)}/game`)).toContain(
      "<title>Game with nara</title>",
    );
});

test("an origin cannot leave its attribute", () => {
  expect(previewOf("/", 'http://a"><b>')).toContain('content="http://a&#34;&#62;&#60;b&#62;/');
});
