/**
 * Manages the recovery keys with which a user can restore the soul: a cookie, a link, and passkeys
 * (docs/explanation/user-data.md). Each key wraps (encrypts) a copy of the soul, and the sync
 * service uploads these copies to the server. The cookie key and the link key are derived from the
 * soul with HKDF, so they are the same on all of the user's devices.
 */
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import * as v from "valibot";
import { ok } from "../../../nara/base/result.ts";
import { sha256Hex } from "../../../nara/codec/sha256.ts";
import { utf8 } from "../../../nara/codec/utf8.ts";
import { builtInService } from "../../../nara/runtime/service.ts";
import { command } from "../../../nara/runtime/service-api.ts";
import { labelOf, unwrapSoul, wrapSoul } from "../../base/ciphers.ts";
import { collection } from "../../user-data/records.ts";
import { userDataService } from "../../user-data/user-data.ts";
import { wrappedSouls } from "./device-sync.ts";
import { preferences } from "./preferences.ts";

export interface RecoveryKeysView {
  /**
   * The domain of each passkey. A passkey works only on the domain where it was created, so a
   * passkey whose domain is unknown is omitted.
   */
  readonly passkeyDomains: readonly string[];
  readonly hasLink: boolean;
  /**
   * Whether the user has responded, on any device, to the one-time prompt to set up a passkey or
   * link.
   */
  readonly isOfferClosed: boolean;
}

/** The WebAuthn relying party id of each passkey, by the id of its wrapped soul. */
const passkeyDomains = collection("passkey-domains", v.string());
const closedOffers = collection("closed-offers", v.boolean(), { isAutomatic: true });

export const recoveryKeysService = builtInService({
  name: "recovery-keys",
  needs: { userData: userDataService },
  setup(nara, { userData }) {
    const { identity } = nara;
    // Include the name in the derivation. One soul can be used under two names, and each name needs
    // its own wrapped copy.
    const deriveKey = (purpose: string): string =>
      bytesToHex(
        hkdf(
          sha256,
          identity.soul.seed,
          utf8(`nara:recovery-${purpose}:v1`),
          utf8(identity.name),
          32,
        ),
      );
    const [cookieKey, linkKey] = [deriveKey("cookie"), deriveKey("link")];
    const linkId = sha256Hex(linkKey);

    const view = (): RecoveryKeysView => {
      const ids = userData.entries(wrappedSouls).map(([id]) => id);
      return {
        passkeyDomains: ids.flatMap((id) => userData.get(passkeyDomains, id) ?? []),
        hasLink: ids.includes(linkId),
        isOfferClosed: userData.get(closedOffers, "recovery") ?? false,
      };
    };

    const nickname = () => userData.get(preferences, "nickname")?.nickname;
    const wrap = (key: string): string =>
      wrapSoul({ ...identity, nickname: nickname() }, key, nara.random);

    /**
     * Updates the nickname that the recovery link shows. A passkey retains the nickname that it was
     * created with, because its key is not stored. A failure is retried at the next start.
     */
    const relabelLink = (): void =>
      void userData.update((transaction) => {
        const wrapped = userData.get(wrappedSouls, linkId);
        if (wrapped && unwrapSoul(wrapped, linkKey, nara.random)?.nickname !== labelOf(nickname()))
          transaction.set(wrappedSouls, linkId, wrap(linkKey));
      });

    const addKey = (key: string, passkeyDomain?: string) =>
      userData.transact((transaction) => {
        const id = sha256Hex(key);
        if (userData.get(wrappedSouls, id) === undefined)
          transaction.set(wrappedSouls, id, wrap(key));
        if (passkeyDomain !== undefined) transaction.set(passkeyDomains, id, passkeyDomain);
        return ok(key);
      });

    userData.watch(preferences, relabelLink);
    userData.watch(wrappedSouls, () => nara.viewChanged());
    userData.watch(passkeyDomains, () => nara.viewChanged());
    userData.watch(closedOffers, () => nara.viewChanged());
    return {
      views: { recoveryKeys: view },
      // Adding a key is idempotent and returns the key. It also enables sync, unless the user has
      // disabled it.
      commands: {
        addCookieKey: command({ takes: [], sends: false, run: () => addKey(cookieKey) }),
        addLinkKey: command({ takes: [], sends: false, run: () => addKey(linkKey) }),
        /** Adds a passkey, given the output of its WebAuthn PRF extension in hex, and its domain. */
        addPasskey: command({
          takes: [
            v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/)),
            v.pipe(v.string(), v.nonEmpty(), v.maxLength(253)),
          ],
          sends: false,
          run: (key: string, domain: string) => addKey(key, domain),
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
