/** Generates what mail, messengers, editors and people do to a secret on its way back. */
import fc from "fast-check";

type Mangling = (text: string) => string;

const lineBreak = fc.constantFrom(
  ...["\n", "\r\n", "\r", " ", "\n    ", "\n\t", "\n\n", "\u00a0", "\u200b", "\u00ad"],
  ...["\n> ", "\r\n> > ", "\n>>", "\n| ", "=\r\n", "=20\r\n", "%0D%0A%20", "<br>\n&gt; "],
  ...["</div><div>", '</span></p>\n<p class="p1"><span style="color: #000">', "&#13;&#10;"],
  ...["\\par\r\n", "\\par ", "\\line\\f0\\fs24 ", "\\\n"],
  ...["=0D=0A", "=0D=\r\n=0A", "=0A=C2=A0", '</d=\r\niv><div dir=3D"ltr">'],
);

/** Breaks lines at any column, and either keeps the earlier breaks or reflows the text. */
const wrapping: fc.Arbitrary<Mangling> = fc
  .tuple(fc.integer({ min: 5, max: 90 }), lineBreak, fc.boolean())
  .map(([width, separator, reflows]) => (text: string) => {
    const lines = (reflows ? text.replaceAll("\n", " ") : text).split("\n");
    return lines.flatMap((line) => line.match(new RegExp(`.{1,${width}}`, "g"))).join(separator);
  });

const surroundings = fc.constantFrom(
  ...[
    ["", ""],
    ["", "."],
    ["", "!?"],
    ["", "…"],
    ["", "。"],
    ["\ufeff", "\r\n"],
    ["  ", " \n"],
  ],
  ...[
    ["(", ")."],
    ["<", ">"],
    ["[", "],"],
    ['"', '"'],
    ["“", "”"],
    ["«", "»;"],
    ["'", "'"],
  ],
  ...[
    ["`", "`"],
    ["_**", "**_"],
    ["```\n", "\n```"],
    ["> ", "\n>\n"],
  ],
  ['<html><body><div dir="ltr">', "</div></body></html>"],
  ["{\\rtf1\\ansi\\cocoartf2761\n{\\fonttbl\\f0\\fswiss Helvetica;}\n\\f0\\fs24 \\cf0 ", "}"],
  ["Grüße! Keep this #1 safe, 100%: ", " and see you soon"],
  ["On 5 Jan 2027, at 17:05, Zoë wrote:\n\n", "\n\nBest regards\n-- \nSent from my phone"],
);

/** Changes the layout of a text, and puts other text around it. */
export const mangling: fc.Arbitrary<Mangling> = fc
  .tuple(wrapping, surroundings, fc.constantFrom("-", "–", "\u2011", "\\-"))
  .map(
    ([wrap, [before, after], dash]) =>
      (text: string) =>
        `${before}${wrap(text).replaceAll("-", dash)}${after}`,
  );

const rewriting = fc.constantFrom<Mangling>(
  (link) => link,
  (link) => link.replace("#", "%23"),
  (link) => `${link.replace("#", "?fbclid=a1#")}?utm_source=mail`,
  (link) => `https://safe.example/?url=${encodeURIComponent(link)}&data=1`,
  (link) => `[${link}](${link})`,
);

/** Like `mangling`, after a service may have rewritten the link. */
export const linkMangling: fc.Arbitrary<Mangling> = fc.tuple(rewriting, mangling).map(
  ([rewrite, mangle]) =>
    (link: string) =>
      mangle(rewrite(link)),
);

export const caseChange = fc.constantFrom<Mangling>(
  (text) => text,
  (text) => text.toUpperCase(),
  (text) => text.toLowerCase(),
);

export const seeded = { seed: 1, numRuns: 500 };
