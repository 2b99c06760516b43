/** Lists the proven checkpoints about a nara for people. */
import { provenOnly } from "../ledger/queries.ts";
import type { ServiceContext } from "../runtime/service.ts";
import { figuresView } from "../services/checkpoints/ballot-history.ts";
import type { CheckpointView } from "../services/checkpoints/checkpoints-view.ts";

/** Largest number of listed checkpoints: one a day for three months. */
const maxCheckpoints = 100;

export interface ChainParts {
  readonly ledger: Parameters<typeof provenOnly>[0];
  readonly keyring: Pick<ServiceContext["keyring"], "isVoter" | "ownersOfId">;
}

/** The latest first. */
export function chainOf({ ledger, keyring }: ChainParts, name: string): readonly CheckpointView[] {
  return [...provenOnly(ledger).targeting("checkpoint", name)]
    .sort((one, other) => Number(other.payload.as_of_time - one.payload.as_of_time))
    .slice(0, maxCheckpoints)
    .map(({ id, payload }) => ({
      id,
      asOfMs: Number(payload.as_of_time) * 1000,
      figures: figuresView({
        restarts: payload.observation.restarts,
        totalUptimeS: payload.observation.total_uptime,
        startTimeS: payload.observation.start_time,
      }),
      previousId: payload.previous_checkpoint_id,
      voters: (payload.voter_ids ?? []).filter(keyring.isVoter).map((voterId) => ({
        name: keyring.ownersOfId(voterId)[0]?.name ?? "",
        id: voterId,
        isSubject: voterId === payload.subject_id,
      })),
    }));
}
