/**
 * Runs a nara in your own program, on Node or, with a bundler, in a browser.
 *
 * @module nara-tab
 */
import type { Service } from "../nara/runtime/service.ts";
import { createNaraOn } from "./create-nara.ts";
import type { LibraryNara } from "./library-nara.ts";
import type { NaraOptions } from "./options.ts";

/**
 * Creates a nara. It does not connect until you call `start`.
 *
 * @example
 * ```js
 * const nara = await createNara({ server: "http://127.0.0.1:8080", dataDir: "bot-data" });
 * nara.on("letter", (letter) => letter.reply("Thank you!"));
 * await nara.start();
 * ```
 *
 * @throws `TypeError` if an option is invalid or unknown
 * @throws `Error` if `dataDir` is in use or corrupt, or if a service uses a name that is taken
 */
export function createNara<Custom extends Service = never>(
  options: NaraOptions<Custom>,
): Promise<LibraryNara<Custom>> {
  return createNaraOn({ WebSocket }, options);
}

// The types of results and of the view.
export type { Cancel, DeviceStore, Log, LogLevel, LogLine } from "../nara/base/ports.ts";
export { err, ok, type Result } from "../nara/base/result.ts";
// Building blocks for custom services (docs/tutorials/writing-a-service.md).
export {
  bool,
  float64,
  type GoType,
  list,
  safeInt,
  struct,
  text,
} from "../nara/codec/go-types.ts";
export type { Hand } from "../nara/events/gestures.ts";
export type { NaraPreferences, QuietHours } from "../nara/identity/preferences.ts";
export type { Behaviour, Message, RequestBehaviour } from "../nara/runtime/behaviour.ts";
export { ephemeral, meshRequest } from "../nara/runtime/message-patterns.ts";
export {
  type PublicContext as ServiceContext,
  type Service,
  service,
} from "../nara/runtime/service.ts";
export { command, type ServiceCommand, shortText } from "../nara/runtime/service-api.ts";
export type { Delivery, DeliveryRoute, TeaseDelivery } from "../nara/services/gossip/direct.ts";
export type { GameResult } from "../nara/services/rock-paper-scissors/rock-paper-scissors.ts";
export type { Note } from "../nara/services/stash/note.ts";
export { type Collection, collection } from "../nara/user-data/records.ts";
export type * from "../nara/view/view.ts";
export type { NaraView } from "../nara/view/view-parts.ts";
// The types of the `<nara-embed>` element (docs/how-to/embedding.md).
export type { EmbedNews, NaraEmbedElement, NaraEmbedEvents } from "../ui/embed/embed-element.ts";
export type { InvitationLink, NaraCommands } from "./commands.ts";
export { ConnectionError, type ConnectionErrorCode } from "./connection-error.ts";
export type { LibraryNara as Nara, NaraControls } from "./library-nara.ts";
export type {
  LetterEvent,
  NaraEvents,
  NaraListener,
  NaraRef,
  NeighbourEvent,
  PostcardEvent,
  TeaseEvent,
} from "./nara-events.ts";
export type { NaraOptions, StartOptions } from "./options.ts";
