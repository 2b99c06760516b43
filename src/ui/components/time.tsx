import { type ParentProps, Show } from "solid-js";
import { usePage, useTexts } from "../base/page-context.ts";

interface TimeProps extends ParentProps {
  readonly atMs: number;
}

/**
 * A time with its date for programs, and as a tooltip. Other naras can send times that JavaScript dates
 * cannot hold.
 */
export const Time = (props: TimeProps) => {
  const { language } = usePage().catalogue;
  const common = useTexts("common");
  const isDate = (): boolean => !Number.isNaN(new Date(props.atMs).getTime());
  return (
    <Show when={isDate()} fallback={common.unknownTime}>
      <time
        datetime={new Date(props.atMs).toISOString()}
        // To format the first date takes a browser long, so it waits until somebody wants to see it.
        onPointerEnter={({ currentTarget }) => {
          currentTarget.title = new Date(props.atMs).toLocaleString(language);
        }}
      >
        {props.children}
      </time>
    </Show>
  );
};
