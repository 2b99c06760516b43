/** What a frame and the page of the website around it tell each other (docs/explanation/embedding.md). */

/** What the frame tells the host page. */
export interface FromFrame {
  /** The height that its content needs, CSS pixels; 0 if any height is enough. */
  readonly height: number;
  /** See `EmbedNews`; "" for none yet. */
  readonly news: string;
}

/** What the host page tells the frame. */
export interface ToFrame {
  readonly colorScheme: "light" | "dark";
  /** The nara shall wave. */
  readonly isWaving: boolean;
}

/** Follows the colour scheme of the host page. */
export const followHostPage = (wave: () => void): void =>
  addEventListener("message", ({ source, data }: MessageEvent<ToFrame | null>) => {
    if (source !== parent) return;
    document.documentElement.style.colorScheme = String(data?.colorScheme);
    if (data?.isWaving === true) wave();
  });

/** The host page shows the frame after the first message. */
export const tellHostPage = (news: string, height: number): void => {
  const message: FromFrame = { height, news };
  parent.postMessage(message, "*");
};
