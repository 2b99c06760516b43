import { expect, test } from "vitest";
import { formatAttestation, naraObservation } from "./checkpoint.ts";

const textOf = (version: bigint, lastSeenCheckpointId: string): string =>
  formatAttestation({
    version,
    attester_id: "me",
    subject_id: "you",
    as_of_time: 3n,
    observation: { ...naraObservation.zero(), restarts: 4n, total_uptime: 5n, start_time: 6n },
    last_seen_checkpoint_id: lastSeenCheckpointId,
  });

test("versions 0 and 1 sign the same text, without a checkpoint id", () => {
  expect(textOf(1n, "")).toBe("attestation:v1:me:you:3:4:5:6");
  expect(textOf(0n, "cp")).toBe("attestation:v1:me:you:3:4:5:6");
});

test("later versions append the id of the last known checkpoint, which may be empty", () => {
  expect(textOf(2n, "")).toBe("attestation:v2:me:you:3:4:5:6:");
  expect(textOf(7n, "cp")).toBe("attestation:v7:me:you:3:4:5:6:cp");
});
