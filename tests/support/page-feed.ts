/** What a page receives from its nara, as the host (worker/host/host.ts) passes it on. */

import type { AppNara } from "../../src/app/app-nara.ts";
import { pageCacheService } from "../../src/app/device/page-cache.ts";
import type { Judge } from "../../src/app/gate/gate.ts";
import { admitTrace } from "../../src/app/outputs/beliefs.ts";
import { admitDelta, admitOutput, admitView } from "../../src/app/outputs/outputs.ts";
import { resultRules } from "../../src/app/outputs/results.ts";
import { gateService } from "../../src/app/services/gate.ts";
import { pageNeighboursService } from "../../src/app/view/page-neighbours.ts";
import { type TraceBatch, watchTrace } from "../../src/app/view/trace-view.ts";
import { withDelta } from "../../src/app/view/view-parts.ts";
import type { Clock } from "../../src/nara/base/ports.ts";
import { ok } from "../../src/nara/base/result.ts";

/** The services that a browser adds to fill its list of neighbours. */
export const pageServices = [pageCacheService, pageNeighboursService];

export function openPageFeed(nara: AppNara, clock: Clock) {
  const gate = nara.runtime.apiOf(gateService);
  const snapshot = () => admitView(nara.view(), gate.open());
  let followed: ReturnType<AppNara["view"]> = snapshot();
  const trace: TraceBatch[] = [];
  nara.watch((delta) => (followed = withDelta(followed, admitDelta(delta, gate.open()))));
  gate.onChange(() => (followed = snapshot()));
  watchTrace(nara, clock, (batch) => trace.push(admitTrace(batch, gate.open())));
  return {
    /** The view of a page that opens now. */
    snapshot,
    /** The view of a page that has been open all the time. */
    followed: () => followed,
    /** Returns the trace since the last call. */
    takeTrace: () => trace.splice(0),
    async run(command: string, args: readonly unknown[]) {
      const result = await nara.runtime.commands.get(command)!.run(args);
      return result.ok ? ok(admitResult(command, result.value, gate.open())) : result;
    },
  };
}

export const admitResult = <Value>(command: string, value: Value, judge: Judge) =>
  admitOutput<object>(resultRules, command, value, judge) as Value;
