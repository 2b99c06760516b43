import fc from "fast-check";
import { expect, test } from "vitest";
import { err, ok } from "../nara/base/result.ts";
import { parseSite } from "./sites.ts";

test("every way of writing a site gives the same name", () => {
  const hosts = ["blog.example", "a-b.c.example", "localhost", "xn--bcher-kva.example"];
  for (const site of hosts)
    for (const scheme of ["", "//", "http://", "HTTPS://", "https://me:secret@"])
      for (const host of [site, `WWW.${site.toUpperCase()}`, `${site}.`])
        for (const end of ["", "/", ":8080", ":443/my post?a=b@c#d", "?q", "\u200b\n"])
          expect(parseSite(` ${scheme}${host}${end} `)).toEqual(ok({ site }));
});

test.for([
  ["http://127.0.0.1:4000/", { site: "127.0.0.1" }],
  ["http://[::1]:4000/", { site: "[::1]" }],
  ["2001:DB8::1", { site: "[2001:db8::1]" }],
  ["www.com", { site: "www.com" }],
  ["https://www.Bücher.example:8/ä", { site: "xn--bcher-kva.example", spelling: "bücher.example" }],
] as const)("%s is accepted", ([text, site]) => expect(parseSite(text)).toEqual(ok(site)));

test.for([
  [" ", "empty"],
  ["file:///home/blog.html", "not-web"],
  ["me@blog.example", "email"],
  ["a.example, b.example", "several"],
  ["https://a.example/ https://b.example/", "several"],
  ["*.blog.example", "wildcard"],
  ["myblog", "no-dot"],
  ...[
    "2027",
    "a..example",
    "https://",
    "<b>.example",
    "blog.example:port",
    `${"a".repeat(64)}.example`,
  ].map((text) => [text, "invalid"]),
])("%s is refused as %s", ([text = "", cause]) => expect(parseSite(text)).toEqual(err(cause)));

test("the server reads a name as the page wrote it", () => {
  const parts = fc.constantFrom(
    "www.",
    "a",
    "ü",
    ".",
    "1",
    ":",
    "/",
    "-",
    "localhost",
    "。",
    "%41",
  );
  const property = fc.property(fc.array(parts, { maxLength: 8 }), (text) => {
    const parsed = parseSite(text.join(""));
    if (parsed.ok) expect(parseSite(parsed.value.site)).toEqual(ok({ site: parsed.value.site }));
  });
  fc.assert(property, { seed: 1, numRuns: 5000 });
});
