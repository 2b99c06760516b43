/** The residents of the village of a website. New ones replace them before they remember too much. */

import type { Plaza } from "../../nara/base/ports.ts";
import { createIdentity, type Identity, mintIdentity } from "../../nara/identity/identity.ts";
import { minMemoryEvents } from "../../nara/identity/memory-bounds.ts";
import { type MemoryProfile, memoryProfile } from "../../nara/identity/memory-mode.ts";
import { villageResidentName } from "../../nara/identity/names.ts";
import { bindSoul } from "../../nara/identity/soul.ts";
import { limits } from "../base/limits.ts";
import type { VillageResidents } from "../plaza/villages.ts";
import { type Residents, type ResidentsParts, startResidents } from "./residents.ts";

/** They only need to know who is there. */
export const websiteMemory: MemoryProfile = {
  ...memoryProfile("custom"),
  maxEvents: minMemoryEvents,
};

/** Each message counts more than its length, because of the records that it causes. */
const bytesPerMessage = 2 * 1024;

export function startWebsiteResidents(
  parts: Pick<ResidentsParts, "clock" | "random" | "crypto" | "log" | "create">,
  plaza: Plaza,
): VillageResidents {
  /** Undefined after the stop. */
  let present: Residents | undefined;
  let previousStopped: Promise<unknown> | undefined;

  const start = (): Residents => {
    let heardBytes = 0;
    const residents = startResidents({
      ...parts,
      identities: Array.from({ length: limits.website.residents }, () =>
        mintVillageResident(parts.random.bytes(32)),
      ),
      guides: [],
      plaza: withListener(plaza, (bytes) => {
        heardBytes += bytes + bytesPerMessage;
        if (heardBytes < limits.website.heardBytes || present !== residents) return;
        present = start();
        previousStopped = Promise.all([previousStopped, residents.stop()]).then(() => {});
      }),
    });
    return residents;
  };

  present = start();
  return {
    joined: present.allJoined,
    // Those of another server have other souls, so these always say chau.
    async stop() {
      const last = present;
      present = undefined;
      await Promise.all([previousStopped, last?.stop()]);
    },
  };
}

/** The same plaza, which also reports the length of each message that arrives. */
const withListener = (plaza: Plaza, onMessage: (bytes: number) => void): Plaza => ({
  address: plaza.address,
  connect: (attempt) =>
    plaza.connect({
      ...attempt,
      onFrame(frame) {
        attempt.onFrame(frame);
        onMessage(frame.payload.length);
      },
    }),
});

/** @param fingerprint 32 random bytes */
function mintVillageResident(fingerprint: Uint8Array): Identity {
  const minted = mintIdentity(fingerprint);
  const name = villageResidentName(minted.name);
  return { ...createIdentity(bindSoul(minted.soul.seed, name), name), isNewborn: true };
}
