import { expect, test } from "vitest";
import { loadCatalogue } from "./catalogue.ts";
import { drops as dropTexts } from "./en/connection.ts";

test("every drop reason has a distinct description in each language", async () => {
  const { meanings } = (await loadCatalogue("es")).drops;
  const all = [...Object.values(dropTexts.meanings), ...Object.values(meanings)];
  expect(new Set(all).size).toBe(2 * Object.keys(dropTexts.meanings).length);
  expect(dropTexts.meanings.duplicate).toBe("already received");
  expect(meanings.duplicate).toBe("ya recibido");
});
