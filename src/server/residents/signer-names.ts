/**
 * Reserves the names of those who have signed a village's events, because under another key these
 * events would count as forgeries. A name is reserved before its events are persisted, and released
 * after they are deleted. Events that are only in memory vanish unnoticed, so they merely renew the
 * short term `used`, which is never released.
 */
import pLimit from "p-limit";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import type { Nara } from "../../nara/nara.ts";
import { dayMs } from "../../relay/base/limits.ts";
import type { NameOwner } from "../../relay/base/name-registry.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import {
  changeAs,
  end,
  extend,
  lasts,
  type NameRow,
  ownerIn,
  type Reason,
  signerMarginMs,
  termsMs,
} from "../store/name-row.ts";
import type { NameRows } from "../store/name-rows.ts";
import { StoreError } from "../store/store.ts";

export interface SignerNamesDeps {
  readonly rows: NameRows;
  readonly clock: Pick<Clock, "nowNs">;
  readonly village: number;
  readonly residents: readonly NameOwner[];
}

const concurrency = 32;

/** For a village without persistence. Call the result periodically, with its residents. */
export function holdNamesOfAuthors(deps: SignerNamesDeps) {
  const { hold, keepOnly } = openSignerNames(deps, "used");
  return async (residents: readonly Pick<Nara, "runtime">[]): Promise<void> => {
    const events = residents.flatMap(({ runtime }) => runtime.ledger.ofKind("service"));
    const keys = new Map(events.map(({ payload }) => [payload.author, payload.public_key]));
    const authors = Array.from(keys, ([name, publicKey]) => ({ name, publicKey }));
    if (await hold(authors)) await keepOnly(authors);
  };
}

export function openSignerNames(
  { rows, clock, village, residents }: SignerNamesDeps,
  reason: Reason = village === firstVillage ? "signedInFirst" : "signedAtHome",
) {
  const marginMs = reason === "used" ? dayMs : signerMarginMs;
  /** The rows that this village reserves, by name. */
  const held = new Map<string, Pick<NameRow, "key" | "untilMs">>();
  /** The names whose events may be in the store. Undefined until the state has been read. */
  let stored: Set<string> | undefined;

  const isHome = (row: NameRow): boolean => village === firstVillage || row.village === village;
  const isHeld = (row: Pick<NameRow, "key" | "untilMs"> | undefined, key: string): boolean =>
    row?.key === key &&
    (row.untilMs[reason] ?? 0) >= msOf(clock.nowNs()) + termsMs[reason] - marginMs;

  /** An event alone reserves nothing, or made-up names would cost no quota. */
  async function hold(signers: readonly NameOwner[], known: readonly NameOwner[]) {
    const knownKeys = new Map(known.map(({ name, publicKey }) => [name, publicKey]));
    for (const { name } of signers) stored?.add(name);
    const due = signers.filter(({ name, publicKey }) => !isHeld(held.get(name), publicKey));
    const results = await pLimit(concurrency).map(due, async ({ name, publicKey }) => {
      const row = await rows.update(name, (current, nowMs) =>
        isHome(current) &&
        !isHeld(current, publicKey) &&
        (ownerIn(current) ?? knownKeys.get(name)) === publicKey
          ? changeAs(current, publicKey, (own) => extend(own, reason, nowMs))
          : current,
      );
      if (typeof row !== "string" && isHome(row) && lasts(row, reason))
        held.set(name, { key: row.key, untilMs: row.untilMs });
      return row;
    });
    return !results.includes("failed");
  }

  /** Returns a row without this village's reservation, if none of its events can be in the store. */
  const review = (name: string, row: NameRow): NameRow =>
    reason !== "used" && stored?.has(name) === false && isHome(row) && lasts(row, reason)
      ? end(row, reason)
      : row;

  return {
    /**
     * Takes over the reservations of an earlier run. If there are none, they have been lost, and all
     * signers of the stored events count as owners.
     *
     * @param confirmed owners whose names a crash may have kept from being reserved
     * @throws {StoreError}
     */
    async restore(signers: readonly NameOwner[], confirmed: readonly NameOwner[]): Promise<void> {
      stored = new Set(signers.map(({ name }) => name));
      const isReserved = async ({ name }: NameOwner) => lasts(await rows.read(name), reason);
      const isLost = !(await pLimit(concurrency).map(signers, isReserved)).includes(true);
      if (!(await hold(signers, isLost ? signers : [...confirmed, ...residents])))
        throw new StoreError("the names of signers cannot be reserved");
    },
    /** Reserves the names that the signers own. Resolves with false if the store has failed. */
    hold: (signers: readonly NameOwner[]) => hold(signers, residents),
    /** Releases all other names. Call it when the store has only the events of these signers. */
    async keepOnly(signers: readonly NameOwner[]): Promise<void> {
      stored = new Set(signers.map(({ name }) => name));
      const released = [...held.keys()].filter((name) => !stored?.has(name));
      await pLimit(concurrency).map(released, async (name) => {
        if ((await rows.update(name, (row) => review(name, row))) !== "failed") held.delete(name);
      });
    },
    review,
  };
}
