export const log = {
  title: "Events",
};
