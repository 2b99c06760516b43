/** What a nara knows about another one. services/presence/neighbourhood.ts keeps these. */

import type { Life } from "../life/lives.ts";
import type { RoundTrip } from "./life-record.ts";
import type { NaraStatus } from "./status.ts";

export interface Neighbour {
  readonly name: string;
  /** What it has published about itself, without `observations`. `publicKey` is the pinned key. */
  readonly status: NaraStatus;
  /** A copy of `Lives.lifeOf` from its last change. The uptime changes each second, so it is left out. */
  readonly life: Omit<Life, "totalUptimeS">;
  /** Undefined until this nara has timed a request to it. */
  readonly roundTrip?: RoundTrip;
  /** It answered a hey_there of this nara. */
  readonly greetedMe: boolean;
}

export const isOnline = ({ life }: Pick<Neighbour, "life">): boolean => life.online === "ONLINE";

/** Whether it has sent its Status in a howdy or newspaper. Every Status contains a version. */
export const hasToldStatus = ({ status }: Neighbour): boolean => status.version !== "";
