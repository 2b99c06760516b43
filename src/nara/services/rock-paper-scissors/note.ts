/** The line of a game in the timeline. */

import { handIcons } from "../../base/hands.ts";
import type { TimelineNote } from "../../runtime/timeline-note.ts";
import type { GameResult } from "./games-view.ts";

export const gameNote = ({ name, mine, theirs, outcome }: GameResult): TimelineNote => ({
  kind: "game",
  action: outcome,
  about: name,
  icon: handIcons[mine],
  words: ({ timeline }) => timeline.game(name, mine, theirs, outcome),
});
