/** Texts that are shown together. Each file in `en/` has one topic, and `es/` has its translation. */
export interface Topic {
  readonly topic: string;
}
