/** Serves the methods for closed villages and for moving (app/base/village-api.ts). */

import { LRUCache } from "lru-cache";
import type {
  ClosedVillage,
  KeeperAction,
  VillageOutcome,
  villageMethods,
} from "../../app/base/village-api.ts";
import { maxMembers, type VillageRefusal } from "../../app/base/village-api.ts";
import { toWholeDay } from "../../app/gate/days.ts";
import { appearanceIn } from "../../nara/base/appearance.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Crypto } from "../../nara/base/ports.ts";
import { err, ok } from "../../nara/base/result.ts";
import { cleanNickname, cleanText, cutText, postcardLimit } from "../../nara/codec/written-text.ts";
import { decodeSyncEvent } from "../../nara/events/sync-event.ts";
import type { Capabilities } from "../../shared/capabilities.ts";
import { encodeVillageCode, parseVillageCode } from "../../shared/village-code.ts";
import type { Membership, MembershipDeps } from "../access/membership.ts";
import { limits } from "../base/limits.ts";
import { type Member, newSecret } from "../store/closed-villages.ts";
import { emptyRow } from "../store/name-row.ts";
import { decodeEntry } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import { abuseReportSchema, verifyEvent } from "./abuse-reports.ts";
import type { ApiCaller, ApiHandlers } from "./handler.ts";
import type { UnseenMail } from "./mail.ts";

export interface VillageHandlersDeps extends MembershipDeps {
  readonly membership: Membership;
  readonly assignments: {
    findOpenVillage(near: string | undefined): Promise<number | VillageRefusal>;
  };
  readonly capabilities: Capabilities;
  readonly crypto: Pick<Crypto, "verify">;
  /** Undefined if push notifications are disabled. */
  readonly notify: ((mail: UnseenMail) => Promise<void>) | undefined;
}

/** More would not fit into a response. */
const maxListedMembers = 400;

