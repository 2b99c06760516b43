/**
 * The library entry point: runs a nara inside another program, in a page, a worker or Node
 * (docs/tutorials/library.md).
 */
import { createSystemClock } from "./adapters/clock.ts";
import { chooseCrypto } from "./adapters/crypto/web-crypto.ts";
import { createSystemRandom } from "./adapters/random.ts";
import { connectToServer, socketUrl } from "./adapters/server-connection.ts";
import type { Cancel, DeviceStore, Log } from "./nara/base/ports.ts";
import { ok } from "./nara/base/result.ts";
import { identityOf, mintIdentity } from "./nara/identity/identity.ts";
import { createNara as createAnyNara, type Nara } from "./nara/nara.ts";
import type { Service } from "./nara/runtime/service.ts";
import {
  asMethods,
  type CommandsOf,
  joinTables,
  type ViewsOf,
} from "./nara/runtime/service-api.ts";
import { inviterIn } from "./nara/services/friends/invitation.ts";
import type { ServiceCommands } from "./nara/services/service-list.ts";
import type { NaraView } from "./nara/view/view-parts.ts";

/** Building blocks for custom services (docs/tutorials/writing-a-service.md). */
export { err, ok, type Result } from "./nara/base/result.ts";
export { bool, float64, list, safeInt, struct, text } from "./nara/codec/go-types.ts";
export { ephemeral, meshRequest } from "./nara/runtime/message-patterns.ts";
export {
  type PublicContext as ServiceContext,
  type Service,
  service,
} from "./nara/runtime/service.ts";
export { command, shortText } from "./nara/runtime/service-api.ts";
export { collection } from "./nara/user-data/records.ts";
/**
 * Types of the `<nara-embed>` element, for websites that show naras without running this library
 * (docs/how-to/embedding.md).
 */
export type { EmbedNews, NaraEmbedElement, NaraEmbedEvents } from "./ui/embed/embed-element.ts";

export type { DeviceStore };

export interface NaraOptions<Own = never> {
  /** The URL of a nara server, for example `https://nara.example`. */
  readonly server: string;
  /**
   * The soul of an existing nara. Pass the soul together with `name`. If omitted, a new identity is
   * generated.
   */
  readonly soul?: string;
  readonly name?: string;
  /**
   * An invitation code. It places a new nara in the inviter's village. To become the inviter's
   * friend, also call `acceptInvitation`.
   */
  readonly invitation?: string;
  /**
   * Persists the user data locally. If omitted, the data is restored from the server at each start.
   */
  readonly device?: DeviceStore;
  /**
   * Custom services, which add features to the nara. Their state appears in the result of `view()`,
   * and their commands become methods of the nara.
   */
  readonly services?: readonly Own[];
}

/**
 * A nara whose service commands are exposed as methods, for example `tease`, `play` and
 * `sendPostcard`.
 */
export type LibraryNara<Own = never> = NaraControls<NaraView & ViewsOf<Own>> &
  ServiceCommands &
  CommandsOf<Own>;

export interface NaraControls<View> extends Pick<Nara, "name" | "start"> {
  view(): View;
  /**
   * The nara's secret. Pass it to `createNara` together with `name` to resume the same identity.
   */
  readonly soul: string;
  /** Calls `listener` with the new value whenever the given property of `view()` changes. */
  watch<Part extends keyof View>(part: Part, listener: (value: View[Part]) => void): Cancel;
  /** Says chau and disconnects. */
  stop(): Promise<void>;
}

/**
 * Creates a nara for the given server. Call `start` to join the plaza.
 *
 * @throws if `server`, `soul` or `device` is invalid, or if a custom service declares a command
 *   name that is already in use
 */
export async function createNara<Own extends Service = never>(
  options: NaraOptions<Own>,
): Promise<LibraryNara<Own>> {
  const { server, soul, name = "", services = [], device } = options;
  if (device !== undefined && typeof device.list !== "function")
    throw new TypeError("device must have list(prefix) and write(entries); see DeviceStore");
  const clock = createSystemClock();
  const random = createSystemRandom();
  const parsed =
    soul === undefined ? ok(mintIdentity(random.bytes(32))) : identityOf({ soul, name });
  if (!parsed.ok) throw new Error(parsed.error);
  const identity = parsed.value;
  const crypto = await chooseCrypto(globalThis.crypto.subtle, clock);
  const connection = connectToServer({
    identity,
    keyPair: crypto.keyPair(identity.soul.seed),
    plazaUrl: socketUrl("mqtt", server),
    relayUrl: socketUrl("tunnel", server),
    invitedBy: inviterIn(options.invitation),
    WebSocket: await findWebSocket(),
    clock,
    random,
  });
  const nara = createAnyNara({
    identity,
    extraServices: services,
    device,
    // Do not propose checkpoints automatically. Other naras store checkpoints for a long time,
    // which is wasteful for a short-lived program.
    checkpointSchedule: "when-asked",
    ports: { clock, random, crypto, log: logErrors, ...connection },
  });
  const controls: NaraControls<NaraView> = {
    name: nara.name,
    start: nara.start,
    view: nara.view,
    watch: (part, listener) =>
      // Return the listener's result, so that the nara can log the rejection of an async listener.
      nara.watch((changes) => changes[part] !== undefined && listener(nara.view()[part])),
    soul: identity.soulText,
    stop: () => nara.stop().finally(connection.mesh.stop),
  };
  return joinTables([asMethods(nara.runtime.commands)], controls) as LibraryNara<Own>;
}

/**
 * Returns the global `WebSocket`, or that of the `ws` package on Node 20, which has no global one.
 */
const findWebSocket = async (): Promise<typeof WebSocket> =>
  globalThis.WebSocket ?? (await import("ws")).WebSocket;

const logErrors: Log = ({ level, service, text }) => {
  if (level === "error") console.error(`${service}: ${text}`);
};
