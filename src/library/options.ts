/** The options of `createNara` and `start`, and their validation. */

import * as v from "valibot";
import type { DeviceStore } from "../app/base/app-ports.ts";
import { inviterIn } from "../app/services/friends/invitation.ts";
import { errors } from "../locales/en/errors.ts";
import { errorText } from "../nara/base/failure.ts";
import type { Log } from "../nara/base/ports.ts";
import { validate } from "../nara/base/validate.ts";
import { type Identity, identityOf } from "../nara/identity/identity.ts";
import { validateCustomTopics } from "../nara/runtime/custom-topics.ts";
import { isService, type Service } from "../nara/runtime/service.ts";
import { findInvitationCode, findVillageCode } from "../shared/secret-reader.ts";

/**
 * The options of `createNara`. An invalid or unknown option throws a `TypeError`.
 *
 * @typeParam Custom the union of the custom services, which is inferred from `services`
 * @category Nara
 */
export interface NaraOptions<Custom extends Service = never> {
  /** The `http:` or `https:` URL of a nara-tab server or relay. Pass either this or `plaza`. */
  readonly server?: string | URL | undefined;
  /**
   * The URL of a plain MQTT broker, such as `wss://user:password@broker.example/mqtt`. The scheme is
   * `ws:` or `wss:`, and on Node also `mqtt:` or `mqtts:`. A broker has no mesh, so there are no
   * postcards. Neither are there mailboxes, sync or invitation links.
   */
  readonly plaza?: string | URL | undefined;
  /**
   * Headers for every HTTP request and WebSocket to `server` or `plaza`, such as the `Cookie` or
   * `Authorization` that a login proxy demands. They go to no other host, because the nara follows no
   * redirect. Node only: a browser cannot add headers to a WebSocket, and sends its own cookies.
   */
  readonly headers?: Readonly<Record<string, string>> | Headers | undefined;
  /**
   * A folder in which the nara stores its identity, friends and letters, so that they survive a
   * restart. It is created if necessary, and only one nara can use it at a time. It contains the
   * soul, so keep it secret. Node only.
   */
  readonly dataDir?: string | undefined;
  /**
   * Like `dataDir`, but for browsers: stores the nara in the IndexedDB database `nara-tab:NAME`.
   * The newest `createNara` call takes it over, and the nara in an older tab stops. The page must be
   * on HTTPS or localhost.
   */
  readonly database?: string | undefined;
  /**
   * The name that other users see, until you change it with `setPreferences`. By default, they see
   * the generated `name`. It is not stored, so pass it at every start.
   */
  readonly nickname?: string | undefined;
  /**
   * The secret key of an existing nara, as returned by `nara.soul`. Without `soul` or storage,
   * each call creates a new nara.
   */
  readonly soul?: string | undefined;
  /** The name that belongs to `soul`. Required only if the nara has been renamed. */
  readonly name?: string | undefined;
  /**
   * Whether a new nara gets a soul whose personality ignores no events, as a monitor or a leaderboard
   * needs. By default it does, and a given or stored soul keeps its personality. With `true`, such a
   * soul is a `TypeError` if it ignores some events. With `false`, a new soul has any personality.
   * docs/reference/protocol/events-and-ledger.md §5 says which personality ignores what.
   */
  readonly attentive?: boolean | undefined;
  /**
   * An invitation link or code, which places a new nara in the inviter's village. To become the
   * inviter's friend, also call `acceptInvitation`.
   */
  readonly invitation?: string | undefined;
  /**
   * The link to a closed village, in which the nara then lives. `start` rejects with `rejected` if the nara
   * is no member and the link no longer works. A nara that is removed stays disconnected.
   */
  readonly village?: string | undefined;
  /**
   * Custom storage instead of `dataDir` or `database`. It also stores the soul, unless
   * you pass `soul`, so only one `createNara` call may use it at a time. Without any storage,
   * friends and letters are restored from the server's encrypted copy at each start.
   */
  readonly device?: DeviceStore | undefined;
  /** Custom services. Their commands become methods of the nara, and their views join `view()`. */
  readonly services?: readonly Custom[] | undefined;
  /** Receives all log lines. By default, errors and a change of name go to `console.error`. */
  readonly log?: Log | undefined;
}

/**
 * The options of `nara.start`.
 *
 * @category Nara
 */
export interface StartOptions {
  /** How long to wait for the connection, also to a busy server, in milliseconds. Default: 30,000. */
  readonly timeoutMs?: number | undefined;
  /**
   * Whether the nara takes another name if its name belongs to another nara. `name` and `soul` then
   * change, but the key, friends and letters stay. By default, it does so only if it has never
   * connected and was created without `soul`, or if it has already taken the new name elsewhere.
   * Otherwise, `start` rejects with `name-taken`.
   */
  readonly acceptNewName?: boolean | undefined;
}

