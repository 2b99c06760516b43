/** The visit of one nara through a tunnel, from its proof to its end (docs/reference/tunnel.md). */

import type { Guide } from "../../nara/base/mesh-transport.ts";
import { accept, refuse } from "../../nara/base/outcome.ts";
import { waitAtMost } from "../../nara/base/wait-at-most.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { queryValue } from "../../nara/mesh/wire/target.ts";
import { readApiSequence } from "../../tunnel/api-channel.ts";
import { directoryPath, directoryText, relayAuthority } from "../../tunnel/directory.ts";
import { addressKeptMs, erasedReason, firstVillage } from "../../tunnel/handshake.ts";
import { keptChauPath } from "../../tunnel/kept-chau.ts";
import type { Api } from "../api/api.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import type { Blocklist } from "../entry/blocklist.ts";
import { type Connection, closeCode } from "../entry/connection.ts";
import type { Erasures } from "../erasure/erasures.ts";
import type { Homes } from "../plaza/homes.ts";
import { maxIntroductionBytes } from "../plaza/introductions.ts";
import type { KeptChaus } from "../plaza/kept-chaus.ts";
import { openApiSession, sendMailNotification } from "./api-transport.ts";
import { answerOf, type Call } from "./calls.ts";
import type { Directory } from "./directory.ts";
import { jsonAnswer } from "./egress.ts";
import type { NameOwners } from "./names.ts";
import type { NaraInVillage } from "./present-naras.ts";
import { nameOfAnotherKey, type PresentNaras } from "./present-naras.ts";
import type { Routes } from "./routes.ts";
import { openTunnel, proveKey } from "./tunnels.ts";

export interface TunnelVisitParts extends ServerContext {
  readonly api: Api;
  readonly blocklist: Blocklist;
  readonly erasures: Erasures;
  readonly names: NameOwners;
  readonly homes: Homes;
  /** Counts a nara as a daily active user. */
  markActive(name: string): void;
  readonly present: PresentNaras;
  readonly routes: Routes;
  guidesOf(village: number): Promise<readonly Guide[]>;
  directoryFor(asker: NaraInVillage): Directory;
}

/** The residents of a village that opens should hear the hey_there of its first nara, to welcome it. */
const maxWaitForResidentsMs = 3000;

const unstoredNameReason = {
  full: "too many new naras today, from your address or on this server",
  failed: "the server cannot store your name right now",
};

/** @param host the `host:port` that the nara has called */
export async function visit(
  parts: TunnelVisitParts,
  connection: Connection,
  host: string,
): Promise<void> {
  const nara = await proveKey(parts, connection, host);
  if (nara === undefined) return;
  const { name, publicKey } = nara;
  const closeIfErased = (): void => {
    if (parts.erasures.hasKey(publicKey)) connection.close(closeCode.policy, erasedReason);
    else if (parts.erasures.hasName(name)) connection.close(...nameOfAnotherKey(name));
  };
  connection.onClose(parts.erasures.onChange(closeIfErased));
  closeIfErased();
  if (!connection.isOpen()) return;
  if (parts.blocklist.hasNara(name, publicKey))
    return connection.close(closeCode.policy, parts.blocklist.reason);
  const claim = await parts.names.claim(nara, connection.source.quota);
  if (claim === "another's") return connection.close(...nameOfAnotherKey(name));
  if (claim !== "granted") return connection.close(closeCode.tryLater, unstoredNameReason[claim]);
  const seat = await parts.homes.seat(name, nara.wish, connection.source);
  if (!seat.ok) return connection.close(closeCode.tryLater, seat.refusal);
  const { village, plaza, whenReady, leave } = seat.value;
  if (!connection.isOpen()) return leave();
  connection.onClose(leave);
  parts.markActive(name);
  const guides = await parts.guidesOf(village);
  if (village !== firstVillage) await waitAtMost(parts.clock, maxWaitForResidentsMs, whenReady());
  if (connection.isOpen())
    await stay(parts, connection, { name, publicKey, village }, { guides, chaus: plaza.chaus });
}

async function stay(
  parts: TunnelVisitParts,
  connection: Connection,
  nara: NaraInVillage,
  { guides, chaus }: { readonly guides: readonly Guide[]; readonly chaus: KeptChaus },
): Promise<void> {
  const { log } = parts;
  const { name, village } = nara;
  const { source } = connection;
  const routeToOthers = parts.routes.fromNara(nara, source);
  const directory = parts.directoryFor(nara);
  const { sessionKey, serve } = openApiSession(parts.api, nara, source);
  let keptChau = "";

  /** The relay itself serves the API, keeps a chau, and lists naras (§5). */
  const route: Call = async (head, body, left) => {
    if (head.authority !== relayAuthority) return routeToOthers(head, body, left);
    const sequence = readApiSequence(head);
    if (sequence !== undefined) return serve(sequence, body);
    const [path, query = ""] = head.target.split("?");
    if (head.method === "POST" && path === keptChauPath) {
      if (body.length > maxIntroductionBytes) return refuse("too large");
      keptChau = fromUtf8(body);
      return accept(answerOf({ head: { status: 204, fields: [] }, body: new Uint8Array() }));
    }
    if (head.method !== "GET" || path !== directoryPath) return refuse("forbidden");
    const [wanted, owners] = [queryValue(query, "name"), queryValue(query, "owners")];
    if (wanted === "" && !source.mayRequest(limits.cost.lookUp)) return refuse("busy");
    const found = await (wanted !== ""
      ? directory.find(wanted)
      : owners !== ""
        ? directory.findOwners(owners.split(","))
        : directory.list());
    return accept(answerOf(jsonAnswer(utf8(directoryText(found)), "application/json")));
  };

  await parts.present.add({
    ...nara,
    source,
    dismiss(code, reason) {
      // The nara has not disappeared.
      keptChau = "";
      connection.close(code, reason);
    },
    welcome(address, leave) {
      const call = openTunnel(parts, connection, { address, village, guides, sessionKey }, route);
      if (call === undefined) return undefined;
      const newMail = parts.api.onMail(nara.publicKey, () => sendMailNotification(call));
      log({
        level: "info",
        service: "mesh",
        text: `${name} is at ${address}, in village ${village}`,
      });
      connection.onClose((reason) => {
        leave();
        newMail.cancel();
        // Its last request may still be queued, and may withdraw the chau.
        source.inTurn(() => void chaus.publishAfter(addressKeptMs, keptChau, nara));
        if (parts.erasures.has(name, nara.publicKey)) return;
        parts.names.renew(nara, source.quota);
        log({ level: "info", service: "mesh", text: `${name}'s tunnel ended. ${reason}` });
      });
      return call;
    },
  });
}
