/** The height that the frame of a village needs, for example with a large font. */
import { type Accessor, createEffect, createSignal, onCleanup } from "solid-js";

/**
 * In CSS pixels; 0 while no readers are shown. It only shrinks when the width or the font size changes.
 * Otherwise the website would move up and down with each new sentence.
 */
export const createLeastHeight = (
  main: Accessor<HTMLElement | undefined>,
  showsReaders: Accessor<boolean>,
): Accessor<number> => {
  const [height, setHeight] = createSignal(0);
  let measuredFor = "";
  const measure = (content: HTMLElement): void => {
    const layout = `${innerWidth} ${getComputedStyle(content).fontSize}`;
    const before = layout === measuredFor ? height() : 0;
    measuredFor = layout;
    // Otherwise it fills the frame, which could then never become lower.
    content.style.height = "auto";
    setHeight(Math.max(before, content.offsetHeight));
    content.style.height = "";
  };
  createEffect(() => {
    const content = main();
    if (content === undefined || !showsReaders()) return;
    const observer = new ResizeObserver(() => measure(content));
    for (const part of content.querySelectorAll(".readers, .stage")) observer.observe(part);
    onCleanup(() => observer.disconnect());
  });
  return height;
};
