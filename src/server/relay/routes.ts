/**
 * Decides where a call goes: to a nara of this relay, to one of another relay over the bus, or to another
 * server (docs/reference/server.md, The mesh). Only the headers of fields.ts pass, in both directions.
 *
 * No call leaves its village, or gossip would make all villages one. Only the first village can call other servers,
 * and be called by them.
 */

import { accept, refuse } from "../../nara/base/outcome.ts";
import { sourceHeader } from "../../nara/mesh/wire/source.ts";
import { fromFieldText, type RequestHead } from "../../tunnel/frames.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import type { ServerContext } from "../base/context.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Blocklist } from "../entry/blocklist.ts";
import type { Source } from "../entry/source.ts";
import type { MeshAddresses } from "./addresses.ts";
import { callOnBus } from "./bus-calls.ts";
import type { Call, CallResult } from "./calls.ts";
import type { Egress } from "./egress.ts";
import { forwardedFields } from "./fields.ts";
import type { NaraInVillage, PresentNaras } from "./present-naras.ts";

export interface Routes {
  /** A call that has arrived at the mesh address of this nara. Undefined if no relay has it now. */
  fromOutside(
    name: string,
    source: Source,
    ...call: Parameters<Call>
  ): Promise<CallResult | undefined>;
  /** The calls of a nara of this relay. */
  fromNara(caller: NaraInVillage, source: Source): Call;
  /** Calls that wait for the head of their answer, and how many of them are on the bus. */
  readonly open: { readonly calls: number; readonly onBus: number };
}

export interface RoutesParts extends Pick<ServerContext, "clock" | "metrics"> {
  readonly bus: Bus;
  readonly blocklist: Blocklist;
  readonly egress: Egress;
  readonly present: Pick<PresentNaras, "byName">;
  addressesIn(village: number): Pick<MeshAddresses, "nameAt" | "onBus">;
}

export function createRoutes(parts: RoutesParts): Routes {
  const { clock, metrics, bus, blocklist } = parts;
  const open = { calls: 0, onBus: 0 };

  /** Undefined if no relay has this nara. */
  const callRelayed = async (
    village: number,
    name: string | undefined,
    source: Source,
    ...[{ fields, ...rest }, body, left]: Parameters<Call>
  ): Promise<CallResult | undefined> => {
    // Naras limit their work for each source. The caller must not choose this header.
    const others = forwardedFields(fields).filter(([field]) => field !== sourceHeader);
    const head = { ...rest, fields: [...others, [sourceHeader, source.code] as const] };
    const here = parts.present.byName.get(name ?? "");
    if (here?.village === village) return here.call(head, body, left);
    const meshIp = parts.addressesIn(village).onBus(head.authority);
    open.onBus += 1;
    const result = await callOnBus(bus, { village, meshIp }, head, body);
    open.onBus -= 1;
    return result;
  };

  const counted = async <Result extends CallResult | undefined>(
    head: RequestHead,
    call: () => Promise<Result>,
  ): Promise<Result | CallResult> => {
    const [, caller = ""] = head.fields.find(([field]) => field === "x-nara-name") ?? [];
    if (blocklist.hasNara(fromFieldText(caller))) return refuse("forbidden");
    const beganMs = clock.monotonicMs();
    open.calls += 1;
    const result = await call();
    open.calls -= 1;
    if (!result?.ok) return result;
    metrics.observeMs(clock.monotonicMs() - beganMs);
    const { status, fields } = result.value.head;
    return accept({ ...result.value, head: { status, fields: forwardedFields(fields) } });
  };

  return {
    open,
    fromOutside: (name, source, head, body, left) =>
      counted(head, () => callRelayed(firstVillage, name, source, head, body, left)),
    fromNara:
      ({ name, village }, source) =>
      (head, body, left) =>
        counted(head, async () => {
          const target = parts.addressesIn(village).nameAt(head.authority.toLowerCase());
          const relayed = await callRelayed(village, target, source, head, body, left);
          if (relayed?.ok) metrics.add("neighbour_requests", 1);
          if (relayed !== undefined) return relayed;
          const isOutside = target === undefined && village === firstVillage;
          return isOutside ? parts.egress({ name, source }, head, body) : refuse("unreachable");
        }),
  };
}
