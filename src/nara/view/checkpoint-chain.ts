/** Lists the proven checkpoints about a nara for people. */
import type { TierOf } from "../base/tiers.ts";
import { provenOnly } from "../ledger/queries.ts";
import type { ServiceContext } from "../runtime/service.ts";
import { type CheckpointView, figuresView } from "../services/checkpoints/checkpoints-view.ts";
import { isVerifiedVoter } from "../trust/checkpoint-proof.ts";

/** Largest number of listed checkpoints: one a day for three months. */
const maxCheckpoints = 100;

export interface ChainParts {
  readonly ledger: Parameters<typeof provenOnly>[0];
  readonly keyring: Pick<ServiceContext["keyring"], "nameOfId">;
  readonly trust: { readonly tierOf: TierOf };
}

/** The latest first. */
export function chainOf(parts: ChainParts, name: string): readonly CheckpointView[] {
  return [...provenOnly(parts.ledger).targeting("checkpoint", name)]
    .sort((one, other) => Number(other.payload.as_of_time - one.payload.as_of_time))
    .slice(0, maxCheckpoints)
    .map(({ id, payload }) => ({
      id,
      asOfMs: Number(payload.as_of_time) * 1000,
      figures: figuresView(payload),
      previousId: payload.previous_checkpoint_id,
      voters: (payload.voter_ids ?? [])
        .filter((id) => isVerifiedVoter(id, payload, { ...parts.trust, keyring: parts.keyring }))
        .map((voterId) => ({
          name: parts.keyring.nameOfId(voterId) ?? "",
          id: voterId,
          isSubject: voterId === payload.subject_id,
        })),
    }));
}
