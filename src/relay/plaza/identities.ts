/**
 * Applies name claims (name-claims.ts), the identity guard (identity-guard.ts) and the hearsay filter
 * (hearsay.ts) to a plaza that Go naras can join, and bounds the work that this causes.
 */

import { createHash } from "node:crypto";
import { BoundedMap } from "../../nara/base/bounded-map.ts";
import { nsOfMs } from "../../nara/base/nanoseconds.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { TokenBucket } from "../../nara/base/token-bucket.ts";
import { chauTopic } from "../../nara/events/presence.ts";
import { limitMessages } from "../admission/client-ips.ts";
import type { Connection } from "../admission/connection.ts";
import type { RelayContext } from "../base/context.ts";
import { onUnavailable } from "../base/failures.ts";
import { limits } from "../base/limits.ts";
import type { QuotaOf } from "../base/name-registry.ts";
import type { ProvisionalNames } from "../base/provisional-names.ts";
import { filterHearsay } from "./hearsay.ts";
import { createIdentityGuard, type IdentityGuard, type PlazaChannel } from "./identity-guard.ts";
import { reconnectGraceMs } from "./last-wills.ts";
import type { MqttError } from "./mqtt-packets.ts";
import { claimNamesOfBroker } from "./name-claims.ts";
import { readStatement } from "./statements.ts";
import type { Uplink } from "./uplink.ts";

export interface PlazaIdentities extends Pick<IdentityGuard, "forget" | "isOnBroker"> {
  /**
   * Returns the check for the messages of one client, which resolves with the payload to forward. It
   * must be called for one message at a time.
   */
  filterFor(
    connection: Connection,
    origin: PlazaChannel["origin"],
  ): (topic: string, payload: Uint8Array) => Promise<Result<Uint8Array, MqttError>>;
  mayPublishLastWill(chau: Uint8Array): Promise<boolean>;
  /** Records a message that this server sends, so that it learns nothing from the echo. */
  recordSent(topic: string, payload: Uint8Array): void;
  observeUplink(topic: string, payload: Uint8Array): Promise<void>;
  observeResident(topic: string, payload: Uint8Array): Promise<void>;
}

export interface PlazaIdentitiesDeps extends RelayContext {
  readonly names: ProvisionalNames;
  readonly quotaOf: QuotaOf;
  /** Returns whether the relay has given this public address to this nara. */
  holdsAddress(name: string, address: string): boolean;
}

const tooComplex: MqttError = { code: "payloadFormatInvalid", reason: "message is too complex" };
const foreignAddress: MqttError = {
  code: "notAuthorized",
  reason: "message states a mesh address that the relay has not given to its sender",
};
const unchecked: MqttError = {
  code: "unspecifiedError",
  reason: "its sender cannot be checked, because the store is unavailable",
};

export function createPlazaIdentities(
  deps: PlazaIdentitiesDeps,
  uplink: Pick<Uplink, "addresses"> | undefined,
): PlazaIdentities {
  const { clock, names } = deps;
  const guard = createIdentityGuard(deps, names);
  const claimName = claimNamesOfBroker(deps, names);
  const verifications = new TokenBucket(limits.server.heyTheres, clock);
  /** The hashes of our latest messages. */
  const echoes = new BoundedMap<string, true>(limits.server.cacheEntries);
  /** Observations pile up while the store is slow. */
  let pendingBytes = 0;

  const observe = async (topic: string, payload: Uint8Array, origin: "server" | "broker") => {
    const read = readStatement(topic, payload, clock.nowNs());
    const statement = read.ok ? read.value : undefined;
    // A chau may be a last will, so it does not show where its author is.
    if (statement?.signed === undefined || statement.presence?.kind === "chau") return;
    if (pendingBytes > limits.plaza.queueBytes || !verifications.take(1)) return;
    const bytes = payload.length + pendingMessageBytes;
    pendingBytes += bytes;
    try {
      if (origin === "broker") await claimName(statement);
      await guard.observe(statement, origin).catch(onUnavailable(() => undefined));
    } finally {
      pendingBytes -= bytes;
    }
  };

  return {
    filterFor({ clientIp, onClose }, origin) {
      const channel = { origin, isOpen: true };
      onClose(() => {
        channel.isOpen = false;
      });
      // Go naras request any address that they hear. Only they have addresses of their own, and they
      // join through the MQTT port.
      const mayState = (name: string, address: string): boolean =>
        origin === "tcp" ? isAuthorityOnly(address) : deps.holdsAddress(name, address);
      const mayIntroduce = (name: string, address: string): boolean =>
        address === guard.addressOf(name) || mayState(name, address);
      const filter: ReturnType<PlazaIdentities["filterFor"]> = async (topic, payload) => {
        const statement = readStatement(topic, payload, clock.nowNs());
        if (!statement.ok) return err(tooComplex);
        if (statement.value === undefined) return ok(payload);
        if (!clientIp.mayRequest(limits.cost.statement))
          return err({ code: "quotaExceeded", reason: limitMessages.requests });
        const { address } = statement.value;
        if (address && !mayState(address.name, address.meshIp)) return err(foreignAddress);
        const reason = await guard.validate(statement.value, channel);
        if (reason !== undefined) return err({ code: "notAuthorized", reason });
        const filtered = await filterHearsay(guard, mayIntroduce, topic, payload);
        return filtered.ok ? filtered : err(tooComplex);
      };
      return (...message) => filter(...message).catch(onUnavailable(() => err(unchecked)));
    },
    async mayPublishLastWill(chau) {
      const read = readStatement(chauTopic, chau, clock.nowNs() + nsOfMs(reconnectGraceMs));
      if (!read.ok || read.value === undefined) return false;
      return guard.mayPublishLastWill(read.value).catch(onUnavailable(() => false));
    },
    recordSent(topic, payload) {
      if (uplink !== undefined) echoes.set(hashOf(topic, payload), true);
    },
    async observeUplink(topic, payload) {
      // A bridge has no addresses. Its messages come from servers that have claimed the names already.
      const origin = uplink?.addresses.length ? "broker" : "server";
      if (!echoes.has(hashOf(topic, payload))) await observe(topic, payload, origin);
    },
    observeResident: (topic, payload) => observe(topic, payload, "server"),
    forget: guard.forget,
    isOnBroker: guard.isOnBroker,
  };
}

/** The estimated memory of a message that waits for the store, besides its payload. */
export const pendingMessageBytes = 4096;

/** Go naras paste an address into a URL, so it must not be able to choose the path. */
const isAuthorityOnly = (address: string): boolean => /^[\w.:@[\]-]+$/.test(address);

const hashOf = (topic: string, payload: Uint8Array): string =>
  createHash("sha256").update(`${topic}\n`).update(payload).digest("base64");
