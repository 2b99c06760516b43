import type { timelineTexts } from "../en/timeline.ts";

export const timeline: typeof timelineTexts = {
  topic: "timeline",
  title: "Diario",
};
