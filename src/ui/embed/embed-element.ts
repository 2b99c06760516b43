/** `<nara-embed>` for the scripts of a website (docs/how-to/embedding.md). The npm package has these types, too. */

export interface NaraEmbedEvents {
  /** The naras are visible now. */
  readonly ready: Event;
  readonly news: CustomEvent<EmbedNews>;
}

export interface EmbedNews {
  /** The last words or the mood of a single nara. In a village, how many readers are there. */
  readonly text: string;
}

type AllEvents = HTMLElementEventMap & NaraEmbedEvents;

export interface NaraEmbedElement extends HTMLElement {
  /** The nara waves. Only this reader sees it. */
  wave(): void;
  addEventListener<Type extends keyof AllEvents>(
    type: Type,
    listener: (this: NaraEmbedElement, event: AllEvents[Type]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | AddEventListenerOptions,
  ): void;
}
