/** Loads the views that the first screen does not need (docs/explanation/loading.md). */
import { type Component, createResource, createSignal, Show } from "solid-js";
import { NotLoaded } from "../components/part.tsx";

type LaterViews = typeof import("./later-views.ts");

/** After this time, a view says that its script is missing. The download goes on. */
const patienceMs = 8000;

const [loaded, setLoaded] = createSignal<LaterViews>();
const loadViews = async (): Promise<LaterViews> => setLoaded(await import("./later-views.ts"));

const loadInTime = (): Promise<LaterViews> =>
  new Promise((resolve, reject) => {
    const fail = (): void => reject(new NotLoaded(loadViews));
    setTimeout(fail, patienceMs);
    loadViews().then(resolve, fail);
  });

/** A view that appears when the script of all later views has been loaded. It must be inside a `Part`. */
export const loadLater =
  <Props extends object>(pick: (views: LaterViews) => Component<Props>): Component<Props> =>
  (props) => {
    const [views] = createResource(() => loaded() ?? loadInTime());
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
