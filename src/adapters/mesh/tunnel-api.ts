/**
 * The client of the server API (docs/reference/tunnel.md §6). Requests travel through the nara's
 * tunnel, the WebSocket to the server's relay, and are encrypted with a per-connection key.
 */
import { ed25519, x25519 } from "@noble/curves/ed25519.js";
import * as v from "valibot";
import { type ChangedFingerprints, fingerprintsSchema } from "../../app/base/removals.ts";
import {
  type ApiResult,
  apiErrors,
  apiMethods,
  type ServerApi,
} from "../../app/base/server-api.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { err } from "../../nara/base/result.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import {
  type ApiCipher,
  apiRequestHead,
  createApiCipher,
  focusStatus,
  maxApiBodyBytes,
} from "../../tunnel/relay-requests.ts";
import type { Tunnel, TunnelResponse } from "../../tunnel/tunnel.ts";

/** How long a request waits for the tunnel to connect. */
const connectTimeoutMs = 8000;
/**
 * API requests use the tunnel's default timeout, which allows for the largest body on a slow link.
 */
const requestOptions = { maxResponseBytes: maxApiBodyBytes };

type Closed = "disconnected" | "busy" | "stopped";
type Link =
  | { readonly state: Closed | "unsupported" }
  | {
      readonly state: "connected";
      readonly tunnel: Pick<Tunnel, "request">;
      readonly cipher: ApiCipher;
      sequence: number;
    };

/**
 * Creates the `ServerApi` port, along with the callbacks through which the tunnel client reports
 * its state.
 *
 * @param seed the seed of the nara's key pair. Without a seed, the API's state is "unsupported".
 */
export function createTunnelApi(clock: Pick<Clock, "after">, seed: Uint8Array | undefined) {
  const linkChanges = createListeners<void>();
  const stateChanges = createListeners<void>();
  const newMail = createListeners<void>();
  const removals = createListeners<ChangedFingerprints>();
  let link: Link = { state: "disconnected" };
  let isFocused = false;

  const state: ServerApi["state"] = () => (link.state === "stopped" ? "disconnected" : link.state);
  const setLink = (next: Link): void => {
    if (link.state === next.state || link.state === "stopped") return;
    const before = state();
    link = next;
    linkChanges.notify();
    if (state() !== before) stateChanges.notify();
  };

  const waitForLink = () =>
    new Promise<void>((resolve) => {
      const finish = (): void => {
        for (const cancel of waits) cancel();
        resolve();
      };
      const waits = [clock.after(connectTimeoutMs, finish), linkChanges.add(finish)];
    });

  const request: ServerApi["request"] = async (method, params) => {
    if (link.state === "disconnected") await waitForLink();
    if (link.state === "unsupported") return err("unsupported");
    if (link.state !== "connected") return err("unavailable");
    link.sequence += 1;
    const { tunnel, cipher, sequence } = link;
    const body = cipher.encryptRequest(sequence, { method, params });
    if (body.length > maxApiBodyBytes) return err("invalid");
    const response = await tunnel.request(apiRequestHead(sequence), body, requestOptions);
    if (!response.ok) return err("unavailable");
    const result: v.GenericSchema<unknown, ApiResult<typeof method>> = apiMethods[method].result;
    const schema = v.variant("ok", [
      v.object({ ok: v.literal(true), value: result }),
      v.object({ ok: v.literal(false), error: v.picklist(apiErrors) }),
    ]);
    const json = cipher.decryptResponse(body, response.value.body);
    const parsed = parseJsonAs(schema, json);
    return parsed?.ok ? parsed : err(parsed?.error ?? "invalid");
  };

  return {
    server: {
      state,
      request,
      onStateChange: stateChanges.add,
      onMail: newMail.add,
      onRemovals: removals.add,
      setFocused(focused) {
        isFocused = focused;
      },
    } satisfies ServerApi,
    /**
     * Marks the API as connected.
     * @param sessionKey the server's X25519 public key from its welcome message, or undefined if
     *   the relay has no API
     */
    onOpen(tunnel: Pick<Tunnel, "request">, sessionKey: Uint8Array | undefined): void {
      const cipher = seed && sessionKey && deriveClientCipher(seed, sessionKey);
      if (cipher) setLink({ state: "connected", tunnel, cipher, sequence: 0 });
      else setLink({ state: seed && sessionKey ? "disconnected" : "unsupported" });
    },
    onClosed: (closed: Closed) => setLink({ state: closed }),
    handleNotification(topic: string, body: Uint8Array): TunnelResponse {
      if (topic === "mail") newMail.notify();
      if (topic === "removals")
        removals.notify(parseJsonAs(fingerprintsSchema, fromUtf8(body)) ?? "all");
      const status = isFocused ? focusStatus.focused : focusStatus.away;
      return { head: { status, fields: [] }, body: new Uint8Array() };
    },
  };
}

/**
 * Derives the session cipher by X25519 key agreement. Returns undefined if the server's key is
 * invalid.
 */
export function deriveClientCipher(
  seed: Uint8Array,
  sessionKey: Uint8Array,
): ApiCipher | undefined {
  try {
    return createApiCipher(
      x25519.getSharedSecret(ed25519.utils.toMontgomerySecret(seed), sessionKey),
    );
  } catch {
    return undefined;
  }
}
