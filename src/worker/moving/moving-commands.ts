/** The commands that move a nara to another device. command-handlers.ts decides when each one runs. */

import { accept } from "../../nara/base/outcome.ts";
import { identityOf } from "../../nara/identity/given-identity.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import { packBelongings, unpackBelongings } from "../belongings.ts";
import type { CommandInputs, InspectedSoul } from "../commands.ts";
import type { HostedNara } from "../hosted-nara.ts";
import type { NaraRunner, NaraRunnerParts } from "../nara-runner.ts";
import { packNara, unpackNara } from "./parcel.ts";

/** @param describeSoul what the page shows about a nara before it replaces the present one */
export const createMovingCommands = (
  runner: Pick<NaraRunner, "identity" | "changeIdentity" | "nara">,
  { clock, random, store, texts }: Pick<NaraRunnerParts, "clock" | "random" | "store" | "texts">,
  describeSoul: (identity: Identity) => InspectedSoul,
) => ({
  async pack(nara: HostedNara, { code, ...ofPage }: CommandInputs["pack-nara"]) {
    const identity = runner.identity();
    if (!identity.ok) return identity;
    const { soulText: soul, name } = identity.value;
    const settings = await store.readSettings();
    const packed = await packBelongings(nara);
    if (!packed.ok) return packed;
    const belongings = packed.value;
    const moving = { soul, name, settings, life: nara.life(), belongings, ...ofPage };
    return accept({ parcel: await packNara(moving, nara.memories(), code, { clock, random }) });
  },
  async inspect({ parcel, code }: CommandInputs["inspect-parcel"]) {
    const moving = await unpackNara(parcel, code, texts());
    if (!moving.ok) return moving;
    const identity = identityOf(moving.value, texts());
    if (!identity.ok) return identity;
    const { settings, knownLooks } = moving.value;
    return accept({ ...describeSoul(identity.value), plazaUrl: settings.plazaUrl, knownLooks });
  },
  async unpack({ parcel, code }: CommandInputs["unpack-nara"]) {
    const moving = await unpackNara(parcel, code, texts());
    if (!moving.ok) return moving;
    const next = identityOf(moving.value, texts());
    if (!next.ok) return next;
    // How much a nara can remember depends on the device.
    const { memory } = await store.readSettings();
    const settings = { ...moving.value.settings, memory };
    const changed = await runner.changeIdentity(next.value, { ...moving.value, settings });
    if (!changed.ok) return changed;
    const unpacked = await unpackBelongings(runner.nara(), moving.value.belongings, texts());
    return unpacked.ok ? accept(moving.value.souvenirs) : unpacked;
  },
});
