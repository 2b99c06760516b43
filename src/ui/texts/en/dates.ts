/** Dates and times of day. */
import { dateFormats } from "../date-formats.ts";

export const dateTexts = { topic: "dates" as const, ...dateFormats("en-GB", "en") };
