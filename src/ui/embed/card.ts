/**
 * The card with a nara's name, state, clout and actions, which opens beside an embed that is bare or
 * too small for them. An iframe cannot draw outside its box, so the card is a popover in the host
 * page. Popovers are in the top layer, where they are never clipped and shift no layout.
 */

import type { CardContent } from "./host-page.ts";

/** `#open` covers the iframe. Only its `::before` takes clicks, and it is a circle if bare. */
export const cardStyles = `
#open{all:unset;grid-area:1/1;position:relative;container-type:size;pointer-events:none;-webkit-tap-highlight-color:#0000}
#open::before{content:"";position:absolute;inset:0;margin:auto;border-radius:var(--nara-radius,16px);pointer-events:auto;cursor:pointer}
:host([look=bare]) #open::before{width:100cqmin;height:100cqmin;border-radius:50%}
#open:focus-visible::before{outline:2px solid var(--accent);outline-offset:-2px}
#card{all:initial;position:fixed;box-sizing:border-box;width:max-content;overflow:auto;overflow-wrap:anywhere;padding:.75em;
border:1px solid var(--edge);border-radius:var(--nara-radius,16px);box-shadow:0 2px 12px #0004;
color-scheme:inherit;background-color:var(--card);color:var(--ink);font:medium/1.3 system-ui;font-family:inherit}
#open[hidden],#card:not(:popover-open),#card :empty{display:none}
b{margin-right:.4em}
span,p{margin:.2em 0 0;font-size:.8em;color:var(--ink-soft)}
p{font-style:italic}
#card button,a{display:inline-block;margin:.6em .4em 0 0;padding:.6em 1em;border:1px solid var(--edge);border-radius:var(--nara-radius,2em);
font:inherit;font-size:.9em;font-weight:600;color:inherit;text-decoration:none;cursor:pointer}
#card button{background-color:var(--accent);color:var(--accent-ink)}
`;

export interface Card {
  /** The button that opens the card, and the card. They belong after the iframe. */
  readonly elements: readonly HTMLElement[];
  /** Without content, the iframe shows everything itself, and the card cannot be opened. */
  show(content: CardContent | undefined, profileUrl: string): void;
}

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

const gapPx = 8;
const maxWidthPx = 320;

/**
 * Returns the card's corner. It is left of, right of, above or below the anchor, on the first side
 * that has room, and always in the viewport.
 */
export function placeCard(anchor: Box, { width, height }: Omit<Box, "x" | "y">, viewport: Box) {
  const inViewport = (x: number, y: number) => ({
    x: Math.max(viewport.x + gapPx, Math.min(x, viewport.x + viewport.width - width - gapPx)),
    y: Math.max(viewport.y + gapPx, Math.min(y, viewport.y + viewport.height - height - gapPx)),
  });
  const [right, bottom] = [anchor.x + anchor.width, anchor.y + anchor.height];
  const middle = anchor.x + (anchor.width - width) / 2;
  const below = inViewport(middle, bottom + gapPx);
  return (
    [
      inViewport(anchor.x - width - gapPx, bottom - height),
      inViewport(right + gapPx, bottom - height),
      inViewport(middle, anchor.y - height - gapPx),
    ].find(({ x, y }) => x + width <= anchor.x || x >= right || y + height <= anchor.y) ?? below
  );
}

/** Creates an element without parsing HTML, which a policy for Trusted Types would forbid. */
const create = <Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties?: Partial<HTMLElementTagNameMap[Tag]>,
) => Object.assign(document.createElement(tag), properties);

export function createCard(host: HTMLElement, act: (action: "touch" | "hello") => void): Card {
  const card = create("div", { id: "card", popover: "auto", role: "group", tabIndex: -1 });
  const opener = create("button", {
    id: "open",
    popoverTargetElement: card,
    popoverTargetAction: "show",
  });
  const elements: HTMLElement[] = [opener, card];
  const parts = {
    name: create("b", { translate: false }),
    state: create("span"),
    clout: create("span"),
    words: create("p"),
    hello: create("button"),
    visit: create("a", { target: "_blank", rel: "noopener" }),
  };
  const { name, state, clout, words, hello, visit } = parts;
  const [facts, actions] = [create("div"), create("div")];
  facts.append(clout);
  actions.append(hello, visit);
  card.append(name, state, facts, words, actions);
  const isOpen = (): boolean => card.matches(":popover-open");
  const close = (): void => void (isOpen() && card.hidePopover());

  const place = (): void => {
    if (!isOpen() || visualViewport === null) return;
    const { offsetLeft, offsetTop, height } = visualViewport;
    // Stretch the card to measure the viewport, which `visualViewport` reports with a scrollbar's gutter.
    Object.assign(card.style, { inset: "0", width: "auto", maxWidth: "none" });
    const width = Math.min(visualViewport.width, card.offsetWidth);
    Object.assign(card.style, { inset: "0 auto auto 0", width: "" });
    const box = opener.getBoundingClientRect();
    if (box.bottom < offsetTop || box.top > offsetTop + height) return void close();
    // A bare creature is a square in the middle of its element.
    const spare = host.matches("[look=bare]") ? box.width - box.height : 0;
    const [spareX, spareY] = [Math.max(spare, 0), Math.max(-spare, 0)];
    const anchor = new DOMRect(
      box.x + spareX / 2,
      box.y + spareY / 2,
      box.width - spareX,
      box.height - spareY,
    );
    card.style.maxWidth = `${Math.min(maxWidthPx, width - 2 * gapPx)}px`;
    card.style.maxHeight = `${height - 2 * gapPx}px`;
    const viewport = { x: offsetLeft, y: offsetTop, width, height };
    const { x, y } = placeCard(anchor, card.getBoundingClientRect(), viewport);
    card.style.inset = `${y}px auto auto ${x}px`;
  };
  const open = (): void => {
    card.togglePopover(true);
    place();
  };

  /** Escape returns the focus to the opener while the card closes, which must not reopen it. */
  let isClosing = false;
  card.addEventListener("beforetoggle", ({ newState }) => {
    isClosing = newState === "closed";
    if (card.matches(":focus-within")) opener.focus({ preventScroll: true });
    for (const type of ["scroll", "resize"])
      (isClosing ? removeEventListener : addEventListener)(type, place, true);
  });
  card.addEventListener("toggle", () => {
    isClosing = false;
  });
  opener.addEventListener("focus", () => {
    if (!isClosing && opener.matches(":focus-visible")) open();
  });
  opener.addEventListener("click", () => {
    // Safari focuses no button on a click, and only `focusout` reveals a tap in another iframe.
    opener.focus({ preventScroll: true });
    open();
    act("touch");
  });
  for (const element of elements)
    element.addEventListener("focusout", ({ relatedTarget: next }) => {
      if (!isClosing && next !== opener && !card.contains(next as Node | null)) close();
    });
  hello.addEventListener("click", () => {
    // Only now, so that the nara's words do not interrupt a screen reader earlier.
    words.role = "status";
    act("hello");
  });

  return {
    elements,
    show(content, profileUrl) {
      opener.hidden = content === undefined;
      if (content === undefined) return close();
      opener.ariaLabel = card.ariaLabel = content.name;
      opener.lang = card.lang = content.language;
      visit.href = profileUrl;
      for (const [part, element] of Object.entries(parts)) {
        const text = content[part as keyof typeof parts];
        if (element.textContent !== text) element.textContent = text;
      }
      for (const [token, colour] of content.colours)
        for (const { style } of elements) style.setProperty(`--${token}`, colour);
      place();
    },
  };
}
