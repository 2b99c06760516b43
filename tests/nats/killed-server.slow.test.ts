import { clusterStory } from "./cluster-story.ts";

clusterStory({ villages: 2, villageSize: 2, signal: "SIGKILL", waitsForBoot: false });