/**
 * The options of `nara.waitForHistory`.
 *
 * @category Nara
 */
export interface HistoryOptions {
  /** How long to wait, in milliseconds. Default: 30,000. */
  readonly timeoutMs?: number | undefined;
}

/** Extracts the code from an invitation link, even if a messenger has mangled the link. */
export const codeIn = (linkOrCode: string): string => findInvitationCode(linkOrCode) ?? linkOrCode;

const isHttpUrl = (value: unknown): boolean =>
  URL.canParse(String(value)) && /^https?:$/.test(new URL(String(value)).protocol);

const hasMethods = (value: unknown, ...names: readonly string[]): boolean =>
  names.every((name) => typeof Object(value)[name] === "function");

const optionalText = v.optional(v.pipe(v.string("must be a string"), v.nonEmpty("is empty")));

const naraSchema = {
  server: v.optional(
    v.custom(isHttpUrl, "must be an http: or https: URL, such as http://127.0.0.1:8080"),
  ),
  plaza: v.optional(v.union([v.string(), v.instance(URL)], "must be the URL of an MQTT broker")),
  headers: v.optional(v.record(v.string(), v.unknown(), "must be an object")),
  database: optionalText,
  dataDir: optionalText,
  nickname: v.optional(v.string("must be a string")),
  soul: optionalText,
  name: optionalText,
  attentive: v.optional(v.boolean("must be a boolean")),
  village: v.optional(
    v.custom(
      (link) => typeof link === "string" && findVillageCode(link) !== undefined,
      "must be the link to a closed village",
    ),
  ),
  invitation: v.optional(
    v.custom(
      (link) => typeof link === "string" && inviterIn(codeIn(link)) !== undefined,
      "must be an invitation link or code",
    ),
  ),
  device: v.optional(
    v.custom(
      (device) => hasMethods(device, "list", "write"),
      "must have the methods list(prefix) and write(entries)",
    ),
  ),
  services: v.optional(
    v.custom(
      (services) => Array.isArray(services) && services.every(isService),
      "must be an array of services that were declared with service()",
    ),
  ),
  log: v.optional(v.function("must be a function")),
} satisfies Record<keyof NaraOptions, v.GenericSchema>;

const exclusiveOptions = [
  ["server", "plaza"],
  ["dataDir", "database", "device"],
] as const;

const startSchema = {
  acceptNewName: v.optional(v.boolean("must be a boolean")),
  timeoutMs: v.optional(
    v.custom((ms) => typeof ms === "number" && ms > 0, "must be a positive number"),
  ),
} satisfies Record<keyof StartOptions, v.GenericSchema>;

/** @throws TypeError that names the invalid option. It never quotes a value, which may be secret */
export function validateNaraOptions(options: NaraOptions<Service>): void {
  validate(naraSchema, options);
  const topics = validateCustomTopics(options.services ?? []);
  if (!topics.ok) throw new TypeError(`The option "services" is invalid: ${topics.error}.`);
  if (options.name !== undefined && options.soul === undefined)
    throw new TypeError('The option "name" requires "soul". To name a new nara, use "nickname".');
  if (options.server === undefined && options.plaza === undefined)
    throw new TypeError('Either the option "server" or "plaza" is required.');
  for (const names of exclusiveOptions) {
    const [first, second] = names.filter((name) => options[name] !== undefined);
    if (second !== undefined)
      throw new TypeError(`The options "${first}" and "${second}" cannot be used together.`);
  }
}

/**
 * Returns the identity that the options `soul` and `name` describe, or undefined without `soul`.
 *
 * @throws TypeError if either is invalid
 */
export function parseIdentity({
  soul,
  name = "",
}: Pick<NaraOptions, "soul" | "name">): Identity | undefined {
  if (soul === undefined) return undefined;
  const parsed = identityOf({ soul, name });
  if (!parsed.ok)
    throw new TypeError(`Invalid "soul" or "name": ${errorText(errors, parsed.error)}`);
  return parsed.value;
}

/**
 * Validates the options that `startServer` shares with `createNara`.
 *
 * @throws TypeError that names the invalid option
 */
export const validateSharedOptions = (
  options: Pick<NaraOptions<Service>, "services" | "log">,
): void => validate({ services: naraSchema.services, log: naraSchema.log }, options);

/** @throws TypeError that names the invalid option */
export const validateHistoryOptions = (options: HistoryOptions): void =>
  validate({ timeoutMs: startSchema.timeoutMs }, options);

/** @throws TypeError that names the invalid option */
export const validateStartOptions = (options: StartOptions): void => validate(startSchema, options);
