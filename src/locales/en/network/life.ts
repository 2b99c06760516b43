export const life = {
  title: "Life",
};
