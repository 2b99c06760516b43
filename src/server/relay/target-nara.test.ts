import { expect, test } from "vitest";
import { type Exchange, ignoringListener } from "../../tunnel/streams.ts";
import { createFakeExchange } from "../../tunnel/testing.ts";
import { maxLongRequests, shortRequestBytes } from "../../tunnel/whole-bodies.ts";
import { sourceOfAddress } from "../entry/sources.ts";
import { meshLimits } from "./limits.ts";
import type { NaraChannel } from "./nara-channel.ts";
import { createRequestBudgets } from "./request-budgets.ts";
import { reserveExchange, takeChannel } from "./target-nara.ts";
import { createUnreadRequests } from "./unread-requests.ts";

test("a body that goes on after the nara has ended the exchange takes no place of a long request", () => {
  const exchanges = createRequestBudgets(meshLimits, () => 0).exchangesOf("alice");
  const { exchange, cancelled } = createFakeExchange();
  let endLatest = (): void => {};
  const channel: NaraChannel = {
    open: (_head, _listener, options) => {
      endLatest = options?.onEnded ?? endLatest;
      return exchange;
    },
  };
  const open = (): Exchange | undefined => {
    const reserved = reserveExchange(channel, exchanges, sourceOfAddress("203.0.113.7"));
    const head = { method: "POST", authority: "a", target: "/", fields: [] };
    return reserved.ok ? reserved.value.open(head, ignoringListener) : undefined;
  };
  const longBody = new Uint8Array(shortRequestBytes + 1);
  for (let count = 0; count < maxLongRequests; count++) {
    const ended = open();
    endLatest();
    ended?.write(longBody);
  }
  open()?.write(longBody);
  expect(cancelled).toEqual([]);
});

test("long requests whose bodies wait at the relay count against the limit of a page", () => {
  const budgets = createRequestBudgets(meshLimits, () => 0);
  const { exchange, cancelled } = createFakeExchange();
  const unread = createUnreadRequests(() => {});
  const page = {
    name: "alice",
    channel: () => ({ open: () => exchange }),
    unreadRequests: () => unread,
  };
  const head = { method: "POST", authority: "a", target: "/", fields: [] };
  const requester = { via: "mesh address", source: sourceOfAddress("203.0.113.7") } as const;
  for (let count = 0; count <= maxLongRequests; count++) {
    const channel = takeChannel(page, head, requester, budgets);
    if (channel.ok)
      channel.value.open(head, ignoringListener)?.write(new Uint8Array(2 * shortRequestBytes));
  }
  expect(cancelled).toEqual(["busy"]);
});
