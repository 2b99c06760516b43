/**
 * Wraps the soul with recovery keys (docs/explanation/devices.md). The sync service registers the results
 * at the server. The keys of the cookie and the link are derived from the soul, so all devices share one
 * entry for each.
 */
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import * as v from "valibot";
import { accept } from "../../base/outcome.ts";
import { sha256Hex } from "../../codec/sha256.ts";
import { utf8 } from "../../codec/utf8.ts";
import { wrapSoul } from "../../identity/seal.ts";
import { builtInService } from "../../runtime/service.ts";
import { command } from "../../runtime/service-api.ts";
import { collection } from "../../user-data/records.ts";
import { wrappedSouls } from "./sync.ts";

export interface RecoveryKeysView {
  readonly passkeys: number;
  readonly hasLink: boolean;
  /** The user has responded to the one-time offer of a passkey or link, on any device. */
  readonly isOfferClosed: boolean;
}

const closedOffers = collection("closed-offers", v.boolean(), { isAutomatic: true });

export const recoveryKeysService = builtInService({
  name: "recovery-keys",
  setup(nara) {
    const { identity, userData } = nara;
    // A soul can be imported under another name, and the wrapped soul contains the name.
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
    const [cookieId, linkId] = [sha256Hex(cookieKey), sha256Hex(linkKey)];

    const view = (): RecoveryKeysView => {
      const ids = userData.entries(wrappedSouls).map(([id]) => id);
      const passkeys = ids.filter((id) => id !== cookieId && id !== linkId).length;
      return {
        passkeys,
        hasLink: ids.includes(linkId),
        isOfferClosed: userData.get(closedOffers, "recovery") ?? false,
      };
    };

    const addKey = (key: string) =>
      userData.transact((transaction) => {
        const id = sha256Hex(key);
        if (userData.get(wrappedSouls, id) === undefined)
          transaction.set(wrappedSouls, id, wrapSoul(identity, key, nara.random));
        return accept(key);
      });

    userData.watch(wrappedSouls, () => nara.viewChanged());
    userData.watch(closedOffers, () => nara.viewChanged());
    return {
      views: { recoveryKeys: view },
      // Adding a key is idempotent, returns the key, and turns sync on unless the user has turned it off.
      commands: {
        addCookieKey: command({ takes: [], sends: false, run: () => addKey(cookieKey) }),
        addLinkKey: command({ takes: [], sends: false, run: () => addKey(linkKey) }),
        /** Takes the PRF output of a passkey, in hex. */
        addPasskey: command({
          takes: [v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/))],
          sends: false,
          run: addKey,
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
