/**
 * Error boundaries, so that one part of the page can fail without affecting the others. The
 * variants also defer rendering to a later task, or load their code lazily
 * (docs/explanation/browser.md).
 */
import {
  type Accessor,
  createResource,
  createSignal,
  ErrorBoundary,
  For,
  type JSX,
  onCleanup,
  type ParentComponent,
  type ParentProps,
  Show,
  untrack,
} from "solid-js";
import { Dynamic } from "solid-js/web";
import type { Language } from "../../locales/languages.ts";
import { retryDownload } from "../../shared/retry-download.ts";
import { useDisplay, useTexts } from "../context/display-context.ts";
import { usePage } from "../context/page-context.ts";

/**
 * Thrown when a lazy chunk fails to load. The enclosing boundary retries `load` until it succeeds.
 */
class ChunkLoadError extends Error {
  readonly load: () => Promise<unknown>;

  constructor(load: () => Promise<unknown>) {
    super("Failed to load the chunk of a lazy component.");
    this.load = load;
  }
}

interface BoundaryProps extends ParentProps {
  /**
   * Wraps the error notice where the context requires a specific element, such as a dialog or a
   * list item.
   */
  readonly wrapper?: ParentComponent | undefined;
}

/** An error boundary that shows a notice with buttons to retry and to reload. */
export const Boundary = (props: BoundaryProps) => (
  <ErrorBoundary
    fallback={(error: unknown, reset) => (
      <Dynamic component={props.wrapper ?? Block}>
        <Notice error={error} reset={reset} />
      </Dynamic>
    )}
  >
    {props.children}
  </ErrorBoundary>
);

interface RowsProps<Item> {
  readonly each: readonly Item[] | undefined;
  readonly children: (item: Item, at: Accessor<number>) => JSX.Element;
}

/** Renders list items like Solid's `For`, with an error boundary around each item. */
export const Rows = <Item,>(props: RowsProps<Item>) => (
  <For each={props.each}>
    {(item, at) => <Boundary wrapper={Row}>{untrack(() => props.children(item, at))}</Boundary>}
  </For>
);

const Block: ParentComponent = (props) => <div class="broken">{props.children}</div>;
const Row: ParentComponent = (props) => <li class="broken">{props.children}</li>;

const Notice = (props: { readonly error: unknown; readonly reset: () => void }) => {
  const texts = useTexts("broken");
  const { error, reset } = props;
  if (error instanceof ChunkLoadError) {
    const shown = new AbortController();
    onCleanup(() => shown.abort());
    void retryDownload(error.load, shown.signal).then(() => shown.signal.aborted || reset());
  } else reportError(error);
  return (
    <p class="notice" role="alert">
      {error instanceof ChunkLoadError ? texts.notLoaded : texts.notShown}{" "}
      <button type="button" class="link" onClick={() => reset()}>
        {texts.tryAgain}
      </button>
      {" · "}
      <button type="button" class="link" onClick={() => location.reload()}>
        {texts.reload}
      </button>
    </p>
  );
};

interface DeferredProps extends ParentProps {
  /** Gives priority to content that the user sees first. */
  readonly isFirst?: boolean;
  readonly fallback?: JSX.Element;
}

/**
 * During the initial render, defers its children to a separate task (start-queue.ts). The children
 * have their own error boundary.
 */
export const Deferred = (props: DeferredProps) => {
  const [isBuilt, setBuilt] = createSignal(false);
  usePage().startQueue.add(props.isFirst ? "first" : "rest", () => setBuilt(true));
  return (
    <Show when={isBuilt()} fallback={props.fallback}>
      <Boundary>{props.children}</Boundary>
    </Show>
  );
};

/** After this time, a chunk that is still loading is reported as failed. The download continues. */
const timeoutMs = 8000;

interface LazyComponentProps<Views> {
  /** Wraps the error notice, as for a {@link Boundary}. */
  readonly wrapper?: ParentComponent | undefined;
  readonly children: (views: Views) => JSX.Element;
}

/**
 * Creates a component that lazily loads a module and passes its exports to a render function. The
 * component renders nothing while loading, and renders synchronously once the module is cached. It
 * includes a {@link Boundary}, so a failed download is reported and retried.
 *
 * @param importViews calls `import()`. No other module may import the same file statically.
 * @example
 *     const WithChess = createLazyComponent(() => import("./chess-views.tsx"));
 *     <WithChess>{({ Board }) => <Board />}</WithChess>
 */
export function createLazyComponent<Views extends object>(
  importViews: (language: Language) => Promise<Views>,
) {
  // The cache is not keyed by language, because the language never changes during the lifetime of a
  // document.
  let cached: Views | undefined;
  const load = async (language: Language): Promise<Views> => {
    cached ??= await importViews(language);
    return cached;
  };
  const Loader = (props: LazyComponentProps<Views>) => {
    const { language } = useDisplay().catalogue;
    const [views] = createResource(() => cached ?? loadOrReport(() => load(language)));
    return (
      <Show when={views()} keyed>
        {(loaded) => props.children(loaded)}
      </Show>
    );
  };
  const WithViews = (props: LazyComponentProps<Views>) => (
    <Boundary wrapper={props.wrapper}>
      <Loader>{props.children}</Loader>
    </Boundary>
  );
  /**
   * Prefetches the module. Errors are ignored here, and reported only when the component is
   * rendered.
   */
  WithViews.preload = (language: Language): void => void load(language).catch(() => {});
  return WithViews;
}

/** Calls `load`, and rejects with {@link ChunkLoadError} if the download fails or times out. */
function loadOrReport<Views>(load: () => Promise<Views>): Promise<Views> {
  return new Promise((resolve, reject) => {
    const fail = (): void => reject(new ChunkLoadError(load));
    const timer = setTimeout(fail, timeoutMs);
    // Clear the timer, because a pending timer would keep the component and its DOM nodes in
    // memory.
    void load()
      .then(resolve, fail)
      .finally(() => clearTimeout(timer));
  });
}
