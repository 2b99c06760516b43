/** The page's part of signing out, which runs in every tab. The host has already cleared its database. */
import { createEffect } from "solid-js";
import { addressOf } from "../../../shared/addresses.ts";
import { linkTo } from "../../base/navigation.tsx";
import { unsubscribeBrowser } from "../../base/notifications.ts";
import type { PageContext } from "../../base/page-context.ts";

/** The language belongs to the browser, and the flag to the guest of an embed on the same site. */
const retainedValues = ["language", "guest-kept"];

export function clearOnSignOut({ client, values, noteDraft: [, setNoteDraft] }: PageContext): void {
  createEffect(() => {
    const host = client.host();
    if (host.status !== "signed-out") return;
    setNoteDraft(undefined);
    values.clearExcept(retainedValues);
    // The state of the history outlives the reload, and leaves nothing in storage.
    history.replaceState({ sheets: 0, isErased: host.isErased }, "", linkTo(addressOf("signIn")));
    // Reloading discards the drafts and caches that are in memory.
    void unsubscribeBrowser().then(() => location.reload());
  });
}
