/** Gives the host the gate of a nara. Its rules thus load with the nara, instead of before it. */

import { admitTrace } from "../../app/outputs/beliefs.ts";
import { admitDelta, admitOutput, admitView, type OutputRules } from "../../app/outputs/outputs.ts";
import { gateService } from "../../app/services/gate.ts";
import type { Runtime } from "../../nara/runtime/runtime.ts";
import type { PageGate } from "./hosted-nara.ts";

export function pageGateOf<Results>(runtime: Runtime, rules: OutputRules<Results>): PageGate {
  const { open, onChange } = runtime.apiOf(gateService).forPages;
  return {
    admitView: (view) => admitView(view, open()),
    admitDelta: (delta) => admitDelta(delta, open()),
    admitTrace: (batch) => admitTrace(batch, open()),
    admitResult: (command, result) => admitOutput<Results>(rules, command, result, open()),
    onChange,
  };
}
