/**
 * The server side of the API on a tunnel (tunnel/api-channel.ts). A request counts as memory of its
 * client IP until its handler has ended, and so does work that continues after the response.
 */
import { createPublicKey, diffieHellman, generateKeyPairSync, type KeyObject } from "node:crypto";
import { ed25519 } from "@noble/curves/ed25519.js";
import * as v from "valibot";
import { accept, refuse } from "../../nara/base/outcome.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import {
  type ApiCipher,
  createApiCipher,
  focusStatus,
  mailNotificationHead,
  maxApiBodyBytes,
} from "../../tunnel/api-channel.ts";
import type { Api } from "../api/api.ts";
import type { ApiCaller } from "../api/handler.ts";
import { limits } from "../base/limits.ts";
import type { Source } from "../entry/source.ts";
import { answerOf, type Call, type CallResult } from "./calls.ts";
import type { NaraInVillage } from "./present-naras.ts";

export interface ApiSession {
  /** The ephemeral X25519 public key, for the welcome. */
  readonly sessionKey: Uint8Array;
  serve(sequence: number, body: Uint8Array): Promise<CallResult>;
}

const requestSchema = v.object({ method: v.string(), params: v.unknown() });
/** A body is also in memory as plaintext, as a string, as parsed values and as the bytes to store. */
const copiesOfBody = 4;
const backgroundTaskBytes = 16 * 1024;
/** Small requests overtake large ones, so sequence numbers arrive out of order. */
const replayWindow = 256;

export function openApiSession(api: Api, nara: NaraInVillage, source: Source): ApiSession {
  const { publicKey, privateKey } = generateKeyPairSync("x25519");
  /** The highest sequence number that was seen in each residue class. */
  const seen: number[] = [];
  let cipher: ApiCipher | undefined;

  const caller: ApiCaller = {
    name: nara.name,
    key: nara.publicKey,
    village: nara.village,
    quota: source.quota,
    mayRequest: source.mayRequest,
    waitUntil(work) {
      const hold = source.hold();
      hold(backgroundTaskBytes);
      void work.finally(() => hold(0));
    },
  };
  const mayTransfer = ({ length }: Uint8Array): boolean =>
    source.mayRequest(length / limits.api.perRequestBytes);

  const handle: ApiSession["serve"] = async (sequence, body) => {
    cipher ??= deriveServerCipher(privateKey, nara.publicKey);
    const request = parseJsonAs(requestSchema, cipher.decryptRequest(sequence, body));
    const isReplayed = sequence <= (seen[sequence % replayWindow] ?? 0);
    if (request === undefined || isReplayed) return refuse("forbidden");
    seen[sequence % replayWindow] = sequence;
    const result = await api.handle(caller, request.method, request.params);
    const message = result.ok ? result : { ok: false, error: result.refusal };
    const response = cipher.encryptResponse(body, message);
    if (response.length > limits.api.perRequestBytes && !mayTransfer(response))
      return refuse("busy");
    return accept(answerOf({ head: { status: 200, fields: [] }, body: response }));
  };

  return {
    sessionKey: publicKey.export({ format: "der", type: "spki" }).subarray(-32),
    async serve(sequence, body) {
      if (body.length > maxApiBodyBytes) return refuse("too large");
      const hold = source.hold();
      try {
        hold(copiesOfBody * body.length);
        if (!source.hasSpareMemory() || !mayTransfer(body)) return refuse("busy");
        return await source.runHandler(() => handle(sequence, body));
      } finally {
        hold(0);
      }
    },
  };
}

/**
 * Resolves with whether the user is looking at the nara, or undefined if it did not respond. A nara
 * that predates the API treats this as a mesh request to an unknown path, and so counts as away.
 */
export async function sendMailNotification(call: Call): Promise<boolean | undefined> {
  const response = await call(mailNotificationHead, new Uint8Array());
  if (!response.ok) return undefined;
  response.value.cancel();
  return response.value.head.status === focusStatus.focused;
}

/** The handshake has verified a signature of `naraKey`, and has refused keys of small order. */
function deriveServerCipher(privateKey: KeyObject, naraKey: string): ApiCipher {
  const point = ed25519.utils.toMontgomery(Buffer.from(naraKey, "base64"));
  const key = { kty: "OKP", crv: "X25519", x: Buffer.from(point).toString("base64url") };
  const publicKey = createPublicKey({ key, format: "jwk" });
  return createApiCipher(diffieHellman({ privateKey, publicKey }));
}
