/** The texts that the page may need before the rest of the catalogue has loaded. */
import type { ShownName } from "../../shared/display-name.ts";

export const firstScreen = {
  starting: "Your nara is waking up…",
  /** Shown below the nara's name while it starts. */
  isStarting: "is waking up…",
  isBeingBorn: "is on its way…",
  skipToContent: "Skip to content",
  navigation: "Main",
  pages: { home: "Home", neighbours: "Neighbours", post: "Post", network: "Network", me: "Me" },
  labLink: "Watch a whole network in the lab",
  yourNara: "Your nara",
  pat: (name: ShownName) => `Pat ${name}`,
};

/** The fallback that an error boundary shows in place of a failed component. */
export const broken = {
  title: "Something went wrong",
  notLoaded: "Couldn't load this. Check your connection while we keep trying.",
  notShown: "Couldn't show this.",
  tryAgain: "Try again",
  reload: "Reload page",
};

/** Errors in the page's connection to the worker that hosts its nara. */
export const client = {
  restarted: "Your nara just restarted. Try again.",
  noResponse: "Your nara didn't respond. Try again.",
  hostErrors: {
    unreachable: "Couldn't load your nara. Check your connection.",
    outdated: "Updating your nara…",
    silent: "Your nara isn't responding. Retrying…",
  },
};
