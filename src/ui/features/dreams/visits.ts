/** Reports the user's visits to the nara, which dreams of them (docs/explanation/dreams.md). */

import { createEffect, createMemo, on } from "solid-js";
import { dayOf } from "../../base/calendar-day.ts";
import { usePage } from "../../base/page-context.ts";
import { createPageInSight } from "../../base/page-in-sight.ts";

/** A page can be closed without warning, so the nara records its company at this interval. */
const rememberIntervalMs = 15_000;

/** Runs until the calling component is removed. The storage notice reports failures. */
export function reportVisits(): void {
  const { client, now } = usePage();
  const isVisible = createPageInSight(document);
  // A visit that lasts past midnight brings no dream, because the nara has not slept.
  const start = createMemo(() => `${client.view.me.id} ${client.view.me.lastStartAtMs}`);
  createEffect(
    on([isVisible, start], ([visible]) => {
      if (visible) void client.ask("beginVisit", [dayOf(client.nowMs())]);
    }),
  );
  const interval = createMemo(() => Math.floor(now() / rememberIntervalMs));
  createEffect(on(interval, () => void client.ask("rememberCompany", []), { defer: true }));
}
