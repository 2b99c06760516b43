/** What the server tells its users about its operator. */

/** The JSON at `operatorPath`. The server has validated both values. */
export interface OperatorInfo {
  /** An email address, or an http or https URL. */
  readonly contact?: string | undefined;
  readonly termsUrl?: string | undefined;
}

export const operatorPath = "operator.json";

const blocked = "blocked by the operator of this server";
/** `blockedReason` must fit into the 123 bytes of a WebSocket close frame. */
export const maxContactLength = 80;

/** The reason with which the server closes the connections of a blocked user. */
export const blockedReason = (contact: string | undefined): string =>
  contact === undefined ? blocked : `${blocked}: ${contact}`;

/** Returns undefined for any other reason. */
export const parseBlockedReason = (reason: string): Pick<OperatorInfo, "contact"> | undefined =>
  reason.startsWith(blocked)
    ? { contact: reason.slice(`${blocked}: `.length) || undefined }
    : undefined;
