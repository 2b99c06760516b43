/**
 * The public types of the `<nara-embed>` custom element, for the scripts of an embedding website
 * (docs/how-to/embedding.md). The npm package exports them too.
 */

export interface NaraEmbedEvents {
  /** Fired when the embed has loaded and shows its naras. */
  readonly ready: Event;
  /** Fired whenever the embed's status text changes. */
  readonly news: CustomEvent<EmbedNews>;
}

export interface EmbedNews {
  /**
   * For an embed of a single nara, the text of its speech bubble, or else its mood. For a village
   * embed, a sentence that states the number of visitors on the website.
   */
  readonly text: string;
}

type AllEvents = HTMLElementEventMap & NaraEmbedEvents;

export interface NaraEmbedElement extends HTMLElement {
  /** Makes the nara wave. The animation is local, so other visitors do not see it. */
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
