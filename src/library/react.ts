/**
 * Declares `<nara-embed>` in React's JSX. This entry point has only types, and needs `@types/react`.
 * Import it once in a project: `import type {} from "nara-tab/react"`.
 *
 * @module nara-tab/react
 */

import type { DetailedHTMLProps, HTMLAttributes } from "react";
import type { NaraEmbedElement, NaraEmbedEvents } from "../ui/embed/embed-types.ts";

/** The props of `<nara-embed>` in React 19. */
export interface NaraEmbedProps
  extends DetailedHTMLProps<HTMLAttributes<NaraEmbedElement>, NaraEmbedElement> {
  /** The name of the single nara to show. Without it, the element shows the website's readers. */
  readonly nara?: string | undefined;
  /** The name of the nara that the readers gather around. */
  readonly host?: string | undefined;
  /** The start of the public key of `nara` or `host`, as in the snippet. */
  readonly "nara-key"?: string | undefined;
  /** `bare` draws no landscape, on a transparent background. */
  readonly look?: "bare" | undefined;
  /** The village in which the readers meet. Default: the website's host name. */
  readonly village?: string | undefined;
  readonly onready?: ((event: NaraEmbedEvents["ready"]) => void) | undefined;
  readonly onnews?: ((event: NaraEmbedEvents["news"]) => void) | undefined;
}

declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      "nara-embed": NaraEmbedProps;
    }
  }
}
