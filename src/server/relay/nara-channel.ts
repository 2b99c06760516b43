import type { RequestHead } from "../../tunnel/frames.ts";
import type { Exchange, ExchangeListener, OpenOptions } from "../../tunnel/streams.ts";

/** Sends requests to one nara, through a tunnel or a bus. */
export interface NaraChannel {
  /** Undefined when the request is invalid or the channel has ended. */
  open(
    head: RequestHead,
    listener: ExchangeListener,
    options?: Pick<OpenOptions, "onEnded">,
  ): Exchange | undefined;
}
