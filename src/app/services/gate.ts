/** Gives the gate (app/gate) what this nara knows about each other nara, and says when that changes. */

import type { Cancel } from "../../nara/base/ports.ts";
import { err } from "../../nara/base/result.ts";
import { builtInService, type Service } from "../../nara/runtime/service.ts";
import { socialService, type TargetValidator } from "../../nara/services/social/social.ts";
import { appPorts } from "../base/app-ports.ts";
import { createGate, type Gate } from "../gate/gate.ts";
import { type NaraReference, type Standing, standingOf } from "../gate/standing.ts";
import { naraCacheService } from "./nara-cache.ts";
import { type Contacts, findTies, type TiesSource } from "./ties.ts";

export interface NaraGate extends Gate {
  /** For services that count or choose naras. Whatever they only show needs no check. */
  standingOf(nara: NaraReference): Standing;
  readonly validateRecipient: TargetValidator;
  /** Calls a listener when something that the gate has admitted may have to be admitted anew. */
  onChange(listener: () => void): Cancel;
}

export const gateService: Service<NaraGate & { useContacts(contacts: Contacts): void }> =
  builtInService({
    name: "gate",
    needs: { cache: naraCacheService, ports: appPorts, social: socialService },
    setup({ me, keyring, mesh, eventGate }, { cache, social, ports: { strangerPolicy } }) {
      const { changes } = eventGate;
      let source: TiesSource = {
        ownKey: me.publicKey,
        records: cache.records,
        removalOf: cache.removalOf,
        pinnedKeyOf: keyring.keyOf,
        residents: mesh.bootstrapPeers(),
      };
      const tiesOf = (nara: NaraReference) => findTies(source, nara);
      const validateRecipient: TargetValidator = (name, key) => {
        const { removal, isBlockedByUser } = tiesOf({ name, key });
        if (isBlockedByUser) return err({ code: "blocked" });
        const code = removal === "deleted" ? "erased-recipient" : "blocked-recipient";
        return removal && err({ code, name });
      };

      const gate = createGate({ policy: strangerPolicy.current, tiesOf });
      eventGate.openBatch = gate.openBatch;
      social.setTargetValidator(validateRecipient);

      cache.onRemoval(() => changes.notify());
      mesh.onChange(() => {
        if (source.residents === mesh.bootstrapPeers()) return;
        source = { ...source, residents: mesh.bootstrapPeers() };
        changes.notify();
      });
      return {
        ...gate,
        standingOf: (nara) => standingOf(tiesOf(nara)),
        validateRecipient,
        onChange: changes.add,
        useContacts(contacts) {
          source = { ...source, contacts };
          contacts.onChange(() => changes.notify());
        },
        stop: strangerPolicy.onChange(() => changes.notify()),
      };
    },
  });
