/**
 * The port that decides who owns a name, by trust on first use: a name belongs to the first key
 * that proves it, in all villages (docs/explanation/relay.md). Caches, such as appearances and
 * announced addresses, have no say.
 */
import type { NameRefusal } from "../../tunnel/handshake.ts";

export interface NameOwner {
  readonly name: string;
  /** Canonical base64. */
  readonly publicKey: string;
}

export type ClaimResult = "granted" | NameRefusal;

/** The daily allowance that pays for reservations, usually that of a client IP. */
export interface NameQuota {
  /** Charges one reservation. Returns a function that refunds it, or undefined if none is left. */
  chargeName(): (() => void) | undefined;
}

/** Whoever has a quota of their own: a client IP, or an external broker. */
export interface QuotaHolder {
  onQuotaExceeded(): void;
}

export type QuotaOf<Quota = NameQuota> = (holder: QuotaHolder) => Quota;

/** Gives each holder one quota, which is created on first use and lives as long as the holder. */
export function quotaPerHolder<Quota>(create: QuotaOf<Quota>): QuotaOf<Quota> {
  const quotas = new WeakMap<QuotaHolder, Quota>();
  return (holder) => {
    const quota = quotas.get(holder) ?? create(holder);
    quotas.set(holder, quota);
    return quota;
  };
}

export interface NameRegistry {
  /**
   * Reserves a name, or renews its reservation. The caller has verified that the key has signed the
   * name. Never rejects.
   *
   * A renewal is charged like a new name, at most once a day, so that nobody can hoard names. The
   * owner is granted its name even if the renewal fails.
   *
   * @param payer `"server"` for residents, which neither a quota nor the capacity keeps out
   */
  claim(nara: NameOwner, payer: NameQuota | "server"): Promise<ClaimResult>;
  /** Gives a name to `nara` if `fromKey` still owns it, and resolves with whether it did. */
  transfer(fromKey: string, nara: NameOwner): Promise<boolean>;
  /** Returns the owner's key, or undefined if the name is free. Rejects if it cannot tell. */
  ownerOf(name: string): Promise<string | undefined>;
}
