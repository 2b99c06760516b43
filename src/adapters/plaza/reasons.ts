/** Turns what libraries and sockets report into one short sentence for a person. */
import { english, type Texts } from "../../nara/base/texts.ts";

/** Only Node has these codes, so no page shows them. */
const networkReasons: Readonly<Record<string, string>> = {
  ECONNREFUSED: "no response from",
  ENOTFOUND: "there is no such host:",
  EAI_AGAIN: "the host's name cannot be looked up:",
  ETIMEDOUT: "timed out connecting to",
  EHOSTUNREACH: "there is no route to",
  ENETUNREACH: "there is no route to",
  ECONNRESET: "the connection was cut by",
  EPIPE: "the connection was cut by",
};

export const leftReason = "left the plaza";
/**
 * A server closes WebSockets with this code if it cannot reach its broker. The reason has the details.
 * The code is from the range for private use (RFC 6455 §7.4.2).
 */
export const noBrokerCode = 4502;
/** The close codes "policy violation" and "try again later". */
export const refusalCodes: readonly number[] = [1008, 1013];

export function reasonOf(fault: unknown, { unreachable }: Texts = english): string {
  const { code, message = "" } = faultParts(fault);
  return typeof code === "number" ? unreachable.refused(code) : unreachable.lost(message);
}

/**
 * The same for the sockets of Node, which say more.
 *
 * @param address of the plaza, without credentials
 */
export function reasonOfNodeSocket(fault: unknown, address: string): string {
  const { code } = faultParts(fault);
  if (typeof code === "string") {
    const known = networkReasons[code];
    if (known !== undefined) return `${known} ${address}`;
    if (/CERT|SELF_SIGNED|ISSUER|ALTNAME|^ERR_TLS/.test(code)) {
      return `the certificate of ${address} is not valid (${code})`;
    }
    if (code === "EPROTO" || code.startsWith("ERR_SSL")) return `${address} does not speak TLS`;
  }
  return reasonOf(fault);
}

/** A server has answered the request for a WebSocket with this HTTP status. */
export const reasonOfHttpAnswer = (status: number | undefined, address: string): string =>
  `${address} answers, but not with a plaza (HTTP ${status})`;

/**
 * Why a WebSocket closed, if its `close` event says it.
 *
 * @param opened the socket was open before.
 */
export function reasonOfWebSocket(
  closed: { readonly code: number; readonly reason: string },
  opened: boolean,
  address: string,
  { unreachable }: Texts = english,
): string | undefined {
  const reason = closed.reason.replace(/[\p{C}\s]+/gu, " ").trim();
  if (closed.code === noBrokerCode) return unreachable.noBroker(reason);
  if (closed.code === 1001) return unreachable.goingAway;
  if (closed.code === 1012) return unreachable.restarting(reason);
  if (reason !== "") return unreachable.closedByPlaza(reason);
  return opened ? undefined : unreachable.nobodyAnswers(address);
}

function faultParts(fault: unknown): {
  readonly code: string | number | undefined;
  readonly message: string | undefined;
} {
  if (typeof fault !== "object" || fault === null) return { code: undefined, message: undefined };
  const code = "code" in fault ? fault.code : undefined;
  const message = "message" in fault ? fault.message : undefined;
  return {
    code: typeof code === "string" || typeof code === "number" ? code : undefined,
    message: typeof message === "string" ? message.slice(0, 120) : undefined,
  };
}
