import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { parseCode } from "../app/services/friends/invitation.ts";
import { findInvitationCode } from "./secret-reader.ts";
import { linkMangling, seeded } from "./testing/manglings.ts";

const secret = "0123456789abcdef0123456789abcdef";
const name = "salty-donut-996";
const key = `${"A".repeat(43)}=`;
const fields = [secret, 1, key, name, "Zoë ]?>", "id", "#AA0000", "#00BB00", 1, 2, 3];
const codes = {
  short: `${name}.${BigInt(`0x${secret}`).toString(36).padStart(25, "0")}`,
  full: Buffer.from(JSON.stringify(fields)).toString("base64url"),
};

const wrap = (link: string, lineBreak: string): string => link.replace(/.{30}/g, `$&${lineBreak}`);

const changes: Record<string, (link: string) => string> = {
  "no change": (link) => link,
  "wrapped lines": (link) => wrap(link, "\r\n  "),
  "encoded line breaks": (link) => wrap(link, "%0D%0A%20"),
  "invisible break points": (link) => wrap(link, "\u200b%C2%AD"),
  "quoted-printable": (link) => `${wrap(link, "=\r\n")}=20\r\nBye`,
  "quote marks": (link) => `> > ${wrap(link, "\n> > ")}`,
  punctuation: (link) => `(<${link}>).`,
  "a message around it": (link) => `Please accept #friends 100%! ${link} see you #soon`,
  Markdown: (link) => `_**${link.replace(/[-_.]/g, "\\$&")}**_`,
  "tracking parameters": (link) => `${link.replace("#", "?fbclid=a1#")}?utm_source=mail`,
  "an encoded hash": (link) => link.replace("#", "%23"),
  "a redirect service": (link) => `https://safe.example/?url=${encodeURIComponent(link)}&data=1`,
  "a static host": (link) => link.replace("/accept", "/app/#/accept"),
  "the loss of the address": (link) => link.slice(link.indexOf("#") + 1),
};

describe.each(Object.entries(codes))("a link with a %s code", (_, code) => {
  const link = `https://nara.example/accept#${code}`;
  const read = (text: string) => parseCode(findInvitationCode(text) ?? "");

  test.each(Object.entries(changes))("survives %s", (_, change) => {
    expect(read(change(link))).toEqual({ name, secret });
  });

  test("survives generated manglings", () => {
    fc.assert(
      fc.property(linkMangling, (mangle) => {
        expect(read(mangle(link)), mangle(link)).toEqual({ name, secret });
      }),
      seeded,
    );
  });

  test("is found without its address, in brackets", () => {
    expect(read(`(“${code}”).`)).toEqual({ name, secret });
  });

  test("is rejected if its end is missing", () => {
    expect(read(link.slice(0, -2))).toBeUndefined();
  });
});

test("a link with a short code may be in upper case", () => {
  const link = `https://nara.example/accept#${codes.short}`.toUpperCase();
  expect(parseCode(findInvitationCode(link) ?? "")).toEqual({ name, secret });
});
