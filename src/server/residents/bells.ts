/** Carries the bell of the post office to the village of its receiver, where a resident rings it. */
import type { Cancel } from "../../nara/base/ports.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Homes } from "../plaza/homes.ts";

/** A nara whose key is verified. */
export interface Correspondent {
  /** Base64. */
  readonly key: string;
  readonly name: string;
}

/** Tells a nara that it has mail, if it is online. @returns whether its person looks at the page */
export type Ring = (to: Correspondent) => Promise<boolean>;

export interface Bells {
  readonly ring: Ring;
  /** Offers a resident of this village. The earliest one rings. */
  ringIn(village: number, ring: Ring): Cancel;
}

export const bellTimeoutMs = 5000;
/** A request is `KEY NAME`. The answer is one byte: 1 if the person looks at the page. */
const subjectOf = (village: number): string => `bell in ${village}`;

export function createBells(bus: Bus, homes: Pick<Homes, "homeOf">): Bells {
  const served = new Set<number>();
  return {
    async ring({ key, name }) {
      const subject = subjectOf((await homes.homeOf(name)) ?? firstVillage);
      const answer = await bus.request(subject, utf8(`${key} ${name}`), 2 * bellTimeoutMs);
      return answer.ok && answer.value[0] === 1;
    },
    ringIn(village, ring) {
      // The residents of a village stop together.
      if (served.has(village)) return () => {};
      served.add(village);
      const subscription = bus.subscribe(subjectOf(village), async (message) => {
        const [key = "", name = ""] = fromUtf8(message).split(" ");
        return Uint8Array.of(Number(await ring({ key, name })));
      });
      return () => {
        served.delete(village);
        subscription.cancel();
      };
    },
  };
}
