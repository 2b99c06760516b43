/** The life that a nara takes along to another device or worker. */
import * as v from "valibot";

const seconds = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

export const earlierLife = v.object({
  startTimeS: seconds,
  restarts: seconds,
  lastRestartS: seconds,
});
