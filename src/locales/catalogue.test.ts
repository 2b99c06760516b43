import { expect, test } from "vitest";
import { languages, loadCatalogue } from "./catalogue.ts";
import { firstLanguageIn } from "./language-tags.ts";

test("the first supported language of the user is selected, with English as the fallback", () => {
  expect(firstLanguageIn(languages, ["", "de-DE", "ES-ar", "en"])).toBe("es");
  expect(firstLanguageIn(languages, ["en-GB", "es"])).toBe("en");
  expect(firstLanguageIn(languages, ["fr", "constructor"])).toBe("en");
});

test("a catalogue contains the texts of the requested language", async () => {
  expect((await loadCatalogue("es")).clout.title).toBe("Fama");
  expect((await loadCatalogue("en")).clout.title).toBe("Clout");
});
