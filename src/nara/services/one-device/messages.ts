/**
 * The message with which a device says when it opened a soul. Only devices with the same soul read
 * it. Its topic contains a hash of the soul's public key, so other naras never receive it. The
 * reference does not know it.
 */
import { accept } from "../../base/outcome.ts";
import { decodeGo, safeInt, struct, text, type ValueOf } from "../../codec/go-types.ts";
import { hashId } from "../../codec/hash-id.ts";
import { utf8 } from "../../codec/utf8.ts";
import { type Behaviour, behaviour, type Envelope, type Self } from "../../runtime/behaviour.ts";
import { onlyInRuntimeMessages } from "../../runtime/message.ts";
import { notRetained, once, signed, toPlaza, verified } from "../../runtime/stages.ts";

const openingFields = {
  /** A unique id for each time that a device opens the soul. */
  opening: text,
  /** How long ago that was, when the message was sent. */
  ageMs: safeInt,
  /** The earlier opening whose device must stop; "" for none. */
  replaces: text,
};
const signedOpening = struct({ ...openingFields, signature: text });
export type Opening = Omit<ValueOf<typeof signedOpening>, "signature">;

/** @param publicKey base64 */
export const openingTopic = (publicKey: string): string => `nara/opening/${hashId(publicKey)}`;

export function openingMessage(me: Pick<Self, "name" | "publicKey">): Behaviour<Opening> {
  const topic = openingTopic(me.publicKey);
  const envelope: Envelope<Opening> = {
    id: ({ payload }) => hashId(signedText(payload)),
    signedBytes: ({ payload }) => utf8(signedText(payload)),
    encode: ({ payload, signature }) => signedOpening.print({ ...payload, signature }),
    decode(source, { atNs }) {
      const read = decodeGo(signedOpening, source);
      if (!read.ok) return read;
      const { signature, ...payload } = read.value;
      const message = {
        ...onlyInRuntimeMessages,
        kind: "opening",
        id: hashId(signedText(payload)),
        tsNs: atNs,
        from: me.name,
        payload,
        signature,
      };
      return accept({ message, signedBytes: utf8(signedText(payload)) });
    },
  };
  return behaviour<Opening>("opening", {
    envelope,
    plaza: { filter: topic, topic: () => topic, qos: 1 },
    emit: [signed, toPlaza],
    receive: [notRetained, verified(() => ({ publicKey: me.publicKey })), once],
  });
}

const signedText = ({ opening, ageMs, replaces }: Opening): string =>
  ["nara opening v1", opening, ageMs, replaces].join("\n");
