/** A component that displays a timestamp. */
import { type ParentProps, Show } from "solid-js";
import { useDisplay, useTexts } from "../context/display-context.ts";

interface TimeProps extends ParentProps {
  readonly atMs: number;
}

/**
 * Renders a `<time>` element with the full date as its tooltip. Renders a placeholder if the
 * timestamp, which may come from another nara, is outside the range of `Date`.
 */
export const Time = (props: TimeProps) => {
  const { language } = useDisplay().catalogue;
  const common = useTexts("common");
  const isDate = (): boolean => !Number.isNaN(new Date(props.atMs).getTime());
  return (
    <Show when={isDate()} fallback={common.unknownTime}>
      <time
        datetime={new Date(props.atMs).toISOString()}
        // Format the tooltip lazily, because the first call to `toLocaleString` is slow.
        onPointerEnter={({ currentTarget }) => {
          currentTarget.title = new Date(props.atMs).toLocaleString(language);
        }}
      >
        {props.children}
      </time>
    </Show>
  );
};
