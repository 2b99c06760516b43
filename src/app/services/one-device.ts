/**
 * Ensures that a soul runs on only one device: the device that opened it last. All others must stop
 * (docs/explanation/user-data.md). An opening is one start of the soul on a device. Each device
 * announces its opening on the plaza.
 *
 * | received message | what this device does |
 * |---|---|
 * | an opening earlier than its own | orders the sender to stop |
 * | an opening later than its own | announces its own opening, so that the sender can order it to stop |
 * | an order to stop | stops |
 *
 * Devices compare the ages of their openings, and not timestamps, because their clocks may be
 * skewed.
 */
import { bytesToHex } from "@noble/hashes/utils.js";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { ok } from "../../nara/base/result.ts";
import { decodeGo, safeInt, struct, text, type ValueOf } from "../../nara/codec/go-types.ts";
import { hashId } from "../../nara/codec/hash-id.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import {
  type Behaviour,
  behaviour,
  type Envelope,
  onlyInRuntimeMessages,
  type Self,
} from "../../nara/runtime/behaviour.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { notRetained, once, signed, toPlaza, verified } from "../../nara/runtime/stages.ts";
import { appPorts } from "../base/app-ports.ts";

/** The announcement is repeated at this interval, because messages can be lost. */
const repeatEveryMs = 120_000;
/**
 * The tolerance for comparing ages. An age is measured when the message is sent, so it is too small
 * by the time it arrives. The tolerance is added to each received age.
 * If two devices opened the soul within the tolerance, each may order the other to stop. The
 * greater opening id then wins. Ids start with a timestamp, so that is usually the later opening.
 */
const toleranceMs = 2000;

export const oneDeviceService = builtInService({
  name: "one-device",
  needs: { ports: appPorts },
  setup(nara, { ports }) {
    const message = nara.register(openingMessage(nara.me));
    const { onReplaced } = ports;
    if (onReplaced === undefined) return {};
    const { clock } = nara;
    const openedNs = clock.nowNs();
    const opening =
      msOf(openedNs).toString(16).padStart(12, "0") + bytesToHex(nara.random.bytes(10));
    const openedMs = clock.monotonicMs();
    /**
     * Returns the age of this opening. Uses the larger of two measurements, because the monotonic
     * clock stops while some machines sleep, and the wall clock can be set back.
     */
    const ageMs = (): number =>
      Math.round(Math.max(clock.monotonicMs() - openedMs, msOf(clock.nowNs() - openedNs)));
    /** The id of the last opening that this device ordered to stop. */
    let replaced: string | undefined;

    const announce = (inReplyTo?: string, replaces?: string): void => {
      nara.emit(message, { opening, ageMs: ageMs(), replaces: replaces ?? "" }, { inReplyTo });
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
      announce(other.opening, isEarlier ? other.opening : undefined);
    });
    nara.plaza.onOpen(() => announce());
    return {
      start() {
        nara.every(
          () => repeatEveryMs,
          () => announce(),
        );
      },
    };
  },
});

const openingFields = {
  /** A unique id for each start of the soul on a device. */
  opening: text,
  /** The age of the opening when the message was sent. */
  ageMs: safeInt,
  /** The id of the opening whose device must stop, or "" for none. */
  replaces: text,
};
const signedOpening = struct({ ...openingFields, signature: text });
export type Opening = Omit<ValueOf<typeof signedOpening>, "signature">;

/** Returns the topic on which the devices of one soul communicate. `publicKey` is base64. */
export const openingTopic = (publicKey: string): string => `nara/opening/${hashId(publicKey)}`;

/**
 * Declares the message that announces an opening. Its topic contains a hash of the soul's public
 * key, so only devices with the same soul subscribe to it. The Go reference implementation has no
 * such message.
 */
function openingMessage(me: Pick<Self, "name" | "publicKey">): Behaviour<Opening> {
  const topic = openingTopic(me.publicKey);
  const envelope: Envelope<Opening> = {
    id: ({ payload }) => hashId(signedText(payload)),
    signedBytes: ({ payload }) => utf8(signedText(payload)),
    encode: ({ payload, signature }) => signedOpening.print({ ...payload, signature }),
    decode(source, { atNs }) {
      const decoded = decodeGo(signedOpening, source);
      if (!decoded.ok) return decoded;
      const { signature, ...payload } = decoded.value;
      const message = {
        ...onlyInRuntimeMessages,
        kind: "opening",
        id: hashId(signedText(payload)),
        tsNs: atNs,
        from: me.name,
        payload,
        signature,
      };
      return ok({ message, signedBytes: utf8(signedText(payload)) });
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
