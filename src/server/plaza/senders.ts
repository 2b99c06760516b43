/** Finds out who a message on the plaza claims to come from, for the blocklist. Nothing is verified. */
import {
  jsonKindOf,
  jsonReader,
  peek,
  plazaLimits,
  readObject,
  readString,
  skipValue,
} from "../../nara/codec/json-reader.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";

/** Other objects, such as the events in an answer, speak of other naras. Go accepts the fields in any case. */
const objectsOfSender = /^(hey_there|chau|status)$/iu;
const fieldsOfSender = /^(from|emitter|publickey)$/iu;

/** The names and keys of the sender. Fields of another type are skipped, because naras may skip them too. */
export function sendersOf(payload: Uint8Array): readonly string[] {
  const reader = jsonReader(fromUtf8(payload), plazaLimits);
  const senders: string[] = [];
  const readField = (field: string): void => {
    const kind = jsonKindOf(peek(reader));
    if (kind === "string" && fieldsOfSender.test(field)) senders.push(readString(reader));
    else if (kind === "object" && objectsOfSender.test(field)) readObject(reader, readField);
    else skipValue(reader);
  };
  if (jsonKindOf(peek(reader)) === "object") readObject(reader, readField);
  return senders;
}
