/**
 * Why a nara is not connected, in English. The texts may be technical, because they appear only on
 * the Network page, in Settings and in logs.
 */
import type { ErrorTexts } from "../nara/base/failure.ts";
import type { MeshError, PlazaError } from "../nara/base/ports.ts";
import { blockedReason } from "./server-contract.ts";

const connackReasons = [
  undefined,
  "the plaza does not support MQTT 3.1.1",
  "the plaza rejected the client ID",
  "the server cannot reach its broker",
  "wrong username or password",
  "not authorised: missing or wrong username or password",
] as const;

export const connectionErrors: ErrorTexts<PlazaError | MeshError> = {
  "turned-off": "the plaza is turned off",
  refused: ({ returnCode }) =>
    connackReasons[returnCode] ?? `the plaza refused the connection (code ${returnCode})`,
  "no-broker": ({ detail }) => `${connackReasons[3]}${detail && `: ${detail}`}`,
  "no-response": ({ address }) => `no response from ${address}`,
  timeout: ({ address }) => `timed out connecting to ${address}`,
  silent: "the plaza stopped responding",
  "going-away": "the plaza's server is shutting down",
  restarting: ({ detail }) => detail || "the plaza's server is restarting",
  closed: ({ detail }) => detail,
  blocked: ({ contact }) => blockedReason(contact),
  lost: ({ detail }) => `the connection to the plaza was lost${detail && ` (${detail})`}`,
  "no-mesh": ({ detail }) => detail,
};
