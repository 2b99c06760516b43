/** The life that a nara takes along to another device or worker. */
import * as v from "valibot";
import { wholeNumber } from "../whole-number.ts";

const seconds = wholeNumber(0);

export const earlierLife = v.object({
  startTimeS: seconds,
  restarts: seconds,
  lastRestartS: seconds,
  /** Parcels of earlier versions have none. */
  totalUptimeS: v.optional(seconds, 0),
});
