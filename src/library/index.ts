/**
 * Runs a nara in your own program, on Node or in a browser.
 *
 * @module nara-tab
 */

import type { Service } from "../nara/runtime/service.ts";
import { browserPlatform } from "./browser-platform.ts";
import { createNaraOn } from "./create-nara.ts";
import type { Nara } from "./nara-controls.ts";
import type { NaraOptions } from "./options.ts";

/**
 * Creates a nara. It does not connect until you call `start`. It does what the protocol asks of a
 * neighbour, but teases and follows trends on its own only if `setPreferences` turns that on.
 *
 * @example
 * ```js
 * const nara = await createNara({ server: "http://127.0.0.1:8080" });
 * await nara.start();
 * for await (const event of nara.follow()) console.log(event);
 * ```
 *
 * @throws `TypeError` if an option is invalid or unknown
 * @throws {@link PersistenceError} if the storage is in use, corrupt, newer or unavailable
 * @throws `Error` if a service uses a name that is taken
 * @category Nara
 */
export function createNara<Custom extends Service = never>(
  options: NaraOptions<Custom>,
): Promise<Nara<Custom>> {
  return createNaraOn(browserPlatform(), options);
}

export type {
  Activity,
  ActivityBase,
  EventActivity,
  ServiceFacts,
} from "../app/activity/activity.ts";
export type { DeviceStore } from "../app/base/app-ports.ts";
export type { CharacterId } from "../app/base/characters.ts";
export type { GameResult, Hand } from "../app/base/hands.ts";
export type { FriendGame, MailState } from "../app/services/friends/conversations.ts";
export type {
  BlockedView,
  FriendMessageView,
  FriendsView,
  FriendView,
  InvitationView,
} from "../app/services/friends/friends-view.ts";
export type { NaraCard } from "../app/services/friends/mail.ts";
export type { MailboxState } from "../app/services/friends/mailbox.ts";
export type { Pats } from "../app/services/friends/pats.ts";
export type {
  KeptPostcard,
  KeptPostcardsView,
  PostcardStamp,
} from "../app/services/kept-postcards/kept-postcards.ts";
export type { CloutDeed, CloutMoment } from "../app/services/own-clout/clout-history.ts";
export type { Score } from "../app/services/rock-paper-scissors/rock-paper-scissors.ts";
export type { RestoreState, SyncState, SyncView } from "../app/services/user-data/device-sync.ts";
export type { DreamPicture, Portrait } from "../app/user-data/dream-picture.ts";
export type { Collection } from "../app/user-data/records.ts";
export { type Transaction, type UserData, userDataService } from "../app/user-data/user-data.ts";
export type {
  DescribedEntry as TraceEntry,
  TraceBatch,
  TracedEvent,
} from "../app/view/trace-view.ts";
export type { MeView, NaraAppearance, NeighbourView } from "../app/view/view.ts";
export type {
  Appearance,
  Aura,
  Barrio,
  OnlineState,
  Personality,
} from "../nara/base/appearance.ts";
export type { NaraName, TextBy } from "../nara/base/authorship.ts";
export type { DropReason } from "../nara/base/drops.ts";
export type { Failure, StorageError } from "../nara/base/failure.ts";
export type {
  Cancel,
  Clock,
  Log,
  Logger,
  LogLevel,
  LogLine,
  PlazaClosed,
  PlazaError,
  Random,
} from "../nara/base/ports.ts";
export { err, ok, type Result } from "../nara/base/result.ts";
export type { MessageEntry, TracedMessage } from "../nara/base/tracer.ts";
export {
  bool,
  float64,
  type GoType,
  list,
  type StructFields,
  type StructOf,
  safeInt,
  struct,
  text,
  type ValueOf,
} from "../nara/codec/go-types.ts";
export type { EventFacts, EventType, Participants } from "../nara/events/event-facts.ts";
export type { Stamp } from "../nara/events/gestures.ts";
export type { EventKindName } from "../nara/events/sync-event.ts";
export type { Coordinate } from "../nara/identity/barrio.ts";
export type { NaraKind } from "../nara/identity/nara-kind.ts";
export type { NaraPreferences, QuietHours } from "../nara/identity/preferences.ts";
export type { Sealed, UnsealError } from "../nara/identity/seal.ts";
export type { RemovalReason } from "../nara/ledger/ledger.ts";
export type { Life } from "../nara/life/lives.ts";
export type { Support } from "../nara/neighbours/extensions.ts";
export type { RoundTrip } from "../nara/neighbours/life-record.ts";
export type { Neighbour } from "../nara/neighbours/neighbour.ts";
export type { NaraStatus } from "../nara/neighbours/status.ts";
export type {
  Behaviour,
  EmitError,
  Message,
  RequestBehaviour,
  RequestError,
  RequestResult,
  Self,
} from "../nara/runtime/behaviour.ts";
export type {
  EventFilter,
  EventReader,
  FilteredEvent,
  LedgerEvent,
  LedgerQuery,
} from "../nara/runtime/event-queries.ts";
export type { FollowOptions, MissedEvents } from "../nara/runtime/follow.ts";
export {
  type EphemeralOptions,
  ephemeral,
  local,
  type MeshRequestOptions,
  type MessageOptions,
  meshRequest,
  type VersionOptions,
} from "../nara/runtime/message-patterns.ts";
export type { PlazaView } from "../nara/runtime/plaza-connection.ts";
export {
  type Addressee,
  type ApiOf,
  type EmitOptions,
  type Handler,
  type Needs,
  type PublicContext as ServiceContext,
  type Recipient,
  type RequestOptions,
  type Service,
  type ServiceDeclaration,
  type ServiceLifecycle,
  service,
} from "../nara/runtime/service.ts";
export {
  type CommandError,
  type CommandsOf,
  command,
  type SchemasOf,
  type ServiceApi,
  type ServiceCommand,
  shortText,
  type ViewsOf,
} from "../nara/runtime/service-api.ts";
export {
  type ServiceEvent,
  type ServiceEventKind,
  type StoredEventOptions,
  storedEvent,
} from "../nara/runtime/stored-event.ts";
export type { EventEntry, TracedOrigin } from "../nara/runtime/trace.ts";
export type {
  Delivery,
  DeliveryRoute,
  TeaseDelivery,
} from "../nara/services/gossip/direct-delivery.ts";
export type {
  CarriedPostcard,
  CompletedPostcard,
  PendingPostcard,
  PostcardHop,
  PostcardsView,
} from "../nara/services/postcards/postcards-view.ts";
export type { PostcardSigner } from "../nara/services/postcards/signature-chain.ts";
export { stashRecovered } from "../nara/services/stash/messages.ts";
export type { Note } from "../nara/services/stash/note.ts";
export type { TrendChange } from "../nara/services/trends.ts";
export type { EventOrigin } from "../nara/trust/event-verifier.ts";
export type { EmbedNews, NaraEmbedElement, NaraEmbedEvents } from "../ui/embed/embed-types.ts";
export type { CloutExplanation, NaraBeliefs, Opinion } from "./beliefs.ts";
export { collection } from "./collection.ts";
export type { InvitationLink, NaraCommands, SentTease } from "./commands.ts";
export { ConnectionError, type ConnectionErrorCode } from "./connection-error.ts";
export type { DeliveryError, HistoryError, NaraError } from "./errors.ts";
export type { NaraView } from "./library-view.ts";
export type { Nara, NaraControls } from "./nara-controls.ts";
export type {
  LetterEvent,
  NaraEvents,
  NaraListener,
  NaraRef,
  NeighbourEvent,
  PostcardEvent,
  TeaseEvent,
} from "./nara-events.ts";
export type { HistoryOptions, NaraOptions, StartOptions } from "./options.ts";
export { PersistenceError, type PersistenceErrorCode } from "./persistence-error.ts";
export { type ProjectionDeclaration, projection } from "./projection.ts";
