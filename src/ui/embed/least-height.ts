/** The height that a frame needs, for example with a large font. */

/**
 * Reports the height in CSS pixels whenever one of the parts changes its size. It only shrinks when the
 * width or the font size changes. Otherwise the website would move up and down with each new sentence.
 *
 * @param content the element that fills the frame
 */
export const observeLeastHeight = (
  content: HTMLElement,
  parts: Iterable<Element>,
  onHeight: (height: number) => void,
): ResizeObserver => {
  let height = 0;
  let measuredFor = "";
  const observer = new ResizeObserver(() => {
    const layout = `${innerWidth} ${getComputedStyle(content).fontSize}`;
    const before = layout === measuredFor ? height : 0;
    measuredFor = layout;
    // Measures without the height of the frame. Otherwise the result could never become smaller.
    content.style.height = "auto";
    height = Math.max(before, content.offsetHeight);
    content.style.height = "";
    onHeight(height);
  });
  for (const part of parts) observer.observe(part);
  return observer;
};
