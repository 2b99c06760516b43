import type { NaraLooks } from "../../../../nara/view/view.ts";

/** All traits are 0 as long as my nara has only heard of another one, and has no status of it. */
export const isCharacterKnown = ({ personality }: Pick<NaraLooks, "personality">): boolean =>
  personality.agreeableness + personality.sociability + personality.chill > 0;
