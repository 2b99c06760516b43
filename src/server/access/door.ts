/**
 * Decides who may enter a closed village (promise 14).
 *
 * Invariants:
 * 1. `mayEnter` is the only test of membership. The tunnel, and with it the mesh and the API, is seated
 *    only after it (villages/assignments.ts). The plaza demands a pass, which names a key, and applies the same test.
 * 2. A pass comes with the tunnel's welcome, so the door adds no round trip.
 * 3. Every connection is tested again when a key has left, and periodically in case that news is lost.
 * 4. Whoever is refused cannot tell whether the village exists.
 */

import { createHmac } from "node:crypto";
import * as v from "valibot";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { keySchema } from "../../nara/base/schemas.ts";
import { kindOfNumber } from "../../nara/base/village-kinds.ts";
import type { Blocklist } from "../../relay/admission/blocklist.ts";
import { limitMessages } from "../../relay/admission/client-ips.ts";
import { type Connection, closeCode } from "../../relay/admission/connection.ts";
import { firstVillage, storeFailureReason } from "../../tunnel/handshake.ts";
import { limits } from "../base/limits.ts";
import type { Bus } from "../cluster/bus.ts";
import { type ClosedVillages, isSameSecret } from "../store/closed-villages.ts";
import { ignoreStoreError, onStoreError } from "../store/failures.ts";
import { decodeJson, encodeJson } from "../store/store.ts";

export interface DoorDeps {
  readonly closedVillages: ClosedVillages;
  readonly clock: Pick<Clock, "after">;
  readonly bus: Bus;
  readonly blocklist: Pick<Blocklist, "hasNara">;
  /** Whether the first village is closed, and the only one (`--private`). */
  readonly isPrivate: boolean;
}

export type Door = ReturnType<typeof createDoor>;

const changeSchema = v.object({
  village: v.number(),
  /** The key that is no member any more, or "all". */
  left: v.optional(v.string()),
});
export type VillageChange = v.InferOutput<typeof changeSchema>;

const subject = "closed villages";
const recheckMs = 30_000;
const refusalText = "this village admits only its members";
/** A client sends only its CONNECT until that is answered. */
const maxEarlyBytes = 4096;

export function createDoor({ closedVillages, clock, bus, blocklist, isPrivate }: DoorDeps) {
  const changes = createListeners<VillageChange>();
  const subscription = bus.subscribe(subject, (message) => {
    const change = decodeJson(changeSchema, message);
    if (change) changes.notify(change);
    return undefined;
  });

  const isClosed = (village: number): boolean => isPrivate || kindOfNumber(village) === "closed";

  /** Returns the key's pass, or undefined if it is no member. @throws {StoreError} */
  const passOf = async (village: number, key: string): Promise<string | undefined> => {
    if (isPrivate !== (village === firstVillage)) return undefined;
    const [stored, member] = await Promise.all([
      closedVillages.read(village),
      closedVillages.readMember(village, key),
    ]);
    if (stored === undefined || member === undefined || blocklist.hasNara(member.name, key))
      return undefined;
    return `${key} ${createHmac("sha256", stored.passKey).update(key).digest("hex")}`;
  };

  const mayEnter = async (village: number, key: string): Promise<boolean> =>
    !isClosed(village) || (await passOf(village, key)) !== undefined;

  /** Calls `onRefused` if the key may no longer enter, and else `onChange` after each change of the village. */
  const watch = (
    { village, key }: { readonly village: number; readonly key: string },
    { contain, onClose }: Connection,
    onRefused: () => void,
    onChange?: () => void,
  ): void => {
    const check = async (): Promise<void> => {
      if ((await mayEnter(village, key).catch(ignoreStoreError)) === false) onRefused();
    };
    const repeat = (): void => {
      cancel = clock.after(recheckMs, repeat);
      contain(check);
    };
    // The first check covers a removal between the admission and this call.
    let cancel = clock.after(0, repeat);
    const stopListening = changes.add((change) => {
      if (change.village !== village) return;
      if (change.left === key || change.left === "all") contain(check);
      else onChange?.();
    });
    onClose(() => {
      cancel();
      stopListening();
    });
  };

  return {
    isPrivate,
    isClosed,
    passOf,
    mayEnter,
    watch,
    onChange: changes.add,
    /** Tells every server, including this one, of a change that has been stored. */
    announce: (change: VillageChange): void => bus.publish(subject, encodeJson(change)),
    stop: subscription.cancel,

    /** Calls `admit` if the connection may use the village's plaza. */
    async guardPlaza(
      village: number,
      pass: string | null,
      connection: Connection,
      admit: () => void,
    ) {
      if (!isClosed(village)) return admit();
      // A page dials the first plaza while it waits for its welcome, and then replaces that connection.
      connection.setDeadline(limits.connection.deadlineMs, refusalText);
      if (pass === null) return;
      const early: Buffer[] = [];
      let earlyBytes = 0;
      connection.onMessage = (bytes) => {
        earlyBytes += bytes.length + 16;
        if (earlyBytes > maxEarlyBytes) connection.close(closeCode.policy, refusalText);
        else early.push(Buffer.from(bytes));
      };
      const refuse = () => connection.close(closeCode.policy, refusalText);
      const [key] = pass.split(" ");
      if (!v.is(keySchema, key)) return refuse();
      if (!connection.clientIp.mayRequest(limits.cost.statement))
        return connection.close(closeCode.tryLater, limitMessages.requests);
      const expected = await passOf(village, key).catch(onStoreError(() => null));
      if (expected === null) return connection.close(closeCode.tryLater, storeFailureReason);
      if (!isSameSecret(pass, expected)) return refuse();
      if (!connection.isOpen()) return;
      watch({ village, key }, connection, refuse);
      admit();
      for (const bytes of early.splice(0))
        if (connection.isOpen()) connection.onMessage(bytes, true);
    },
  };
}
