import { expect, test } from "vitest";
import { memoryProfile } from "../nara/identity/memory-mode.ts";
import { memory as memoryTexts } from "./en/under-the-hood.ts";
import { memory } from "./es/under-the-hood.ts";

test("one event is not called events", () => {
  expect(memoryTexts.forgotten.total(1)).toBe("1 event since your nara started.");
  expect(memoryTexts.file.exported(1, "a")).toBe("1 event is in the file a, in your downloads.");
});

test("the texts of the memory modes name the true numbers of events", () => {
  for (const mode of ["short", "medium", "hog"] as const) {
    const written = memoryTexts.size.modes[mode].replaceAll(/\s/g, "");
    expect(written).toContain(`${memoryProfile(mode).maxEvents}events`);
    expect(memory.size.modes[mode].replaceAll(/\s/g, "")).toContain(
      `${memoryProfile(mode).maxEvents}eventos`,
    );
  }
});
