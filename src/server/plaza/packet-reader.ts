/**
 * Reads the MQTT packets of a client. `mqtt-packet` would collect up to 256 MB of one packet, so the length
 * is checked first, and it gets only whole packets.
 */
import mqttPacket, { type Packet } from "mqtt-packet";
import { readPacketHeader } from "../../adapters/plaza/packet-splitter.ts";
import { errorMessage } from "../../nara/base/error-message.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { createByteQueue } from "../../tunnel/byte-queue.ts";
import { limits } from "../base/limits.ts";
import type { MqttError } from "./mqtt5.ts";

export interface PacketReader {
  push(bytes: Uint8Array): void;
  /**
   * Undefined until a packet is complete. After a refusal, close the connection. A PUBLISH that is `too large`
   * is skipped instead, because others can make a Go nara publish long answers.
   */
  next(): Outcome<Packet | "too large" | undefined, MqttError>;
  /** Bytes that are kept until their packet is complete. */
  unfinishedBytes(): number;
}

/** A CONNECT with a name, a user and a password of a kilobyte each, or the filters of a nara. */
const maxOtherBytes = 4 * 1024;
/** The first byte of a PUBLISH, without its flags (MQTT 3.1.1 §3.3.1). */
const publishByte = 0x30;

export function createPacketReader(): PacketReader {
  const waiting = createByteQueue();
  const parser = mqttPacket.parser();
  let bytesToSkip = 0;
  let parsed: Outcome<Packet, MqttError> | undefined;
  parser.on("packet", (packet) => {
    parsed = accept(packet);
  });
  parser.on("error", (error) => {
    parsed = malformed(errorMessage(error));
  });

  const parse = ({ buffer, byteOffset, length }: Uint8Array): Outcome<Packet, MqttError> => {
    try {
      parser.parse(Buffer.from(buffer, byteOffset, length));
    } catch {
      // The parser reads past the end of truncated MQTT 5 properties.
      parsed = undefined;
    }
    const result = parsed ?? malformed("Packet too short");
    parsed = undefined;
    return result;
  };

  return {
    unfinishedBytes: waiting.length,
    push(bytes) {
      const skipped = Math.min(bytesToSkip, bytes.length);
      bytesToSkip -= skipped;
      waiting.push(bytes.subarray(skipped));
    },
    next() {
      const header = readPacketHeader(waiting.at);
      if (header === "malformed") return malformed("Invalid length");
      if (header === "unfinished") return accept(undefined);
      const length = header.headerBytes + header.bodyBytes;
      const first = waiting.at(0) ?? 0;
      const maxBytes =
        (first & 0xf0) === publishByte ? limits.connection.packetBytes : maxOtherBytes;
      if (length > maxBytes) {
        const needsNoAnswer = (first & 0xf6) === publishByte;
        const reason = `a packet of ${length} bytes; ${maxBytes} are allowed`;
        if (!needsNoAnswer) return refuse({ code: "packetTooLarge", reason });
        bytesToSkip = length - waiting.take(length).length;
        return accept("too large");
      }
      if (waiting.length() < length) return accept(undefined);
      return parse(waiting.take(length));
    },
  };
}

const malformed = (detail: string) =>
  refuse<MqttError>({ code: "malformedPacket", reason: `malformed MQTT packet (${detail})` });
