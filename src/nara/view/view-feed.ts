/**
 * The only route to pages. Every part of the view belongs to a service, which computes it from its state,
 * and reports changes with `viewChanged` or `patchView`. The feed sends them to the watchers as deltas.
 */
import { createListeners, type ErrorLog } from "../base/listeners.ts";
import { errorMessage } from "../base/outcome.ts";
import type { Cancel, Clock } from "../base/ports.ts";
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
  /** The services whose views have changed, with the timer that sends them. */
  const scheduled = new Map<Service, Cancel>();
  const throttledUntilMs = new Map<Service, number>();

  /** A view that throws is logged and left out, so that the views of other services still arrive. */
  const readIsolated = (service: Service, read: () => object | undefined): object | undefined => {
    try {
      return read();
    } catch (error) {
      log.error(`A view of ${service.name} failed: ${errorMessage(error)}`);
      return undefined;
    }
  };
  const viewsOf = (service: Service) =>
    readIsolated(service, () => readViews(runtime.apiOf(service)));
  const notify = (delta: object | undefined): void => {
    if (delta !== undefined) watchers.notify(delta);
  };

  const sendNow = (service: Service): void => {
    scheduled.get(service)?.();
    scheduled.delete(service);
    const { viewIntervalMs = defaultViewIntervalMs } = service;
    throttledUntilMs.set(service, clock.monotonicMs() + viewIntervalMs);
    notify(viewsOf(service));
  };

  /**
   * Sends the views of a service as soon as the present task has ended, but at most once in its
   * `viewIntervalMs`. Changes in the meantime cause no further message.
   */
  const schedule = (service: Service): void => {
    if (scheduled.has(service)) return;
    const waitMs = Math.max(0, (throttledUntilMs.get(service) ?? 0) - clock.monotonicMs());
    const cancel = clock.after(waitMs, () => sendNow(service));
    scheduled.set(service, cancel);
  };

  runtime.onViewChange(({ service, createPatch }) => {
    if (watchers.size === 0) return;
    if (createPatch !== undefined) notify(readIsolated(service, createPatch));
    else if (service.viewIntervalMs === 0) sendNow(service);
    else schedule(service);
  });

  return {
    view: () =>
      joinTables([...runtime.apis.keys()].map((service) => viewsOf(service) ?? {})) as NaraView,
    watch: watchers.add,
    flush(): void {
      for (const service of [...scheduled.keys()]) sendNow(service);
    },
  };
}
