/** The setting for the size of the memory, and the size that follows from it. */
import * as v from "valibot";
import { maxMemoryEvents, minMemoryEvents } from "../nara/identity/memory-bounds.ts";
import {
  type MemoryProfile,
  memoryModeForRam,
  memoryProfile,
} from "../nara/identity/memory-mode.ts";
import { wholeNumber } from "./whole-number.ts";

export const memoryChoice = v.object({
  /** `auto`: depends on the memory of the device. */
  mode: v.picklist(["auto", "short", "medium", "hog", "custom"]),
  /** The most events in mode `custom`. The other modes ignore it. */
  maxEvents: v.pipe(
    wholeNumber(),
    v.check(
      (events) => events >= minMemoryEvents,
      `a nara must remember at least ${minMemoryEvents} events`,
    ),
    v.check(
      (events) => events <= maxMemoryEvents,
      `a nara can remember at most ${maxMemoryEvents} events`,
    ),
  ),
});
export type MemoryChoice = Readonly<v.InferOutput<typeof memoryChoice>>;

export const autoMemory: MemoryChoice = { mode: "auto", maxEvents: 20_000 };

/** A nara in a page uses at most this part of the device's memory. */
const partOfDevice = 1 / 16;

/**
 * @param deviceGib `navigator.deviceMemory`; undefined if the browser does not say it, as on many
 *   phones. Then the mode is `short`.
 */
export function chosenMemory(
  { mode, maxEvents }: MemoryChoice,
  deviceGib: number | undefined,
): MemoryProfile {
  if (mode === "custom") return { ...memoryProfile("custom"), maxEvents };
  if (mode !== "auto") return memoryProfile(mode);
  if (deviceGib === undefined) return memoryProfile("short");
  return memoryProfile(memoryModeForRam(deviceGib * 1024 * partOfDevice));
}
