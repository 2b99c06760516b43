/** A component that displays a timestamp. */
import { type ParentProps, Show } from "solid-js";
import { dayMs, dayOf, isWholeDay } from "../../app/gate/days.ts";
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
        datetime={
          isWholeDay(props.atMs)
            ? new Date(dayOf(props.atMs) * dayMs).toISOString().slice(0, 10)
            : new Date(props.atMs).toISOString()
        }
        // Format the tooltip lazily, because the first call to `toLocaleString` is slow.
        onPointerEnter={({ currentTarget }) => {
          const date = new Date(props.atMs);
          currentTarget.title = isWholeDay(props.atMs)
            ? date.toLocaleDateString(language)
            : date.toLocaleString(language);
        }}
      >
        {props.children}
      </time>
    </Show>
  );
};
