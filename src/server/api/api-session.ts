/** Carries the encrypted server API, and the server's notifications, over a nara's tunnel. */

import { createPublicKey, diffieHellman, generateKeyPairSync, type KeyObject } from "node:crypto";
import { ed25519 } from "@noble/curves/ed25519.js";
import pLimit, { type LimitFunction } from "p-limit";
import * as v from "valibot";
import { err, ok } from "../../nara/base/result.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import type { Connection } from "../../relay/admission/connection.ts";
import type { NaraInVillage } from "../../relay/mesh/connected-naras.ts";
import type { TunnelApi } from "../../relay/mesh/tunnel-session.ts";
import {
  type ApiCipher,
  createApiCipher,
  focusStatus,
  mailNotificationHead,
  maxApiBodyBytes,
  removalsNotificationHead,
} from "../../tunnel/relay-requests.ts";
import type { ExchangeResult, SendRequest } from "../../tunnel/tunnel.ts";
import { limits } from "../base/limits.ts";
import type { DailyQuota } from "../store/capacity.ts";
import { encodeJson } from "../store/store.ts";
import type { Api } from "./api.ts";
import type { ApiCaller } from "./handler.ts";

/** What the API sessions of one client IP share. */
export interface ApiAllowance {
  readonly quota: DailyQuota;
  /** A semaphore, so that one client IP cannot fill the queues of the store. */
  readonly handlers: LimitFunction;
}

export const createApiAllowance = (quota: DailyQuota): ApiAllowance => ({
  quota,
  handlers: pLimit(limits.api.concurrency),
});

const requestSchema = v.object({ method: v.string(), params: v.unknown() });
/**
 * An API request is charged at this multiple of its size, because it is in memory as plaintext
 * bytes, a string, parsed values and the bytes to store.
 */
const copiesOfBody = 4;
const backgroundTaskBytes = 16 * 1024;
/**
 * The size of the anti-replay window. Small requests overtake large ones in the tunnel, so sequence
 * numbers can arrive out of order.
 */
const replayWindow = 256;

/**
 * Creates the server API session of one tunnel, which decrypts requests, rejects replays and
 * encrypts responses. A request is charged to the memory quota of its client IP until its handler
 * ends. Background work that outlives the response is charged too.
 */
export function openApiSession(
  api: Pick<Api, "handle" | "onMail" | "onRemovals">,
  nara: NaraInVillage & Pick<ApiCaller, "onMoved">,
  { clientIp, contain }: Pick<Connection, "clientIp" | "contain">,
  { quota, handlers }: ApiAllowance,
): TunnelApi {
  const { publicKey, privateKey } = generateKeyPairSync("x25519");
  /** The highest sequence number seen for each value of `sequence % replayWindow`. */
  const seen: number[] = [];
  let cipher: ApiCipher | undefined;

  const caller: ApiCaller = {
    name: nara.name,
    key: nara.publicKey,
    village: nara.village,
    onMoved: nara.onMoved,
    quota,
    mayRequest: clientIp.mayRequest,
    waitUntil(work) {
      const hold = clientIp.hold();
      hold(backgroundTaskBytes);
      clientIp.chargeUntil(contain(() => work.finally(() => hold(0))));
    },
  };
  const mayTransfer = ({ length }: Uint8Array): boolean =>
    clientIp.mayRequest(length / limits.api.perRequestBytes);

  const handle = async (sequence: number, body: Uint8Array): Promise<ExchangeResult> => {
    cipher ??= deriveServerCipher(privateKey, nara.publicKey);
    const request = parseJsonAs(requestSchema, cipher.decryptRequest(sequence, body));
    const isReplayed = sequence <= (seen[sequence % replayWindow] ?? 0);
    if (request === undefined || isReplayed) return err("forbidden");
    seen[sequence % replayWindow] = sequence;
    const result = await api.handle(caller, request.method, request.params);
    const message = result.ok ? result : { ok: false, error: result.error };
    const response = cipher.encryptResponse(body, message);
    if (response.length > limits.api.perRequestBytes && !mayTransfer(response)) return err("busy");
    return ok({ head: { status: 200, fields: [] }, body: response });
  };

  return {
    sessionKey: publicKey.export({ format: "der", type: "spki" }).subarray(-32),
    attach(send) {
      const mail = api.onMail(nara.publicKey, () => sendMailNotification(send));
      const stopRemovals = api.onRemovals((changed) =>
        contain(() => send(removalsNotificationHead, encodeJson(changed))),
      );
      return () => {
        mail.cancel();
        stopRemovals();
      };
    },
    async serve(sequence, body) {
      if (body.length > maxApiBodyBytes) return err("too large");
      const hold = clientIp.hold();
      try {
        hold(copiesOfBody * body.length);
        if (!clientIp.hasSpareMemory() || !mayTransfer(body)) return err("busy");
        return await handlers(() => clientIp.run(() => handle(sequence, body)));
      } finally {
        hold(0);
      }
    },
  };
}

/**
 * Sends a new-mail notification. Resolves with whether the user has the page in focus, or with
 * undefined if the nara did not respond.
 */
async function sendMailNotification(send: SendRequest): Promise<boolean | undefined> {
  const response = await send(mailNotificationHead, new Uint8Array());
  return response.ok ? response.value.head.status === focusStatus.focused : undefined;
}

/**
 * Derives the session cipher by X25519. `naraKey` is safe to convert, because the handshake has
 * verified its signature and rejected small-order keys.
 */
function deriveServerCipher(privateKey: KeyObject, naraKey: string): ApiCipher {
  const point = ed25519.utils.toMontgomery(Buffer.from(naraKey, "base64"));
  const key = { kty: "OKP", crv: "X25519", x: Buffer.from(point).toString("base64url") };
  const publicKey = createPublicKey({ key, format: "jwk" });
  return createApiCipher(diffieHellman({ privateKey, publicKey }));
}
