/** A fixed amount of native work, as the baseline for CPU time that has no simpler counterpart. */
import { generateKeyPairSync, sign, verify } from "node:crypto";
import { median } from "./report.ts";

const rounds = 5;
const verificationsPerRound = 500;

/** Returns the CPU time in seconds that Node needs to verify one Ed25519 signature. */
export function measureVerificationS(): number {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const digest = new Uint8Array(32);
  const signature = sign(null, digest, privateKey);
  const measureRound = (): number => {
    const before = process.cpuUsage();
    for (let count = 0; count < verificationsPerRound; count++)
      verify(null, digest, publicKey, signature);
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1e6 / verificationsPerRound;
  };
  return median(Array.from({ length: rounds }, measureRound));
}
