import { expect, test } from "vitest";
import { themeDeclarations } from "./host-page.ts";

test("a theme that is not made of computed colours and a length changes nothing", () => {
  for (const value of [
    "",
    "url(https://example.com/a.png)",
    "rgb(0, 0, 0) url(a)",
    "rgb(0, 0, 0);--card:red",
    "4px}body{display:none",
    "var(--ink)",
  ]) {
    const theme = { background: value, color: value, accent: value, radius: value };
    expect(themeDeclarations(theme), value).toBe("");
  }
  expect(themeDeclarations(undefined)).toBe("");
});

test("a transparent background leaves dialogs opaque", () => {
  for (const background of ["rgba(0, 0, 0, 0)", "oklch(0.5 0.1 20 / 0)"])
    expect(themeDeclarations({ background })).toBe(`--hill-near:${background}!important;`);
  expect(themeDeclarations({ background: "rgb(9, 9, 0)" })).toContain("--card:rgb(9, 9, 0)");
});
