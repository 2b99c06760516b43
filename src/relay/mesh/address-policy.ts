/**
 * Decides which naras have a public address (docs/explanation/relay.md, Public addresses). A holder
 * never yields to a visitor, because Go naras take minutes to forget an address. The newest yields
 * to a resident if none has an address, because the server needs a liaison.
 *
 * Go naras ping each new address before any other, so addresses must not change hands often. One
 * that has been given up has a cooldown, during which the others go only to naras that have stayed.
 */
import { compareUtf8 } from "../../nara/codec/utf8.ts";
import { limits } from "../base/limits.ts";

export interface AddressClaim {
  readonly name: string;
  readonly address: string;
  readonly isResident: boolean;
  /** When the nara connected or, for a holder, when it got the address. In Unix milliseconds. */
  readonly sinceMs: number;
}

interface AddressDemand {
  /** Includes those of the cluster's other servers, so there may briefly be too many. */
  readonly holders: readonly AddressClaim[];
  readonly waiting: readonly AddressClaim[];
  /** The number of addresses that their holders have given up recently. */
  readonly cooldownCount: number;
  readonly nowMs: number;
}

/** Returns the claims that hold an address from now on. */
export function chooseHolders(demand: AddressDemand): readonly AddressClaim[] {
  const { cooldownCount, nowMs } = demand;
  const { capacity, residents, stayMs } = limits.addresses;
  const holders = demand.holders.toSorted(earliestFirst);
  const waiting = demand.waiting.toSorted(earliestFirst);
  const liaisons = [...holders, ...waiting].filter(isResident).slice(0, residents);
  const preferred = [...new Set([...liaisons, ...holders])];
  const visitors = waiting.filter((claim) => !isResident(claim));
  const vacancies = Math.max(0, capacity - preferred.length - cooldownCount);
  const isScarce = visitors.length > vacancies || cooldownCount > 0;
  const eligible = visitors.filter(({ sinceMs }) => !isScarce || nowMs - sinceMs >= stayMs);
  return [...preferred, ...eligible.slice(0, vacancies)].slice(0, capacity);
}

const isResident = (claim: AddressClaim): boolean => claim.isResident;

const earliestFirst = (a: AddressClaim, b: AddressClaim): number =>
  a.sinceMs - b.sinceMs || compareUtf8(a.address, b.address);
