/** Closes a sheet that is dragged down by its head. */

/** Dragged this far, in px, it closes when the finger leaves the screen. */
const closesAfterPx = 90;

export const closeWhenSwipedDown = (sheet: HTMLDialogElement, head: HTMLElement): void => {
  let startY: number | undefined;
  const move = (distancePx: number): void => {
    sheet.style.translate = distancePx > 0 ? `0 ${distancePx}px` : "";
  };
  head.addEventListener("pointerdown", (event) => {
    const isControl = (event.target as Element).closest("button, a") !== null;
    if (event.pointerType !== "touch" || isControl) return;
    startY = event.clientY;
    head.setPointerCapture(event.pointerId);
  });
  head.addEventListener("pointermove", ({ clientY }) => {
    if (startY !== undefined) move(clientY - startY);
  });
  const end = ({ type, clientY }: PointerEvent): void => {
    if (startY === undefined) return;
    const isFar = type === "pointerup" && clientY - startY > closesAfterPx;
    startY = undefined;
    if (isFar) sheet.close();
    else move(0);
  };
  head.addEventListener("pointerup", end);
  head.addEventListener("pointercancel", end);
};
