/**
 * A nara runs on one device at a time: the one that opened it last. All others must stop
 * (docs/explanation/devices.md).
 *
 * | received message | what this device does |
 * |---|---|
 * | an opening before its own | tells that device to stop |
 * | a later opening | says when it opened the soul itself, so that the later device notices it |
 * | the order to stop | stops |
 *
 * Devices compare how long ago they opened the soul, because their clocks may be wrong.
 */
import { bytesToHex } from "@noble/hashes/utils.js";
import { msOf } from "../base/nanoseconds.ts";
import { accept } from "../base/outcome.ts";
import { decodeGo, safeInt, struct, text, type ValueOf } from "../codec/go-types.ts";
import { hashId } from "../codec/hash-id.ts";
import { utf8 } from "../codec/utf8.ts";
import {
  type Behaviour,
  behaviour,
  type Envelope,
  onlyInRuntimeMessages,
  type Self,
} from "../runtime/behaviour.ts";
import { builtInService } from "../runtime/service.ts";
import { notRetained, once, signed, toPlaza, verified } from "../runtime/stages.ts";

/** A message may be lost, so it is repeated. */
const repeatEveryMs = 120_000;
/**
 * A message is a little older than it says when it arrives. With this tolerance, the later device
 * always recognises the earlier one. If both opened the soul within this time, both may tell the other
 * one to stop. Then the larger opening stays. It starts with a timestamp, so that is usually the later one.
 */
const toleranceMs = 2000;

export const oneDeviceService = builtInService({
  name: "one-device",
  setup(nara) {
    const message = nara.register(openingMessage(nara.me));
    const { onReplaced } = nara.settings;
    if (onReplaced === undefined) return {};
    const { clock } = nara;
    const openedNs = clock.nowNs();
    const opening =
      msOf(openedNs).toString(16).padStart(12, "0") + bytesToHex(nara.random.bytes(10));
    const openedMs = clock.monotonicMs();
    /** Monotonic time stands still while some machines sleep, and the wall clock may be set back. */
    const ageMs = (): number =>
      Math.round(Math.max(clock.monotonicMs() - openedMs, msOf(clock.nowNs() - openedNs)));
    /** The last opening that this device replaced. */
    let replaced = "";

    const tell = (replaces: string, inReplyTo: string): void => {
      nara.emit(message, { opening, ageMs: ageMs(), replaces }, { inReplyTo });
    };

    nara.on(message, ({ payload: other }) => {
      if (other.opening === opening) return;
      const isEarlier = other.ageMs + toleranceMs > ageMs();
      if (other.replaces === opening) {
        const hasOrderedStop = replaced === other.opening;
        const winsTie = (isEarlier || hasOrderedStop) && opening > other.opening;
        if (!winsTie) onReplaced();
        if (!winsTie || hasOrderedStop) return;
      }
      if (isEarlier) replaced = other.opening;
      tell(isEarlier ? other.opening : "", other.opening);
    });
    nara.plaza.onOpen(() => tell("", ""));
    return {
      start() {
        nara.every(
          () => repeatEveryMs,
          () => tell("", ""),
        );
      },
    };
  },
});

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

/**
 * The message with which a device says when it opened a soul. Only devices with the same soul read
 * it. Its topic contains a hash of the soul's public key, so other naras never receive it. The
 * reference does not know it.
 */
function openingMessage(me: Pick<Self, "name" | "publicKey">): Behaviour<Opening> {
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
