import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { cloutTexts } from "./en/clout.ts";
import { spanish } from "./es/all.ts";
import { firstKnownLanguage, loadTranslation } from "./languages.ts";
import type { Topic } from "./topic.ts";

test("a person gets the first of their languages that the page has, or English", () => {
  expect(firstKnownLanguage(["", "de-DE", "ES-ar", "en"])).toBe("es");
  expect(firstKnownLanguage(["en-GB", "es"])).toBe("en");
  expect(firstKnownLanguage(["fr", "constructor"])).toBe("en");
});

test("a translation gives the same topic in its language", async () => {
  expect((await loadTranslation("es")).of(cloutTexts).title).toBe("Fama");
  expect((await loadTranslation("en")).of(cloutTexts).title).toBe("Clout");
});

test("each English file has one topic with its name, and Spanish has all of them", async () => {
  const names = readdirSync(new URL("./en/", import.meta.url)).map((file) =>
    file.replace(/\.ts$/, ""),
  );
  for (const name of names) {
    const exported = Object.values<Partial<Topic>>(await import(`./en/${name}.ts`));
    expect(exported.flatMap(({ topic }) => topic ?? [])).toEqual([name]);
  }
  expect(spanish.map(({ topic }) => topic).sort()).toEqual(names.sort());
});
