/** Loads the views that the first screen does not need (docs/explanation/first-seconds.md). */
import { type Component, lazy } from "solid-js";

const loadViews = () => import("./later-views.ts");
type LaterViews = Awaited<ReturnType<typeof loadViews>>;

/** A view that appears when the script of all later views has been loaded. */
export const loadLater = <Props extends object>(pick: (views: LaterViews) => Component<Props>) =>
  lazy(async () => ({ default: pick(await loadViews()) }));

/** Loads the script before a view needs it. Also resolves without a connection. */
export async function preloadViews(): Promise<void> {
  await loadViews().catch(() => {});
}
