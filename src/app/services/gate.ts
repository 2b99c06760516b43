/** Gives the gate (app/gate) what this nara knows about each other nara, and says when that changes. */

import type { Cancel } from "../../nara/base/ports.ts";
import { builtInService, type Service } from "../../nara/runtime/service.ts";
import { appPorts } from "../base/app-ports.ts";
import { createGate, type Gate } from "../gate/gate.ts";
import { type NaraReference, type Standing, standingOf, type Ties } from "../gate/standing.ts";
import { naraCacheService } from "./nara-cache.ts";

/** The user's friends and blocks. A website's guest has none. */
export interface Contacts {
  isFriend(key: string): boolean;
  isBlocked(key: string): boolean;
  /** Returns the key of a friend or a blocked nara that has had this name. */
  keyOf(name: string): string | undefined;
  onChange(listener: () => void): void;
}

export interface NaraGate extends Gate {
  /** For services that count or choose naras. Whatever they only show needs no check. */
  standingOf(nara: NaraReference): Standing;
  /** Calls a listener when something that the gate has admitted may have to be admitted anew. */
  onChange(listener: () => void): Cancel;
}

export const gateService: Service<NaraGate & { useContacts(contacts: Contacts): void }> =
  builtInService({
    name: "gate",
    needs: { cache: naraCacheService, ports: appPorts },
    setup({ me, keyring, mesh, eventGate }, { cache, ports: { strangerPolicy } }) {
      const { changes } = eventGate;
      let contacts: Contacts | undefined;
      let residents = mesh.bootstrapPeers();

      /** A name stands for the key that holds it. Without one, it may be that of an absent contact. */
      const keyOf = (name: string): string | undefined =>
        keyring.keyOf(name) ??
        residents.find((resident) => resident.name === name)?.publicKey ??
        contacts?.keyOf(name) ??
        cache.records.get(name)?.publicKey;

      /** Until the server has listed the residents, those of the last visit count. */
      const isResident = (key: string, name = ""): boolean => {
        if (residents.length > 0) return residents.some(({ publicKey }) => publicKey === key);
        const cached = cache.records.get(name);
        return cached?.character !== undefined && cached.publicKey === key;
      };

      const tiesOf = ({ name, key = name && keyOf(name) }: NaraReference): Ties => ({
        removal: cache.removalOf({ name, key }),
        ...(key && {
          isKnown: true,
          isOwn: key === me.publicKey,
          isBlockedByUser: contacts?.isBlocked(key) === true,
          isFriend: contacts?.isFriend(key) === true,
          isResident: isResident(key, name),
        }),
      });

      const gate = createGate({ policy: strangerPolicy.current, tiesOf });
      eventGate.admit = gate.admitItem;

      cache.onRemoval(() => changes.notify());
      mesh.onChange(() => {
        if (residents === mesh.bootstrapPeers()) return;
        residents = mesh.bootstrapPeers();
        changes.notify();
      });
      return {
        ...gate,
        standingOf: (nara) => standingOf(tiesOf(nara)),
        onChange: changes.add,
        useContacts(added) {
          contacts = added;
          added.onChange(() => changes.notify());
        },
        stop: strangerPolicy.onChange(() => changes.notify()),
      };
    },
  });
