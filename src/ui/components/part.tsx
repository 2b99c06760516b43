/** A part of the page that can fail alone. It then says so (docs/explanation/loading.md). */
import {
  type Accessor,
  createSignal,
  ErrorBoundary,
  For,
  type JSX,
  onCleanup,
  type ParentComponent,
  Show,
  untrack,
} from "solid-js";
import { Dynamic } from "solid-js/web";
import { retryDownload } from "../../shared/retry-download.ts";
import { usePage, useTexts } from "../base/page-context.ts";

/** The code of a component is missing. The part around it calls `load` until that succeeds. */
export class NotLoaded extends Error {
  readonly load: () => Promise<unknown>;

  constructor(load: () => Promise<unknown>) {
    super("The code of a component was not loaded.");
    this.load = load;
  }
}

interface PartProps {
  /** It stands around the notice, where the place needs that: a sheet, an item of a list. */
  readonly frame?: ParentComponent | undefined;
  readonly children: JSX.Element;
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

interface InTurnProps {
  /** It belongs to what a person sees first. */
  readonly isFirst?: boolean;
  readonly fallback?: JSX.Element;
  readonly children: JSX.Element;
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
