/** For texts that emphasise some of their words (docs/explanation/texts.md). */
export const strong = (words: string) => <strong>{words}</strong>;

export const italic = (words: string) => <i>{words}</i>;
