/** News is marked as read only by the component that shows it, and only while the user can see that. */

import { type Accessor, createEffect } from "solid-js";
import { runAfter } from "../base/scoped.ts";
import { createPageVisibility } from "../connection/page-visibility.ts";
import { usePage } from "../context/page-context.ts";
import { useViews } from "../navigation/navigation.tsx";

export interface MailId {
  readonly friendKey: string;
  readonly id: string;
}

/** Tracks whether the page is neither in a hidden tab nor behind a sheet. */
export function useIsPageInSight(): Accessor<boolean> {
  const { isSheetOpen } = useViews();
  const isVisible = createPageVisibility(document);
  return () => isVisible() && !isSheetOpen();
}

/** Marks the unread mail that the calling component shows as read, unless the tab is hidden. */
export function markMailRead(shown: Accessor<readonly MailId[]>): void {
  const { request } = usePage().client;
  const isVisible = createPageVisibility(document);
  createEffect(() => {
    const mails = isVisible() ? shown() : [];
    if (mails.length === 0) return;
    // Wait for the other effects of this update, which may move the mail to a card that is hidden.
    runAfter(0, () => {
      for (const { friendKey, id } of mails) void request("markRead", [friendKey, [id]]);
    });
  });
}
