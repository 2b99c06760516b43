import { expect, test } from "vitest";
import { languages, loadCatalogue } from "./catalogue.ts";
import { firstLanguageIn } from "./language-tags.ts";

test("a person gets the first of their languages that the page has, or English", () => {
  expect(firstLanguageIn(languages, ["", "de-DE", "ES-ar", "en"])).toBe("es");
  expect(firstLanguageIn(languages, ["en-GB", "es"])).toBe("en");
  expect(firstLanguageIn(languages, ["fr", "constructor"])).toBe("en");
});

test("a catalogue is loaded in its language", async () => {
  expect((await loadCatalogue("es")).clout.title).toBe("Fama");
  expect((await loadCatalogue("en")).clout.title).toBe("Clout");
});
