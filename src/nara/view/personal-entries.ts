/** Which lines of the timeline matter most to the person. The timeline and the diary keep them longest. */
import type { TimelineEntry } from "./view.ts";

/** Games that the person played, and the checkpoints, teases, waves and stamps of its nara. */
export const isPersonal = ({
  isMine,
  isChallenger,
  kind,
  action = "",
}: Pick<TimelineEntry, "isMine" | "isChallenger" | "kind" | "action">): boolean =>
  isMine && (isChallenger || kind === "checkpoint" || ["tease", "wave", "stamp"].includes(action));
