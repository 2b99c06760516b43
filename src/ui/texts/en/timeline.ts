/** The part of the diary that is in the first paint. */

export const timelineTexts = {
  topic: "timeline" as const,
  title: "Diary",
};
