import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import {
  addresses,
  addressOf,
  retypedName,
  type ViewName,
  viewAt,
  withCanonicalPath,
  withDecodedHash,
} from "./addresses.ts";

test("every view's address resolves back to that view", () => {
  for (const name of Object.keys(addresses) as ViewName[]) {
    const subject = addresses[name].includes(":subject") ? "río, 50 % / <b> $& ?#" : undefined;
    expect(viewAt(addressOf(name, subject))).toEqual({ name, subject });
  }
});

test.each(["/mqtt", "/metrics", "/nara", "/nara/", "/nara//game", "/post/a/b", "/posts", "", "//"])(
  "the path %j belongs to no view",
  (path) => {
    expect(viewAt(path)).toBeUndefined();
  },
);

test("a retyped link leads to its view and its nara", () => {
  const capitalise = (path: string) => path.replace(/\/./g, (start) => start.toUpperCase());
  for (const name of (Object.keys(addresses) as ViewName[]).filter((it) => it !== "home"))
    for (const change of [String, capitalise, (path: string) => path.toUpperCase()])
      for (const suffix of ["", "/", ".", "),", "/.", "%20"]) {
        const link = `https://nara.example${change(addressOf(name, "calm-owl-007"))}${suffix}?a#B`;
        const url = new URL(withCanonicalPath(link, ""));
        const view = viewAt(url.pathname)!;
        expect(addressOf(view.name, retypedName(view.subject ?? ""))).toBe(
          addressOf(name, "calm-owl-007"),
        );
        expect([url.pathname, url.search, url.hash]).toEqual([
          addressOf(name, view.subject),
          "?a",
          "#B",
        ]);
      }
});

test("a name with invalid percent-encoding is used literally", () => {
  expect(viewAt("/nara/%E0%")).toEqual({ name: "nara", subject: "%E0%" });
});

test("the shortcuts and the share target of the installed app lead to views", () => {
  const file = new URL("../../public/manifest.webmanifest", import.meta.url);
  const { shortcuts, share_target } = JSON.parse(readFileSync(file, "utf8")) as {
    readonly shortcuts: readonly { readonly url: string }[];
    readonly share_target: { readonly action: string };
  };
  const paths = [...shortcuts.map(({ url }) => url), share_target.action];
  const views = paths.map((path) => viewAt(path.slice(1))?.name);
  expect(views).toEqual(["post", "me", "post"]);
});

test.each(["accept", "signIn", "keep"] as const)(
  "a link to %s may have an encoded hash",
  (name) => {
    expect(viewAt(`${addressOf(name)}%23a.b`)).toEqual({ name });
    const link = `https://nara.example${addressOf(name)}`;
    expect(withDecodedHash(`${link}%2523a.b`)).toBe(`${link}#a.b`);
  },
);
