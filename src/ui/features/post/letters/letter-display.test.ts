import { expect, test } from "vitest";
import { letters } from "../../../../locales/en/post.ts";
import { asShownName } from "../../../../shared/display-name.ts";
import { arrangeEntries, describeDelivery, findLinks } from "./letter-display.ts";

test.each([
  ["pending", "open", /^Sending/],
  ["pending", "unreachable", /^Waiting for a connection/],
  ["no-mailbox", "none", /you and Ana are both online/],
  ["sent", "open", /^Sent.*when Ana's back/],
  ["delivered", "unreachable", /^Delivered$/],
  ["full", "open", /Ana's mailbox is full/],
  ["rejected", "open", /Not delivered: Ana wasn't accepting your letters/],
  ["unconfirmed", "open", /not confirmed.*may still arrive/],
] as const)(
  "describes a letter that is %s while the mailbox is %s",
  (state, mailboxState, text) => {
    expect(
      describeDelivery(letters, state, {
        friendName: asShownName("Ana"),
        isFriendAwake: false,
        mailbox: mailboxState,
      }),
    ).toMatch(text);
  },
);

test.each([
  ["See https://example.org/a?b=1#c.", ["https://example.org/a?b=1#c"]],
  ["(http://a.example), or www.b.example!", ["http://a.example/", "https://www.b.example/"]],
  ["(https://example.org/Nara_(city))", ["https://example.org/Nara_(city)"]],
  ["见https://example.org/a。好", ["https://example.org/a"]],
  ["https://example.org/a\u200fb", ["https://example.org/a"]],
  ["javascript:alert(1) data:text/html,hi file:///etc ftp://example.org", []],
  ["https://bank.example@evil.example", []],
  ["https://... awww.nice www...", []],
])("the links in %j are %j", (text, hrefs) => {
  const runs = findLinks(text);
  expect(runs.flatMap(({ href }) => href ?? [])).toEqual(hrefs);
  expect(runs.map((run) => run.text).join("")).toBe(text);
});

test("an unread letter is last, however early it was written, and stays there once it is opened", () => {
  const [early, a, b, reply] = ["early", "a", "b", "reply"].map((id) => ({ id }));
  expect(arrangeEntries([early!, a!, b!], [early!], [])).toEqual([a, b, early]);
  const opened = [{ ids: ["early"], afterId: "b" }];
  expect(arrangeEntries([early!, a!, b!, reply!], [], opened)).toEqual([a, b, early, reply]);
});
