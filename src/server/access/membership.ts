/** Founds closed villages, and moves keys into and out of them (store/closed-villages.ts). */

import { randomInt } from "node:crypto";
import { maxMembers, type VillageOutcome } from "../../app/base/village-api.ts";
import { closedNumbers, kindOfNumber } from "../../nara/base/village-kinds.ts";
import { parseVillageCode } from "../../shared/village-code.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { limits } from "../base/limits.ts";
import type { DailyQuota } from "../store/capacity.ts";
import { type ClosedVillages, isSameSecret, newSecret } from "../store/closed-villages.ts";
import { house } from "../store/name-row.ts";
import type { NameRows } from "../store/name-rows.ts";
import { createKeyQueues, type Store, StoreError } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import type { Door } from "./door.ts";

export interface MembershipDeps {
  readonly store: Store;
  readonly rows: NameRows;
  readonly closedVillages: ClosedVillages;
  readonly door: Door;
}

/** A nara, and the village in which it lives, if any. */
export interface Mover {
  readonly name: string;
  readonly key: string;
  readonly village: number | undefined;
  readonly quota: DailyQuota;
}

export type Membership = ReturnType<typeof createMembership>;

/** About the size of either entry, for the quotas. */
const growth = { entries: 1, bytes: 256 };

/** Every function rejects with a `StoreError` if it cannot read or write. */
export function createMembership({ store, rows, closedVillages, door }: MembershipDeps) {
  const foundings = store.table(tables.foundings);
  /** Joins take turns, so that one server admits no more members than there is room for. */
  const { enqueue } = createKeyQueues();

  /** Returns the village that a code opens, and whether the code makes a keeper. */
  const open = async (code: string) => {
    const { village: number = 0, token = "" } = parseVillageCode(code) ?? {};
    const exists = number > 0 && door.isPrivate === (number === firstVillage);
    const village = exists ? await closedVillages.read(number) : undefined;
    if (village === undefined) return undefined;
    const isKeeper = isSameSecret(token, village.keeperToken);
    return isKeeper || isSameSecret(token, village.token)
      ? { number, village, isKeeper }
      : undefined;
  };

  const close = async (village: number): Promise<void> => {
    await closedVillages.delete(village);
    door.announce({ village, left: "all" });
  };

  const expel = async (village: number, key: string): Promise<void> => {
    await closedVillages.update(village, ({ pinned }) =>
      pinned?.from.key === key ? { pinned: null } : {},
    );
    await closedVillages.deleteMember(village, key);
    door.announce({ village, left: key });
  };

  /** Returns the step that ends the mover's membership, or undefined if others would lose their last keeper. */
  const prepareLeaving = async ({ village, key }: Mover) => {
    if (village === undefined || kindOfNumber(village) !== "closed") return async () => {};
    const all = await closedVillages.listMembers(village);
    const others = all.filter((member) => member.key !== key);
    if (others.length === all.length) return async () => {};
    if (others.length === 0) return () => close(village);
    return others.some(({ isKeeper }) => isKeeper) ? () => expel(village, key) : undefined;
  };

  const moveRow = async ({ name }: Mover, village: number): Promise<void> => {
    const row = await rows.update(name, (current, nowMs) => house(current, village, nowMs));
    if (typeof row === "string") throw new StoreError("a nara's village cannot be stored");
  };

  const addMember = async (mover: Mover, village: number, isKeeper: boolean): Promise<boolean> => {
    const result = await mover.quota.write("members", growth, () =>
      closedVillages.addMember(village, { ...mover, isKeeper }),
    );
    if (result === "failed") throw new StoreError("a member cannot be stored");
    return result !== "full";
  };

  const enter = async (mover: Mover, code: string): Promise<VillageOutcome> => {
    const { number, isKeeper = false } = (await open(code)) ?? {};
    if (number === undefined) return "dead-link";
    const isNew = (await closedVillages.readMember(number, mover.key)) === undefined;
    if (isNew) {
      const isFull = !door.isPrivate && (await closedVillages.countMembers(number)) >= maxMembers;
      if ((isFull && !isKeeper) || !(await addMember(mover, number, false))) return "village-full";
      if ((await open(code)) === undefined) {
        await closedVillages.deleteMember(number, mover.key);
        return "dead-link";
      }
    }
    if (isKeeper) {
      await closedVillages.update(number, () => ({ keeperToken: undefined }));
      await closedVillages.updateMember(number, mover.key, { isKeeper });
    }
    if (isNew || isKeeper) door.announce({ village: number });
    return "done";
  };

  /** Runs a move, and ends the old membership only after the new home is stored. */
  const move = async (mover: Mover, to: number, arrive: () => Promise<VillageOutcome>) => {
    const leave = to === mover.village ? async () => {} : await prepareLeaving(mover);
    if (leave === undefined) return "last-keeper";
    const outcome = await arrive();
    if (outcome !== "done") return outcome;
    // A private server has one village, and must not store a name that it has yet to grant.
    if (!door.isPrivate) await moveRow(mover, to);
    await leave();
    return outcome;
  };

  return {
    open,
    close,

    join(mover: Mover, code: string): Promise<VillageOutcome> {
      const to = parseVillageCode(code)?.village ?? 0;
      return move(mover, to, () => enqueue(`${to}`, () => enter(mover, code)));
    },

    moveToOpen: (mover: Mover, to: number): Promise<VillageOutcome> =>
      move(mover, to, async () => "done"),

    found(mover: Mover, name: string): Promise<VillageOutcome> {
      const number = randomInt(closedNumbers.min, closedNumbers.max);
      return move(mover, number, async () => {
        if ((await foundings.list(`${mover.key} `)).length >= limits.village.foundings)
          return "founding-limit";
        const create = () => closedVillages.create(number, name);
        const result = await mover.quota.write("closedVillages", growth, create);
        if (result !== "stored" && result !== "full")
          throw new StoreError("a village cannot be stored");
        if (result === "full" || !(await addMember(mover, number, true))) return "founding-limit";
        await foundings.put(`${mover.key} ${number}`, new Uint8Array());
        return "done";
      });
    },

    /** Removes a member, after the link with which it could return. */
    async remove(village: number, key: string): Promise<void> {
      await closedVillages.update(village, () => ({ token: newSecret() }));
      await expel(village, key);
    },

    /** Renews the entries of a member who visits, and follows a change of its name. */
    async renew(village: number, { key, name }: Pick<Mover, "key" | "name">): Promise<void> {
      await closedVillages.updateMember(village, key, { name });
      await closedVillages.update(village, () => ({}));
    },
  };
}
