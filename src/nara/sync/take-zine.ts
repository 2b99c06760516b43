/** Remembers what another nara says in a zine (docs/reference/protocol/events-and-ledger.md §7). */
import type { DropReason } from "../base/drops.ts";
import type { Intake } from "../trust/intake.ts";
import { saysChau, type Zine } from "./zine.ts";

export interface ZineReceiver {
  readonly take: Intake["take"];
  countDrop(reason: DropReason, count: number): void;
  /** @param atS when the zine was made, Unix seconds */
  signOfLife(name: string, atS: number): void;
}

/** @param zine its signature must be verified. The events in it are verified here */
export async function takeZine(zine: Zine, receiver: ZineReceiver): Promise<void> {
  for (const [reason, count] of zine.drops) receiver.countDrop(reason, count);
  await receiver.take(zine.events, { path: "zine", from: zine.from });
  if (!saysChau(zine)) receiver.signOfLife(zine.from, Number(zine.createdAtS));
}
