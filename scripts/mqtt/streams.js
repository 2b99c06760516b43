/**
 * Replaces `readable-stream` in the MQTT client (plugin.mjs). Implements only what the
 * pinned version of mqtt.js calls.
 */
import { Buffer } from "buffer";
import EventEmitter from "events";

/** Passes received bytes to the client, which finishes one chunk before it takes the next. */
export class Writable {
  /** @type {Uint8Array[]} */
  #waiting = [];
  #isBusy = false;
  /**
   * Set by the client.
   * @type {(chunk: Buffer, encoding: "buffer", done: () => void) => void}
   */
  _write = () => {};

  /** @param {Uint8Array} chunk */
  write(chunk) {
    this.#waiting.push(chunk);
    this.#flush();
  }

  #flush() {
    while (!this.#isBusy) {
      const chunk = this.#waiting.shift();
      if (chunk === undefined) return;
      this.#isBusy = true;
      this._write(Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length), "buffer", () => {
        this.#isBusy = false;
        if (this.#waiting.length > 0) queueMicrotask(() => this.#flush());
      });
    }
  }
}

/** Lists the packets in the client's store, which pushes one for each `_read`, and then null. */
export class Readable extends EventEmitter {
  /** @type {object | null} */
  #packet = null;
  /** Set by the store. */
  _read = () => {};

  /** @param {object | null} packet */
  push(packet) {
    this.#packet = packet;
    if (packet === null) queueMicrotask(() => this.emit("end"));
  }

  read() {
    this._read();
    return this.#packet;
  }
}
