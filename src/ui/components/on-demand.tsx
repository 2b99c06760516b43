/** Code splitting: views that the first screen does not need are loaded on demand (docs/explanation/loading.md). */
import { createResource, type JSX, type ParentComponent, Show } from "solid-js";
import type { Language } from "../../locales/languages.ts";
import { usePage } from "../base/page-context.ts";
import { NotLoaded, Part } from "./part.tsx";

/** After this time, the missing script is reported. The download continues. */
const timeoutMs = 8000;

interface OnDemandProps<Views> {
  /** Surrounds the notice about a failure, as for a {@link Part}. */
  readonly frame?: ParentComponent | undefined;
  readonly children: (views: Views) => JSX.Element;
}

/**
 * Creates a component that passes the loaded views to its child function. It renders nothing while they load,
 * and synchronously once they are cached. It is a {@link Part}, so a failed download is reported and retried.
 *
 * @param importViews calls `import()`. No other module may import that script statically.
 * @example
 * const WithChess = onDemand(() => import("./chess-views.tsx"));
 * <WithChess>{({ Board }) => <Board />}</WithChess>
 */
export function onDemand<Views extends object>(
  importViews: (language: Language) => Promise<Views>,
) {
  // Like the browser's module cache, this lasts as long as the document, whose language never changes.
  let cached: Views | undefined;
  const load = async (language: Language): Promise<Views> => {
    cached ??= await importViews(language);
    return cached;
  };
  const Loader = (props: OnDemandProps<Views>) => {
    const { language } = usePage().catalogue;
    const [views] = createResource(() => cached ?? loadOrReport(() => load(language)));
    return (
      <Show when={views()} keyed>
        {(loaded) => props.children(loaded)}
      </Show>
    );
  };
  const WithViews = (props: OnDemandProps<Views>) => (
    <Part frame={props.frame}>
      <Loader>{props.children}</Loader>
    </Part>
  );
  /** Loads the views before they are needed. A failure is reported only when they are. */
  WithViews.preload = (language: Language): void => void load(language).catch(() => {});
  return WithViews;
}

/** Rejects with {@link NotLoaded} if the download fails or takes too long. */
function loadOrReport<Views>(load: () => Promise<Views>): Promise<Views> {
  return new Promise((resolve, reject) => {
    const fail = (): void => reject(new NotLoaded(load));
    const timer = setTimeout(fail, timeoutMs);
    // A pending timer would retain the component, with all its nodes.
    void load()
      .then(resolve, fail)
      .finally(() => clearTimeout(timer));
  });
}
