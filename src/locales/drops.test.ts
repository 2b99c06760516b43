import { expect, test } from "vitest";
import { languages } from "./catalogue.ts";
import { drops as dropTexts } from "./en/views/connection.ts";

test("every drop reason has a distinct description in each language", async () => {
  const { meanings } = (await languages.es.loadViewTexts()).drops;
  const all = [...Object.values(dropTexts.meanings), ...Object.values(meanings)];
  expect(new Set(all).size).toBe(2 * Object.keys(dropTexts.meanings).length);
  expect(dropTexts.meanings.duplicate).toBe("already received");
  expect(meanings.duplicate).toBe("ya recibido");
});
