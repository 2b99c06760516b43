/**
 * Manages the recovery keys with which a user can restore the soul: links and passkeys, and the
 * cookie of each device (docs/explanation/user-data.md). Each key wraps (encrypts) a copy of the
 * soul, and the sync service uploads these copies to the server. A key's id is its hash, and its date
 * is that of its copy's record.
 */
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import * as v from "valibot";
import { ok } from "../../../nara/base/result.ts";
import { sha256Hex } from "../../../nara/codec/sha256.ts";
import { utf8 } from "../../../nara/codec/utf8.ts";
import type { Identity } from "../../../nara/identity/identity.ts";
import { builtInService } from "../../../nara/runtime/service.ts";
import { command, shortText } from "../../../nara/runtime/service-api.ts";
import { labelOf, unwrapSoul, wrapSoul } from "../../base/ciphers.ts";
import { devices } from "../../user-data/devices.ts";
import { collection } from "../../user-data/records.ts";
import {
  amend,
  changedAtMs,
  type Transaction,
  userDataService,
} from "../../user-data/user-data.ts";
import { deviceSyncService, wrappedSouls } from "./device-sync.ts";
import { preferences } from "./preferences.ts";

export interface RecoveryKeyView {
  readonly id: string;
  readonly type: "link" | "passkey";
  /** The only domain on which a passkey works, if it is known. */
  readonly domain: string | undefined;
  readonly createdAtMs: number;
}

export interface RecoveryKeysView {
  /** Oldest first. */
  readonly all: readonly RecoveryKeyView[];
  /**
   * Whether the user has responded, on any device, to the one-time prompt to set up a passkey or
   * link.
   */
  readonly isOfferClosed: boolean;
}

/** The WebAuthn relying party id of each passkey, by id. */
const passkeyDomains = collection("passkey-domains", v.string());
/** The key of each link, by id, so that every device can show it. */
const linkKeys = collection("link-keys", v.string());
const closedOffers = collection("closed-offers", v.boolean(), { isAutomatic: true });

/**
 * Returns a key that an earlier release has derived from the soul. Stored data may have a copy for
 * it. New keys are random, because a derived one cannot be replaced.
 */
export const derivedKeyOf = ({ soul, name }: Identity, purpose: "cookie" | "link"): string =>
  bytesToHex(hkdf(sha256, soul.seed, utf8(`nara:recovery-${purpose}:v1`), utf8(name), 32));

export const recoveryKeysService = builtInService({
  name: "recovery-keys",
  needs: { userData: userDataService, sync: deviceSyncService },
  setup(nara, { userData, sync }) {
    const { identity } = nara;
    const derivedLinkKey = derivedKeyOf(identity, "link");
    const derivedLinkId = sha256Hex(derivedLinkKey);
    const derivedCookieId = sha256Hex(derivedKeyOf(identity, "cookie"));
    const linkKeyOf = (id: string): string | undefined =>
      id === derivedLinkId ? derivedLinkKey : userData.get(linkKeys, id);

    const list = (): RecoveryKeyView[] => {
      const cookieIds = new Set([derivedCookieId, ...userData.ids(devices)]);
      return userData
        .entries(wrappedSouls)
        .filter(([id]) => !cookieIds.has(id))
        .map(
          ([id]): RecoveryKeyView => ({
            id,
            type: linkKeyOf(id) === undefined ? "passkey" : "link",
            domain: userData.get(passkeyDomains, id),
            createdAtMs: changedAtMs(userData, wrappedSouls, id) ?? 0,
          }),
        )
        .sort((a, b) => a.createdAtMs - b.createdAtMs);
    };
    const listLinkKeys = (): string[] => list().flatMap(({ id }) => linkKeyOf(id) ?? []);

    const nickname = () => userData.get(preferences, "nickname")?.nickname;
    const wrap = (key: string): string =>
      wrapSoul({ ...identity, nickname: nickname() }, key, nara.random);
    const unwrap = (key: string) =>
      unwrapSoul(userData.get(wrappedSouls, sha256Hex(key)) ?? "", key, nara.random);

    /**
     * Updates the nickname that the recovery links show. A passkey retains the nickname that it was
     * created with, because its key is not stored. A failure is retried at the next start.
     */
    const relabelLinks = (): void =>
      void userData.update((transaction) => {
        for (const key of listLinkKeys())
          if (unwrap(key)?.nickname !== labelOf(nickname()))
            amend(userData, transaction, wrappedSouls, sha256Hex(key), wrap(key));
      });

    /** Wraps the soul with a key, unless that has been done under this name. Returns the key. */
    const add = (transaction: Transaction, key: string): string => {
      if (unwrap(key)?.name !== identity.name)
        transaction.set(wrappedSouls, sha256Hex(key), wrap(key));
      return key;
    };

    const addLinkKey = () =>
      userData.transact((transaction) => {
        const key = listLinkKeys().at(-1) ?? bytesToHex(nara.random.bytes(32));
        transaction.set(linkKeys, sha256Hex(key), key);
        return ok(add(transaction, key));
      });

    userData.watch(preferences, relabelLinks);
    for (const changed of [wrappedSouls, passkeyDomains, linkKeys, closedOffers])
      userData.watch(changed, () => nara.viewChanged());
    return {
      add,
      views: {
        recoveryKeys: (): RecoveryKeysView => ({
          all: list(),
          isOfferClosed: userData.get(closedOffers, "recovery") ?? false,
        }),
      },
      // Adding a key is idempotent and returns the key. It also enables sync, unless the user has
      // disabled it.
      commands: {
        addLinkKey: command({ takes: [], sends: false, run: addLinkKey }),
        /** Adds a passkey, given the output of its WebAuthn PRF extension in hex, and its domain. */
        addPasskey: command({
          takes: [
            v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/)),
            v.pipe(v.string(), v.nonEmpty(), v.maxLength(253)),
          ],
          sends: false,
          run: (key: string, domain: string) =>
            userData.transact((transaction) => {
              transaction.set(passkeyDomains, sha256Hex(key), domain);
              return ok(add(transaction, key));
            }),
        }),
        /** Succeeds when the link or passkey with this id no longer restores the nara. */
        removeRecoveryKey: command({
          takes: [shortText],
          sends: false,
          run: (id: string) =>
            sync.changeOnServer((transaction) => {
              for (const listed of [wrappedSouls, passkeyDomains, linkKeys])
                transaction.delete(listed, id);
            }),
        }),
        closeRecoveryOffer: command({
          takes: [],
          sends: false,
          run: () =>
            userData.update((transaction) => transaction.set(closedOffers, "recovery", true)),
        }),
      },
    };
  },
});
