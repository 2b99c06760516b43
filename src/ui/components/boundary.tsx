/**
 * Error boundaries, so that one part of the page can fail without affecting the others. The
 * variants also defer rendering to a later task, or load their code lazily.
 */
import {
  type Accessor,
  createSignal,
  ErrorBoundary,
  For,
  type JSX,
  type ParentComponent,
  type ParentProps,
  Show,
  untrack,
} from "solid-js";
import { Dynamic } from "solid-js/web";
import type { Language } from "../../locales/languages.ts";
import { tryDownload } from "../../shared/retry-download.ts";
import { createPacedList } from "../base/paced.ts";
import { useDisplay, useTexts } from "../context/display-context.ts";
import { usePage } from "../context/page-context.ts";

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
    fallback={(error: unknown, reset) => {
      reportError(error);
      return <Notice wrapper={props.wrapper} text="notShown" onRetry={reset} />;
    }}
  >
    {props.children}
  </ErrorBoundary>
);

interface RowsProps<Item> {
  readonly each: readonly Item[] | undefined;
  /** Builds a list that starts long from the top, a screenful for each frame. */
  readonly isPaced?: boolean;
  readonly children: (item: Item, at: Accessor<number>) => JSX.Element;
}

const rowsPerFrame = 16;

/** Renders list items like Solid's `For`, with an error boundary around each item. */
export const Rows = <Item,>(props: RowsProps<Item>) => {
  const all = () => props.each ?? [];
  const items = props.isPaced ? createPacedList(all, rowsPerFrame) : all;
  return (
    <For each={items()}>
      {(item, at) => <Boundary wrapper={Row}>{untrack(() => props.children(item, at))}</Boundary>}
    </For>
  );
};

const Block: ParentComponent = (props) => <div class="broken">{props.children}</div>;
const Row: ParentComponent = (props) => <li class="broken">{props.children}</li>;

interface NoticeProps extends Pick<BoundaryProps, "wrapper"> {
  readonly text: "notLoaded" | "notShown";
  readonly onRetry?: () => void;
}

const Notice = (props: NoticeProps) => {
  const texts = useTexts("broken");
  return (
    <Dynamic component={props.wrapper ?? Block}>
      <p class="notice" role="alert">
        {texts[props.text]}{" "}
        <Show when={props.onRetry}>
          <button type="button" class="link" onClick={() => props.onRetry?.()}>
            {texts.tryAgain}
          </button>
          {" · "}
        </Show>
        <button type="button" class="link" onClick={() => location.reload()}>
          {texts.reload}
        </button>
      </p>
    </Dynamic>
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

export interface LazyComponentProps<Views> extends Pick<BoundaryProps, "wrapper"> {
  readonly children: (views: Views) => JSX.Element;
}

/**
 * Creates a component that lazily loads a module and passes its exports to a render function. The
 * component renders nothing while loading, and renders synchronously once the module is cached. It
 * includes a {@link Boundary}, and shows a notice until the page recovers from a failed download.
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
  const [views, setViews] = createSignal<Views>();
  const load = (language: Language) =>
    importViews(language).then((loaded) => setViews((cached) => cached ?? loaded));
  const WithViews = (props: LazyComponentProps<Views>) => {
    const { language } = useDisplay().catalogue;
    const [hasFailed, setFailed] = createSignal(false);
    if (!views()) void tryDownload(load(language)).then((loaded) => setFailed(!loaded));
    return (
      <Boundary wrapper={props.wrapper}>
        <Show
          when={views()}
          keyed
          fallback={hasFailed() && <Notice wrapper={props.wrapper} text="notLoaded" />}
        >
          {(loaded) => props.children(loaded)}
        </Show>
      </Boundary>
    );
  };
  /**
   * Prefetches the module. Errors are ignored here, and reported only when the component is
   * rendered.
   */
  WithViews.preload = (language: Language): void => void load(language).catch(() => {});
  return WithViews;
}
