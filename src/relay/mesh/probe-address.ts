/**
 * A mesh address for `nara-tab doctor`. It is allocated and routed like that of a nara, but the
 * relay itself responds, so the check needs no user and reveals none.
 */

import { randomBytes } from "node:crypto";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import type { ClientIp } from "../admission/client-ips.ts";
import type { MeshAddresses } from "./addresses.ts";
import { jsonResponse } from "./egress.ts";
import type { Routes } from "./routes.ts";

export const meshProbe = { target: "/ping?doctor", response: '{"relay":"nara-tab"}' };

export const withProbeResponse =
  (forward: Routes["fromOutside"]): Routes["fromOutside"] =>
  (name, clientIp, head, ...rest) =>
    head.target === meshProbe.target
      ? Promise.resolve(ok(jsonResponse(utf8(meshProbe.response))))
      : forward(name, clientIp, head, ...rest);

/**
 * Returns a function that opens the address. All callers share one, and it is released at once: it
 * keeps listening for the usual grace period, unless a nara needs its port.
 */
export function createProbeAddress(
  addresses: MeshAddresses,
  payer: ClientIp,
): () => Promise<Result<string>> {
  const name = `doctor-${randomBytes(8).toString("hex")}`;
  let opening: Promise<Result<string>> | undefined;
  return () => {
    opening ??= addresses.take(name, payer).then((address) => {
      addresses.release(name);
      opening = undefined;
      return address.ok ? address : err(address.error[1]);
    });
    return opening;
  };
}
