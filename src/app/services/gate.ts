/** Gives the gate (app/gate) what this nara knows about each other nara, and says when that changes. */

import type { Cancel } from "../../nara/base/ports.ts";
import { err } from "../../nara/base/result.ts";
import { intervalAt } from "../../nara/life/own-offline-intervals.ts";
import { builtInService, type Service } from "../../nara/runtime/service.ts";
import { socialService, type TargetValidator } from "../../nara/services/social/social.ts";
import { admitLedgerEvent, admitServiceEvent } from "../activity/shown-activity.ts";
import { appPorts } from "../base/app-ports.ts";
import { createGate, type Gate } from "../gate/gate.ts";
import { type NaraReference, type Standing, standingOf } from "../gate/standing.ts";
import { kindOfRecord } from "./cached-naras.ts";
import { naraCacheService } from "./nara-cache.ts";
import { type Contacts, findTies, type TiesSource } from "./ties.ts";

export interface NaraGate extends Gate {
  /** For services that count or choose naras. Whatever they only show needs no check. */
  standingOf(nara: NaraReference): Standing;
  readonly validateRecipient: TargetValidator;
  /** Calls a listener when something that the gate has admitted may have to be admitted anew. */
  onChange(listener: () => void): Cancel;
}

export interface GateApi extends NaraGate {
  /** Also hides when strangers came and went (gate/visit-times.ts). */
  readonly forPages: NaraGate;
  useContacts(contacts: Contacts): void;
  /** Call it again whenever the members change. */
  useMembers(isMember: (key: string) => boolean): void;
}

export const gateService: Service<GateApi> = builtInService({
  name: "gate",
  needs: {
    cache: naraCacheService,
    ports: appPorts,
    social: socialService,
  },
  setup(
    { me, directory, keyring, lives, mesh, eventGate },
    { cache, social, ports: { strangerPolicy } },
  ) {
    const { changes } = eventGate;
    let source: TiesSource = {
      ownKey: me.publicKey,
      records: cache.records,
      removalOf: cache.removalOf,
      pinnedKeyOf: keyring.keyOf,
      kindOf: directory.kindOf,
      residents: mesh.bootstrapPeers(),
    };
    const tiesOf = (nara: NaraReference) => findTies(source, nara);
    const validateRecipient: TargetValidator = (name, key) => {
      const { removal, isBlockedByUser } = tiesOf({ name, key });
      if (isBlockedByUser) return err({ code: "blocked" });
      const code = removal === "deleted" ? "erased-recipient" : "blocked-recipient";
      return removal && err({ code, name });
    };

    /** A nara of unknown kind counts as a person, unless there are no residents and it may be a Go nara. */
    const isPerson = (name: string): boolean => {
      const [record, known] = [cache.records.get(name), directory.kindOf(name)];
      const kind = known === "unknown" && record ? kindOfRecord(record) : known;
      if (kind !== "unknown") return kind === "person";
      return mesh.hasResidents() || !lives.mayBeGoNara(name);
    };
    const wasThereAt = (atMs: number): boolean =>
      intervalAt(lives.inputOf(me.name).context.offlineIntervals, atMs) === undefined;

    const deps = { policy: strangerPolicy.current, tiesOf };
    const gate = createGate(deps);
    eventGate.open = () => {
      const judge = gate.open();
      return {
        admitEvent: (event) => admitLedgerEvent(event, judge),
        admitServiceEvent: (event) => admitServiceEvent(event, judge),
      };
    };
    eventGate.isBlocked = (name, key) => standingOf(tiesOf({ name, key })) === "blocked";
    social.setTargetValidator(validateRecipient);

    cache.onRemoval(() => changes.notify());
    mesh.onChange(() => {
      if (source.residents === mesh.bootstrapPeers()) return;
      source = { ...source, residents: mesh.bootstrapPeers() };
      changes.notify();
    });
    const shared = {
      standingOf: (nara: NaraReference) => standingOf(tiesOf(nara)),
      validateRecipient,
      onChange: changes.add,
    };
    return {
      ...gate,
      ...shared,
      forPages: { ...createGate({ ...deps, visits: { isPerson, wasThereAt } }), ...shared },
      useMembers(isMember) {
        source = { ...source, isMember };
        changes.notify();
      },
      useContacts(contacts) {
        source = { ...source, contacts };
        contacts.onChange(() => changes.notify());
      },
      stop: strangerPolicy.onChange(() => changes.notify()),
    };
  },
});
