import type { Notice } from "../nara/base/server-api.ts";

/** The JSON that the server sends to the service worker. The push service cannot read it (RFC 8291). */
export interface PushPayload {
  readonly notice: Notice;
  /** Has no key if the sender has used an invitation and is not a friend yet. */
  readonly from: { readonly key?: string | undefined; readonly name: string };
  readonly toKey: string;
  readonly language: string;
}
