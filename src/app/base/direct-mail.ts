/** The message for mail between online friends. Any nara can see which neighbours support it. */
import { struct, text } from "../../nara/codec/go-types.ts";
import { plazaLimits } from "../../nara/codec/json-reader.ts";
import { meshRequest } from "../../nara/runtime/message-patterns.ts";
import { apiLimits } from "./server-api.ts";

const directOptions = {
  perMinute: 120,
  maxAgeMs: 60_000,
  alsoOverPlaza: true,
  limits: { ...plazaLimits, stringBytes: apiLimits.mailBytes },
} as const;

/**
 * The request that delivers encrypted mail directly to an online nara, bypassing the server's
 * mailbox. The Go reference implementation has no such message.
 */
export const directMail = meshRequest("friends:mail", struct({ sealed: text }), {
  acceptsBlocked: true,
  ...directOptions,
  response: meshRequest("friends:taken", struct({}), directOptions),
});
