/** What the sky can draw. These types know nothing about the protocol, or about whose map it is. */
import type { EventCategory } from "../../../../../worker/protocol.ts";

/** A colour, named after the event category that has it. */
export type SkyTone = EventCategory;

/** Where a nara is, as seen from the centre. */
export interface Bearing {
  readonly rttMs: number;
  /** In radians. */
  readonly direction: number;
}

export interface Badge {
  readonly text: string;
  readonly tone: SkyTone;
}

export interface SkyNode {
  /** The nara's name, which identifies the node and selects its creature. */
  readonly name: string;
  readonly label: string;
  /** A second line, such as "4 ms". A badge replaces it. */
  readonly note?: string | undefined;
  /** Undefined if the position means nothing. */
  readonly bearing?: Bearing | undefined;
  /** Its index on a round trip from the centre, if one is shown. */
  readonly stop?: number | undefined;
  /** True for the naras beyond a partition. */
  readonly isSeparated?: boolean | undefined;
  readonly isAsleep?: boolean | undefined;
  readonly badge?: Badge | undefined;
  readonly ring?: SkyTone | undefined;
}

/** An arrow that stays. */
export interface SkyLink {
  readonly from: string;
  readonly to: string;
  readonly tone: SkyTone;
}

/** Something that happens, and is shown for a few seconds. */
export type SkySignal = {
  readonly from: string;
  readonly tone: SkyTone;
  readonly label?: string | undefined;
  /** Routine signals are the first to be left out when the sky is busy. */
  readonly importance: "routine" | "notable";
} & (
  | { readonly type: "ripple" }
  /** A blocked flight ends at the partition. */
  | { readonly type: "flight"; readonly to: string; readonly isBlocked?: boolean }
  /** Only the label, beside `from`. */
  | { readonly type: "remark"; readonly about?: string | undefined }
);
