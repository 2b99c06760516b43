/**
 * All kinds of events, by their names (docs/reference/protocol/events-and-ledger.md §1). On the wire, the name is
 * in the field `svc`.
 */
import type { ValueOf } from "../codec/go-types.ts";
import { chau } from "./chau.ts";
import { checkpoint } from "./checkpoint.ts";
import { heyThere } from "./hey-there.ts";
import { observation } from "./observation.ts";
import { ping } from "./ping.ts";
import { seen } from "./seen.ts";
import { social } from "./social.ts";

export const eventKinds = {
  social,
  ping,
  observation,
  "hey-there": heyThere,
  chau,
  seen,
  checkpoint,
};

export type EventKindName = keyof typeof eventKinds;
export type Payloads = {
  readonly [Name in EventKindName]: ValueOf<(typeof eventKinds)[Name]["payload"]>;
};
export type EventPayload = Payloads[EventKindName];

export const isEventKindName = (name: string): name is EventKindName =>
  Object.hasOwn(eventKinds, name);
