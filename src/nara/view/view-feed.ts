/**
 * The only route to pages. Every part of the view belongs to a service, which computes it from its state,
 * and reports changes with `viewChanged` or `patchView`. The feed sends them to the watchers as deltas.
 */
import { createListeners, type ErrorLog } from "../base/listeners.ts";
import type { Clock } from "../base/ports.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { Service } from "../runtime/service.ts";
import { joinTables, readViews } from "../runtime/service-api.ts";
import type { NaraView, NaraViewDelta } from "./view-parts.ts";

/** Short, because most views show what the user is waiting for, such as a letter. */
const defaultViewIntervalMs = 50;

export function createViewFeed(
  runtime: Pick<Runtime, "apis" | "apiOf" | "onViewChange">,
  clock: Pick<Clock, "monotonicMs" | "after">,
  log: ErrorLog,
) {
  const watchers = createListeners<NaraViewDelta>(log);
  const scheduled = new Set<Service>();
  const throttledUntilMs = new Map<Service, number>();

  /**
   * Sends the views of a service as soon as the present task has ended, but at most once in its
   * `viewIntervalMs`. Changes in the meantime cause no further message.
   */
  const sendViews = (service: Service): void => {
    if (watchers.size === 0 || scheduled.has(service)) return;
    const { viewIntervalMs = defaultViewIntervalMs } = service;
    const send = (): void => watchers.notify(readViews(runtime.apiOf(service)));
    if (viewIntervalMs === 0) {
      send();
      return;
    }
    scheduled.add(service);
    const waitMs = Math.max(0, (throttledUntilMs.get(service) ?? 0) - clock.monotonicMs());
    clock.after(waitMs, () => {
      scheduled.delete(service);
      throttledUntilMs.set(service, clock.monotonicMs() + viewIntervalMs);
      send();
    });
  };

  runtime.onViewChange(({ service, createPatch }) => {
    if (createPatch === undefined) return sendViews(service);
    const patch = watchers.size === 0 ? undefined : createPatch();
    if (patch !== undefined) watchers.notify(patch);
  });

  return {
    view: () => joinTables<object>([...runtime.apis.values()].map(readViews)) as NaraView,
    watch: watchers.add,
    sendViews,
  };
}
