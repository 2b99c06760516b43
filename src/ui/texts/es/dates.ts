import { dateFormats } from "../date-formats.ts";
import type { dateTexts } from "../en/dates.ts";

export const dates: typeof dateTexts = { topic: "dates", ...dateFormats("es", "es") };
