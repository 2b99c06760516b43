/**
 * The text that a nara signs to confirm restarts and uptime of another nara, or of itself
 * (docs/reference/protocol/identity.md §9).
 */

export interface AttestationClaim {
  readonly version: number | bigint;
  readonly attesterId: string;
  readonly subjectId: string;
  readonly asOfS: number | bigint;
  readonly restarts: number | bigint;
  readonly totalUptimeS: number | bigint;
  readonly startTimeS: number | bigint;
  /** "" for none. Versions 0 and 1 do not sign it. */
  readonly lastSeenCheckpointId: string;
}

/** The text before hashing. Version 0 means version 1: it was used before versions were sent. */
export function attestationText(claim: AttestationClaim): string {
  const version = BigInt(claim.version) === 0n ? 1n : BigInt(claim.version);
  const text = [
    `attestation:v${version}`,
    claim.attesterId,
    claim.subjectId,
    claim.asOfS,
    claim.restarts,
    claim.totalUptimeS,
    claim.startTimeS,
  ].join(":");
  return version === 1n ? text : `${text}:${claim.lastSeenCheckpointId}`;
}
