/**
 * The public types of the `<nara-embed>` custom element, for the scripts of an embedding website
 * (docs/how-to/embedding.md). The npm package exports them too.
 */

/**
 * The events of `<nara-embed>`.
 *
 * @category Embed
 */
export interface NaraEmbedEvents {
  /** Fired when the embed has loaded and shows its naras. */
  readonly ready: Event;
  /** Fired whenever the embed's status text changes. */
  readonly news: CustomEvent<EmbedNews>;
}

/**
 * The `detail` of the `news` event.
 *
 * @category Embed
 */
export interface EmbedNews {
  /**
   * For an embed of a single nara, the text of its speech bubble, or else its mood. For a village
   * embed, a sentence that states the number of visitors on the website.
   */
  readonly text: string;
}

type AllEvents = HTMLElementEventMap & NaraEmbedEvents;

/**
 * The `<nara-embed>` custom element.
 *
 * @category Embed
 */
export interface NaraEmbedElement extends HTMLElement {
  /** Makes the nara wave. The animation is local, so other visitors do not see it. */
  wave(): void;
  /** Adds a listener for one of the {@link NaraEmbedEvents} or a standard DOM event. */
  addEventListener<Type extends keyof AllEvents>(
    type: Type,
    listener: (this: NaraEmbedElement, event: AllEvents[Type]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  /** Adds a listener for any other event. */
  addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | AddEventListenerOptions,
  ): void;
}
