import { readFileSync } from "node:fs";
import { expect, onTestFinished, test, vi } from "vitest";
import { viewAt } from "../../shared/addresses.ts";
import { publicName } from "../../shared/display-name.ts";
import { handleOembed, withLinkPreview } from "./link-preview.ts";

const index = readFileSync("index.html", "utf8");
const previewOf = (path: string, origin = "https://nara.example"): string =>
  withLinkPreview(index, viewAt(path)!, origin, publicName({ name: viewAt(path)?.subject ?? "" }));

/** Returns the Open Graph properties of a page. */
const propertiesIn = (page: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    [...page.matchAll(/<meta property="og:([^"]+)" content="([^"]*)" \/>/g)].map(
      ([, name, content]) => [name, content],
    ),
  );

test("a nara's preview has its name, its picture and an oEmbed link", () => {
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

test("other views have the default picture and no oEmbed link", () => {
  for (const path of ["/", "/nara/alice/game", "/nara/%3Cb%3E"]) {
    const page = previewOf(path);
    expect(propertiesIn(page).image).toBe("https://nara.example/install/link-preview.jpg");
    expect(page).not.toContain("oembed");
  }
});

test("a subject that is not a valid name is not shown", () => {
  for (const text of ["<script>alert(1)</script>", '"onload="x', "$&$`", "call 555 now", "%E0%"])
    expect(previewOf(`/nara/${encodeURIComponent(text)}/game`)).toContain(
      "<title>Game with nara</title>",
    );
});

test("the origin is escaped in attributes", () => {
  expect(previewOf("/", 'http://a"><b>')).toContain('content="http://a&#34;&#62;&#60;b&#62;/');
});

const requestOembed = (query: Readonly<Record<string, string>>): Promise<Response> =>
  handleOembed(new URLSearchParams(query), "https://nara.example", async () => undefined);

test("oEmbed returns an iframe for the link to a nara", async () => {
  const response = await requestOembed({ url: "https://nara.example/nara/r%C3%ADo-7?from=chat" });
  expect(response.headers.get("content-type")).toBe("application/json");
  expect(await response.json()).toMatchObject({
    version: "1.0",
    type: "rich",
    title: "río-7",
    width: 320,
    height: 240,
    html: expect.stringMatching(
      /^<iframe src="https:\/\/nara\.example\/embed\/r%C3%ADo-7\?link=none" [^<>]*><\/iframe>$/,
    ),
    thumbnail_url: "https://nara.example/card/r%C3%ADo-7.png",
  });
});

test("the iframe fills the editor's column", async () => {
  const url = "https://nara.example/nara/alice";
  const known = await (await requestOembed({ url, maxwidth: "720", maxheight: "1000" })).json();
  expect(known.html).toContain('width="720" height="240" style="max-width:100%"');
  const unknown = await (await requestOembed({ url })).json();
  expect(unknown.html).toContain('style="width:100%"');
});

test("the iframe respects maxwidth and maxheight", async () => {
  const url = "https://nara.example/nara/alice";
  const small = await (await requestOembed({ url, maxwidth: "280", maxheight: "200" })).json();
  expect(small).toMatchObject({ width: 280, height: 200 });
  expect(small.html).toContain('width="280" height="200"');
  const any = await (
    await requestOembed({ url, maxwidth: '9" onload="x', maxheight: "-1" })
  ).json();
  expect(any).toMatchObject({ width: 320, height: 240 });
  expect(any.html).not.toContain("onload");
});

test("a URL on another host is not parsed, because parsing a long host name takes 150 ms", async () => {
  const canParse = vi.spyOn(URL, "canParse");
  onTestFinished(() => canParse.mockRestore());
  for (const start of ["http://", "https://nara.example.", "https://nara.example@"]) {
    expect(
      (await requestOembed({ url: `${start}xn--${"a".repeat(10_000)}/nara/alice` })).status,
    ).toBe(404);
  }
  expect(canParse).not.toHaveBeenCalled();
  expect((await requestOembed({ url: "HTTP://Nara.Example/nara/alice" })).status).toBe(200);
});

test("only pages of naras on this server can be embedded", async () => {
  for (const url of [
    "",
    "nonsense",
    "javascript:alert(1)",
    "https://other.example/nara/alice",
    "https://nara.example/",
    "https://nara.example/nara/alice/game",
    "https://nara.example/nara/%22%3E%3Cscript%3E",
  ]) {
    expect([url, (await requestOembed({ url })).status]).toEqual([url, 404]);
  }
  expect(
    (await requestOembed({ url: "https://nara.example/nara/alice", format: "xml" })).status,
  ).toBe(501);
});
