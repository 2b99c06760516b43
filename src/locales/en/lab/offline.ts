/** The service worker shows these in place of the lab, and bundles them in every language. */
export const offlineLab = {
  title: "The lab needs a connection",
  explanation: "It isn't saved for offline use. It will open by itself once you're back online.",
};
