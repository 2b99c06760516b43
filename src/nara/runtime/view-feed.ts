/**
 * Delivers the view (the nara's state as plain data) to its watchers. This is the only path by
 * which a nara's state reaches pages.
 *
 * Every part of the view belongs to a service. The service computes the part from its own state,
 * and reports changes with `viewChanged` or `patchView`. The feed throttles these changes, and
 * sends them as deltas.
 */
import { createListeners, type ErrorLog } from "../base/listeners.ts";
import type { Cancel, Clock } from "../base/ports.ts";
import { errorMessage } from "../base/result.ts";
import type { Runtime } from "./runtime.ts";
import type { Service } from "./service.ts";
import { joinTables, readViews } from "./service-api.ts";

/**
 * The parts of a view that have changed. Each is the new value, or a patch if its service uses
 * `patchView`.
 */
export type ViewDelta<View = object> = { readonly [Part in keyof View]?: unknown };

/**
 * The default throttle interval. It is short, because most views show something that the user is
 * waiting for, such as a postcard.
 */
const defaultViewIntervalMs = 50;

export function createViewFeed(
  runtime: Pick<Runtime, "apis" | "apiOf" | "onViewChange">,
  clock: Pick<Clock, "monotonicMs" | "after">,
  log: ErrorLog,
) {
  const watchers = createListeners<ViewDelta>(log);
  const failures = createListeners<Service>(log);
  /** The services with unsent changes, each with the function that cancels its timer. */
  const scheduled = new Map<Service, Cancel>();
  const throttledUntilMs = new Map<Service, number>();

  /**
   * Calls `read`, and logs any exception, so that an error in one service's view does not block the
   * views of other services.
   */
  const readIsolated = (service: Service, read: () => object | undefined): object | undefined => {
    try {
      return read();
    } catch (error) {
      log.error(`A view of ${service.name} failed: ${errorMessage(error)}`, error);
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
    const views = viewsOf(service);
    if (views === undefined) failures.notify(service);
    else notify(views);
  };

  /**
   * Schedules the delivery of a service's views after the current task, at most once per
   * `viewIntervalMs`. Changes in between are coalesced.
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
    view: () => joinTables([...runtime.apis.keys()].map((service) => viewsOf(service) ?? {})),
    watch(listener: (delta: ViewDelta) => void, onFailure?: (service: Service) => void): Cancel {
      const cancels = [watchers.add(listener), onFailure && failures.add(onFailure)];
      return () => {
        for (const cancel of cancels) cancel?.();
      };
    },
    flush(): void {
      for (const service of [...scheduled.keys()]) sendNow(service);
    },
  };
}
