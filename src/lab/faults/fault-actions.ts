import { type CastName, type LabAction, labLimits, usualLatencyMs } from "../contract/script.ts";
import type { Fault } from "./schedule.ts";

/** Returns the actions that begin and end a fault, or undefined if the lab lacks that fault. */
export function actionsOf(
  fault: Fault,
  roleOf: (name: string) => CastName | undefined,
): readonly [LabAction, LabAction?] | undefined {
  const nara = "nara" in fault && fault.nara !== undefined ? roleOf(fault.nara) : undefined;
  switch (fault.type) {
    case "stop":
    case "crash":
      return (
        nara && [
          { type: fault.type, nara },
          { type: "restart", nara },
        ]
      );
    case "checkpoint":
      return nara && [{ type: "checkpoint", nara }];
    case "small-ledger":
      if (fault.events < labLimits.minLedgerEvents || fault.events > labLimits.maxLedgerEvents)
        return undefined;
      return (
        nara && [
          { type: "resize", nara, maxEvents: fault.events },
          { type: "resize", nara, maxEvents: labLimits.maxLedgerEvents },
        ]
      );
    case "partition":
      return fault.direction === "both"
        ? [
            { type: "partition", naras: fault.naras.flatMap((name) => roleOf(name) ?? []) },
            { type: "heal" },
          ]
        : undefined;
    case "plaza-outage":
      return nara
        ? undefined
        : [
            { type: "plaza", isOn: false },
            { type: "plaza", isOn: true },
          ];
    case "loss":
      return nara
        ? undefined
        : [
            { type: "loss", percent: fault.percent },
            { type: "loss", percent: 0 },
          ];
    case "latency":
      return nara
        ? undefined
        : [
            { type: "latency", ms: Math.round(fault.ms / 2) },
            { type: "latency", ms: usualLatencyMs },
          ];
    default:
      return undefined;
  }
}
