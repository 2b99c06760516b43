/** Measures the ledger, the projections and sampling at the size of the longest memory. */
import { mixWithFakeSignatures } from "./event-mix.ts";
import { reportLedger } from "./memory-ledger.ts";
import { reportProjections } from "./memory-projections.ts";
import { reportSampling } from "./memory-sampling.ts";
import { reportVerifyMerge } from "./memory-verify-merge.ts";

/** Events of the hog mode (docs/reference/protocol/identity.md §7). */
const maxEvents = 320_000;
const nowNs = 1_800_000_000_000_000_000n;

await reportLedger();
await reportVerifyMerge();
const mix = mixWithFakeSignatures({ seed: "memory", count: maxEvents, untilNs: nowNs });
reportProjections(mix, nowNs);
reportSampling(nowNs);
