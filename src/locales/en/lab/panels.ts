export const panels = { title: "Events" };
