/** Decides who can be reported. Residents cannot, because the operator runs them. */
import type { NeighbourView, PostcardSigner } from "../../../app/view/view.ts";

/** The owner of a profile, the author of a letter, or the signer of a postcard. */
export type AbuseReportSubject = Pick<PostcardSigner, "name" | "key"> &
  Partial<Pick<PostcardSigner, "role">>;

interface PossibleResident extends Partial<Pick<NeighbourView, "character" | "kind">> {
  readonly name: string;
  readonly publicKey?: string | undefined;
}

/**
 * Returns false only if both the name and the key are a resident's. A postcard that a resident has
 * merely forwarded was written by someone else, and can therefore be reported.
 */
export const isReportable = (
  { name, key, role }: AbuseReportSubject,
  naras: readonly PossibleResident[],
): boolean =>
  role === "forwarder" ||
  !naras.some(
    (nara) =>
      nara.name === name &&
      nara.publicKey === key &&
      (nara.kind === "resident" || nara.character !== undefined),
  );
