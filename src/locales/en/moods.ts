/** The words for the levels of buzz. An embedded nara bundles them without the other texts. */
export const buzz = {
  quiet: "quiet",
  humming: "humming",
  buzzing: "buzzing",
  allAbuzz: "all abuzz",
};
