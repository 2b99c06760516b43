/** Loads the views that the first screen does not need (docs/explanation/loading.md). */
import { type Component, createSignal, Show, untrack } from "solid-js";
import { loadOnDemand } from "../components/on-demand.ts";

type LaterViews = typeof import("./later-views.ts");

const [loaded, setLoaded] = createSignal<LaterViews>();
const loadViews = async (): Promise<LaterViews> => setLoaded(await import("./later-views.ts"));

/** A view that appears when the script of all later views has been loaded. It must be inside a `Part`. */
export const loadLater =
  <Props extends object>(pick: (views: LaterViews) => Component<Props>): Component<Props> =>
  (props) => {
    const views = loadOnDemand(loadViews, untrack(loaded));
    return (
      <Show when={views()} keyed>
        {(found) => pick(found)(props)}
      </Show>
    );
  };

/** Loads the script before a view needs it. Also resolves without a connection. */
export async function preloadViews(): Promise<void> {
  await loadViews().catch(() => {});
}
