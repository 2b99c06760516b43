/**
 * Gives tunnels to naras with a proven key: claims their names here and at other relays, and gives
 * them addresses.
 */
import type { Clock } from "../../nara/base/ports.ts";
import type { Bus } from "../bus/bus.ts";
import { closeWebSocket } from "../entry/close-web-socket.ts";
import { widestNetworkOf } from "../entry/sources.ts";
import { closeCode } from "../plaza/client-connection.ts";
import type { Addresses } from "./addresses.ts";
import { createSourceBudgets } from "./budgets.ts";
import type { KeptChaus } from "./kept-chaus.ts";
import { busRegistrationTimeoutMs, newNames } from "./limits.ts";
import type { Metrics } from "./metrics.ts";
import type { NameConflicts } from "./name-conflicts.ts";
import type { Names } from "./names.ts";
import type { Routes } from "./routes.ts";
import type { TargetNara } from "./target-nara.ts";
import type { Tunnel } from "./tunnel.ts";
import type { ProvenNara } from "./tunnel-handshakes.ts";

/** Why a nara with a proven key gets no tunnel. */
export interface TunnelRefusal {
  readonly code: number;
  readonly counted: string;
  readonly reason: string;
}

export interface AdmissionParts {
  readonly clock: Clock;
  readonly metrics: Metrics;
  readonly bus: Bus | undefined;
  readonly names: Names;
  readonly addresses: Addresses;
  readonly nameConflicts: NameConflicts;
  readonly keptChaus: Pick<KeptChaus, "forget">;
  readonly routes: Pick<Routes, "routeFromOtherRelay">;
  /** The open tunnels by name. New ones are added here. */
  readonly tunnels: Map<string, Tunnel>;
  targetNara(name: string): TargetNara;
  logInfo(text: string): void;
}

export interface Admission {
  /**
   * Gives a nara a tunnel and an address. If the same nara connects several times at the same time,
   * the last connection stays.
   *
   * @param key base64
   * @param open returns undefined if the nara has left in the meantime
   * @param network of a visitor. When names run out, the network that has claimed most loses some
   */
  admit(
    name: string,
    key: string,
    open: () => Tunnel | undefined,
    network?: string,
  ): Promise<TunnelRefusal | undefined>;
  /** The same for a nara that connects from outside. Its name may belong to a nara elsewhere. */
  admitVisitor(nara: ProvenNara, open: () => Tunnel | undefined): Promise<void>;
}

export function createAdmission(parts: AdmissionParts): Admission {
  const { clock, metrics, bus, names, addresses, nameConflicts, keptChaus, tunnels } = parts;
  const newNameBudgets = createSourceBudgets(newNames, () => clock.monotonicMs());

  /** Claims a name for a key, here and at other relays. Undefined when the claim succeeds. */
  const claim = async (
    name: string,
    key: string,
    network: string | undefined,
  ): Promise<TunnelRefusal | undefined> => {
    const isNew = names.isNew(name);
    const claimed = names.claim(name, key, network);
    if (claimed === "no room") return tryLater("this relay has no room for new names");
    if (claimed === "another's") return nameOfAnotherKey(name);
    const elsewhere = await bus?.claim(name, key, () => {
      keptChaus.forget(name);
      tunnels.get(name)?.close(closeCode.policy, "opened again elsewhere");
    });
    if (elsewhere === undefined || elsewhere.ok) return undefined;
    if (isNew) names.forget(name);
    else if (!tunnels.has(name)) names.markAbsent(name);
    return elsewhere.refusal === "taken"
      ? nameOfAnotherKey(name)
      : tryLater("the other relays cannot be asked");
  };

  /** Registers the nara on the bus, by name and by address, before the nara gets its address. */
  const registerOnBus = async (bus: Bus, name: string, tunnel: Tunnel): Promise<void> => {
    tunnel.registrations = [name, ...addresses.authoritiesOf(name)].map((nameOrAddress) =>
      bus.register(nameOrAddress, (head, exchange) =>
        parts.routes.routeFromOtherRelay(parts.targetNara(name), head, exchange),
      ),
    );
    const timeout = new Promise<void>((resolve) => clock.after(busRegistrationTimeoutMs, resolve));
    await Promise.race([Promise.all(tunnel.registrations.map(({ ready }) => ready)), timeout]);
  };

  /** Gives the tunnel an address, unless the nara has left or connected again in the meantime. */
  const giveAddress = async (name: string, tunnel: Tunnel): Promise<void> => {
    const address = await addresses.take(parts.targetNara(name), tunnel.source);
    const isNewest = (): boolean => tunnels.get(name) === tunnel;
    if (isNewest() && address.ok && bus !== undefined) await registerOnBus(bus, name, tunnel);
    if (!isNewest()) {
      if (!tunnels.has(name)) addresses.releaseLater(name);
      return;
    }
    if (address.ok) {
      tunnel.welcomeAt(address.value);
      parts.logInfo(`${name} is at ${address.value}`);
      return;
    }
    const { why, retry, counted } = address.refusal;
    metrics.refuse(counted);
    tunnel.close(retry ? closeCode.tryLater : closeCode.policy, why);
  };

  const admit: Admission["admit"] = async (name, key, open, network) => {
    const refusal = await claim(name, key, network);
    if (refusal !== undefined) return refusal;
    const earlier = tunnels.get(name);
    if (earlier !== undefined) {
      earlier.close(closeCode.policy, "opened again elsewhere");
      // Closing the earlier tunnel has marked the nara as absent, but it is connected.
      names.claim(name, key);
    }
    const tunnel = open();
    if (tunnel === undefined) {
      names.markAbsent(name);
      return undefined;
    }
    tunnels.set(name, tunnel);
    keptChaus.forget(name);
    await giveAddress(name, tunnel);
    return undefined;
  };

  const whyNotNewHere = async ({
    name,
    key,
    source,
  }: ProvenNara): Promise<TunnelRefusal | undefined> => {
    const nara = { name, publicKey: key };
    if (nameConflicts.hasRecentAnswer(nara)) return nameOfAnotherKey(name);
    // This also limits how often the relay sends requests to other servers.
    if (!newNameBudgets.take(source)) return tryLater("too many new names");
    return (await nameConflicts.hasAnswerNow(nara, source)) ? nameOfAnotherKey(name) : undefined;
  };

  return {
    admit,
    admitVisitor: async (nara, open) => {
      const refusal =
        (names.isNew(nara.name) ? await whyNotNewHere(nara) : undefined) ??
        (await admit(nara.name, nara.key, open, widestNetworkOf(nara.source)));
      if (refusal === undefined) return;
      metrics.refuse(refusal.counted);
      closeWebSocket(nara.socket, refusal.code, refusal.reason);
    },
  };
}

export const nameOfAnotherKey = (name: string): TunnelRefusal => ({
  code: closeCode.policy,
  counted: "name of another key",
  reason: `the name ${name} belongs to another key here`,
});
export const tryLater = (reason: string): TunnelRefusal => ({
  code: closeCode.tryLater,
  counted: reason,
  reason,
});
