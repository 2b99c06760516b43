export const opinions = {
  title: "Who thinks what of whom",
};
