/** A nara for other programs. It runs in a page, in a worker and in Node (docs/tutorials/library.md). */
import { createSystemClock } from "./adapters/clock.ts";
import { chooseCrypto } from "./adapters/crypto/web-crypto.ts";
import { createSystemRandom } from "./adapters/random.ts";
import { connectToServer, socketUrl } from "./adapters/server-connection.ts";
import { accept } from "./nara/base/outcome.ts";
import type { Cancel, DeviceStore, Log } from "./nara/base/ports.ts";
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

/** For your own services (docs/tutorials/writing-a-service.md). */
export { accept, type Outcome, refuse } from "./nara/base/outcome.ts";
export { bool, float64, list, safeInt, struct, text } from "./nara/codec/go-types.ts";
export { ephemeral, meshRequest } from "./nara/runtime/message-patterns.ts";
export {
  type PublicContext as ServiceContext,
  type Service,
  service,
} from "./nara/runtime/service.ts";
export { command, shortText } from "./nara/runtime/service-api.ts";
export { collection } from "./nara/user-data/records.ts";
/** For websites that show naras without this library (docs/how-to/embedding.md). */
export type { EmbedNews, NaraEmbedElement, NaraEmbedEvents } from "./ui/embed/embed-element.ts";

export type { DeviceStore };

export interface NaraOptions<Own = never> {
  /** Web address of a nara server, for example `https://nara.example`. */
  readonly server: string;
  /** Soul and name of a nara that lived before. Without them, a new nara is born. */
  readonly soul?: string;
  readonly name?: string;
  /** The code of an invitation. A new nara then joins the village of the inviter. It still has to accept. */
  readonly invitation?: string;
  /** Persists the user data locally. Without it, the data is restored from the server at each start. */
  readonly device?: DeviceStore;
  /** Your own services. Their parts of the view and their commands are added to the nara. */
  readonly services?: readonly Own[];
}

/** The commands of all its services are methods, for example `tease`, `play` and `sendPostcard`. */
export type LibraryNara<Own = never> = NaraControls<NaraView & ViewsOf<Own>> &
  ServiceCommands &
  CommandsOf<Own>;

export interface NaraControls<View> extends Pick<Nara, "name" | "start"> {
  view(): View;
  /** With soul and name, the same nara can live again. Keep the soul secret. */
  readonly soul: string;
  /** Calls the listener with a part of the view each time it has changed. */
  watch<Part extends keyof View>(part: Part, listener: (value: View[Part]) => void): Cancel;
  /** Says chau and disconnects. */
  stop(): Promise<void>;
}

/** @throws if the address, the soul or the device is invalid, or the name of a command is taken */
export async function createNara<Own extends Service = never>(
  options: NaraOptions<Own>,
): Promise<LibraryNara<Own>> {
  const { server, soul, name = "", services = [], device } = options;
  if (device !== undefined && typeof device.list !== "function")
    throw new TypeError("device must have list(prefix) and write(entries); see DeviceStore");
  const clock = createSystemClock();
  const random = createSystemRandom();
  const found =
    soul === undefined ? accept(mintIdentity(random.bytes(32))) : identityOf({ soul, name });
  if (!found.ok) throw new Error(found.refusal);
  const identity = found.value;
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
    // Checkpoints are kept for a long time, and most programs soon end.
    checkpointSchedule: "when-asked",
    ports: { clock, random, crypto, log: logErrors, ...connection },
  });
  const controls: NaraControls<NaraView> = {
    name: nara.name,
    start: nara.start,
    view: nara.view,
    watch: (part, listener) =>
      // Returning the result lets the runtime log the rejection of an async listener.
      nara.watch((changes) => changes[part] !== undefined && listener(nara.view()[part])),
    soul: identity.soulText,
    stop: () => nara.stop().finally(connection.mesh.stop),
  };
  return joinTables([asMethods(nara.runtime.commands)], controls) as LibraryNara<Own>;
}

/** Node 20 has no WebSocket. That of `ws` has all that a nara uses. */
const findWebSocket = async (): Promise<typeof WebSocket> =>
  globalThis.WebSocket ?? (await import("ws")).WebSocket;

const logErrors: Log = ({ level, service, text }) => {
  if (level === "error") console.error(`${service}: ${text}`);
};
