/** What the first paint shows: the start, the navigation, and my nara. */

export const firstScreenTexts = {
  topic: "first-screen" as const,
  starting: "Your nara is starting…",
  /** Below the name of the nara. */
  isStarting: "is starting…",
  skipToContent: "Skip to the content",
  navigation: "Main",
  pages: { home: "Home", neighbours: "Neighbours", post: "Post", me: "Me" },
  yourNara: "Your nara",
  pat: (name: string) => `Pat ${name}`,
  traits: "About your nara",
  badges: "Badges",
  barrio: (name: string) => `${name} neighbourhood`,
  invalidBond: "its soul was made for another name",
};
