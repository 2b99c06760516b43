/**
 * Parts of the page that fail alone, are built in a task of their own, or are loaded on demand
 * (docs/explanation/loading.md).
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
import { usePage, useTexts } from "../base/page-context.ts";

/** The code of a component is missing. The part around it calls `load` until that succeeds. */
class NotLoaded extends Error {
  readonly load: () => Promise<unknown>;

  constructor(load: () => Promise<unknown>) {
    super("The code of a component was not loaded.");
    this.load = load;
  }
}

interface PartProps extends ParentProps {
  /** It stands around the notice, where the place needs that: a sheet, an item of a list. */
  readonly frame?: ParentComponent | undefined;
}

export const Part = (props: PartProps) => (
  <ErrorBoundary
    fallback={(error: unknown, showAgain) => (
      <Dynamic component={props.frame ?? Block}>
        <Notice error={error} showAgain={showAgain} />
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

/** Like `For` in a list, but each row is a part. */
export const Rows = <Item,>(props: RowsProps<Item>) => (
  <For each={props.each}>
    {(item, at) => <Part frame={Row}>{untrack(() => props.children(item, at))}</Part>}
  </For>
);

const Block: ParentComponent = (props) => <div class="broken">{props.children}</div>;
const Row: ParentComponent = (props) => <li class="broken">{props.children}</li>;

const Notice = (props: { readonly error: unknown; readonly showAgain: () => void }) => {
  const texts = useTexts("broken");
  const { error, showAgain } = props;
  if (error instanceof NotLoaded) {
    const shown = new AbortController();
    onCleanup(() => shown.abort());
    void retryDownload(error.load, shown.signal).then(() => shown.signal.aborted || showAgain());
  } else reportError(error);
  return (
    <p class="notice" role="alert">
      {error instanceof NotLoaded ? texts.notLoaded : texts.notShown}{" "}
      <button type="button" class="link" onClick={() => showAgain()}>
        {texts.tryAgain}
      </button>
      {" · "}
      <button type="button" class="link" onClick={() => location.reload()}>
        {texts.reload}
      </button>
    </p>
  );
};

interface InTurnProps extends ParentProps {
  /** It belongs to what a person sees first. */
  readonly isFirst?: boolean;
  readonly fallback?: JSX.Element;
}

/** While the page starts, its children are built in a task of their own (start-queue.ts). They fail alone. */
export const InTurn = (props: InTurnProps) => {
  const [isBuilt, setBuilt] = createSignal(false);
  usePage().startQueue.add(props.isFirst ? "first" : "rest", () => setBuilt(true));
  return (
    <Show when={isBuilt()} fallback={props.fallback}>
      <Part>{props.children}</Part>
    </Show>
  );
};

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
