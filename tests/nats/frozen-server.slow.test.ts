import { clusterStory } from "./cluster-story.ts";

clusterStory({ villages: 4, villageSize: 4, signal: "SIGSTOP", waitsForBoot: true });
