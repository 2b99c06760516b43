import { expect, test } from "vitest";
import { memoryProfile } from "../../nara/identity/memory-mode.ts";
import { memoryTexts } from "./en/memory.ts";
import { memory } from "./es/memory.ts";

test("the texts of the memory modes name the true numbers of events", () => {
  for (const mode of ["short", "medium", "hog"] as const) {
    const written = memoryTexts.size.modes[mode].replaceAll(/\s/g, "");
    expect(written).toContain(`${memoryProfile(mode).maxEvents}events`);
    expect(memory.size.modes[mode].replaceAll(/\s/g, "")).toContain(
      `${memoryProfile(mode).maxEvents}eventos`,
    );
  }
});