export function createVillageHandlers(
  deps: VillageHandlersDeps,
): ApiHandlers<keyof typeof villageMethods> {
  const { closedVillages, door, membership, rows } = deps;
  const reports = deps.store.table(tables.villageReports);

  const describeMembers = async (village: number) => {
    const all = await closedVillages.listMembers(village);
    // Of a crowd, a keeper most needs the newest.
    const keepers = all.filter(({ isKeeper }) => isKeeper).slice(0, maxMembers);
    const others = all.filter(({ isKeeper }) => !isKeeper).slice(keepers.length - maxListedMembers);
    const listed = [...keepers, ...others].map(async ({ key, name, joinedAtMs, isKeeper }) => {
      const row = await rows.read(name);
      const { nickname = "", appearance } = row.key === key ? row : emptyRow;
      const day = { joinedAtMs: toWholeDay(joinedAtMs) };
      return {
        key,
        name,
        nickname,
        appearance: appearance && appearanceIn(appearance),
        isKeeper,
        ...day,
      };
    });
    return { members: await Promise.all(listed), memberCount: all.length };
  };
  /** After a change, every member that is awake asks at once. */
  const memberLists = new LRUCache<number, ReturnType<typeof describeMembers>>({
    max: limits.village.hosted,
    ttl: 5000,
    memoMethod: describeMembers,
  });
  door.onChange(({ village }) => memberLists.delete(village));

  const listReports = async (village: number): Promise<ClosedVillage["reports"]> => {
    const found = (await reports.list(`${village} `)).map(async (key) => {
      const report = decodeEntry(tables.villageReports, abuseReportSchema, await reports.get(key));
      if (report === undefined) return [];
      const text = cutText(report.text, { characters: 500, bytes: 1500 });
      return { ...report, text, id: key.split(" ")[1] ?? "", isProven: report.proof === "author" };
    });
    return (await Promise.all(found)).flat().sort((a, b) => b.atMs - a.atMs);
  };

  /** A tunnel may outlast its membership by a moment, so each request asks the door. */
  const readOwn = async ({ village, key }: ApiCaller) =>
    door.isClosed(village) && (await door.mayEnter(village, key))
      ? closedVillages.read(village)
      : undefined;

  const describeVillage = async (caller: ApiCaller): Promise<ClosedVillage | null> => {
    const [number, stored] = [caller.village, await readOwn(caller)];
    if (stored === undefined) return null;
    const list = await memberLists.memo(number);
    const isKeeper = list.members.some((member) => member.key === caller.key && member.isKeeper);
    return {
      ...list,
      number,
      name: stored.name,
      isPrivate: door.isPrivate,
      pinned: stored.pinned,
      code: isKeeper ? encodeVillageCode(number, stored.token) : null,
      reports: isKeeper ? await listReports(number) : [],
    };
  };

  const pin = async (caller: ApiCaller, members: readonly Member[], signedEvent: string) => {
    const decoded = decodeSyncEvent(signedEvent);
    const from = members.find(({ name }) => decoded.ok && name === decoded.value.emitter);
    if (!decoded.ok || from === undefined || decoded.value.kind !== "service") return "not-member";
    const { proof, text = "" } = (await verifyEvent(signedEvent, from, deps.crypto)) ?? {};
    const message = cutText(cleanText(text), postcardLimit);
    if (proof !== "author" || message === "") return "not-member";
    const { id, tsNs } = decoded.value;
    const pinned = { id, from: { name: from.name, key: from.key }, message, atMs: msOf(tsNs) };
    await closedVillages.update(caller.village, () => ({ pinned }));
    const { name, key, mayRequest } = caller;
    const notice = { from: { name, key }, notice: "pinned", mayRequest } as const;
    const others = members.filter((member) => member.key !== key);
    caller.waitUntil(Promise.all(others.map((to) => deps.notify?.({ ...notice, to }))));
    return "done";
  };

  const act = async (
    action: KeeperAction,
    caller: ApiCaller,
    members: readonly Member[],
  ): Promise<VillageOutcome> => {
    const { village } = caller;
    const done = (): VillageOutcome => "done";
    if ("key" in action && !members.some(({ key }) => key === action.key && key !== caller.key))
      return "not-member";
    switch (action.type) {
      case "rename":
        return closedVillages
          .update(village, () => ({ name: cleanNickname(action.name) }))
          .then(done);
      case "replace-link":
        return closedVillages.update(village, () => ({ token: newSecret() })).then(done);
      case "remove":
        return membership.remove(village, action.key).then(done);
      case "make-keeper":
        // The caller may keep the village only for lack of another keeper.
        for (const key of [caller.key, action.key])
          await closedVillages.updateMember(village, key, { isKeeper: true });
        return "done";
      case "pin":
        return pin(caller, members, action.signedEvent);
      case "unpin":
        return closedVillages.update(village, () => ({ pinned: null })).then(done);
      case "dismiss-report":
        return reports.delete(`${village} ${action.id}`).then(done);
      case "close":
        return door.isPrivate ? "not-keeper" : membership.close(village).then(done);
    }
  };

  /** Charges a request to the rate limit. */
  const limited =
    <Params, Value>(handle: (params: Params, caller: ApiCaller) => Promise<Value>) =>
    async (params: Params, caller: ApiCaller) =>
      caller.mayRequest(limits.cost.statement)
        ? ok(await handle(params, caller))
        : err("unavailable" as const);

  const moving = (outcome: VillageOutcome, caller: ApiCaller, to?: number): VillageOutcome => {
    if (outcome === "done" && to !== caller.village) caller.onMoved?.();
    return outcome;
  };

  return {
    "village.read": limited(async ({ former }, caller) => ({
      village: await describeVillage(caller),
      isFormerClosed: former !== undefined && (await closedVillages.read(former)) === undefined,
    })),

    async "village.found"({ name }, caller) {
      if (!deps.capabilities.has("founding")) return err("unsupported");
      if (cleanNickname(name) === "") return err("invalid");
      if (!caller.mayRequest(limits.cost.lookUp)) return err("unavailable");
      return ok(moving(await membership.found(caller, cleanNickname(name)), caller));
    },

    "village.inspect": limited(async ({ code }, caller) => {
      // A member may open an old link again.
      const own = parseVillageCode(code)?.village === caller.village && (await readOwn(caller));
      const opened = await membership.open(code);
      const { number = caller.village, village = own } = opened ?? {};
      if (!village) return null;
      const isHome = number === caller.village && !opened?.isKeeper;
      return { name: village.name, memberCount: await closedVillages.countMembers(number), isHome };
    }),

    "village.join": limited(async ({ code }, caller) =>
      moving(await membership.join(caller, code), caller, parseVillageCode(code)?.village),
    ),

    "village.move": limited(async ({ near }, caller) => {
      const to = await deps.assignments.findOpenVillage(near);
      return typeof to === "string"
        ? to
        : moving(await membership.moveToOpen(caller, to), caller, to);
    }),

    "village.manage": limited(async (action, caller) => {
      const stored = await readOwn(caller);
      const members = stored ? await closedVillages.listMembers(caller.village) : [];
      const isKeeper = members.some((member) => member.key === caller.key && member.isKeeper);
      const unpinsOwn = action.type === "unpin" && stored?.pinned?.from.key === caller.key;
      if (!isKeeper && !unpinsOwn) return "not-keeper";
      const outcome = await act(action, caller, members);
      memberLists.delete(caller.village);
      door.announce({ village: caller.village });
      return outcome;
    }),
  };
}
