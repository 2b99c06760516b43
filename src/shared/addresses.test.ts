import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { addresses, addressOf, type ViewName, viewAt } from "./addresses.ts";

test("every view is found at its own address", () => {
  for (const name of Object.keys(addresses) as ViewName[]) {
    const subject = addresses[name].includes(":subject") ? "río, 50 % / <b> $& ?#" : "";
    expect(viewAt(addressOf(name, subject))).toEqual({ name, subject });
  }
});

test.each(["/mqtt", "/metrics", "/nara", "/nara/", "/nara//game", "/post/a/b", "/Post", "", "//"])(
  "the path %j belongs to no view",
  (path) => {
    expect(viewAt(path)).toBeUndefined();
  },
);

test("a wrongly encoded name is taken as it is written", () => {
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
