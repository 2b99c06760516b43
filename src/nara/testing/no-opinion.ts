import type { LifeFacts } from "../projections/opinion.ts";

/** What a nara believes of another one while its ledger says nothing about it. */
export const noOpinion: LifeFacts = { startTimeS: 0, restarts: 0, lastRestartS: 0 };
