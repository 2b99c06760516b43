/** Fetches what the server's operator has configured: contact, terms of use and domains. */
import { type OperatorInfo, operatorPath } from "../../shared/server-contract.ts";
import { fetchText, hasServer } from "../../worker/base/own-server.ts";
import { parseJson } from "../browser/page-storage.ts";

/**
 * Resolves with undefined if the request fails. The JSON is not validated, because it comes from
 * the same server as the app's code.
 */
export async function fetchOperatorInfo(): Promise<OperatorInfo | undefined> {
  if (!hasServer) return {};
  const response = await fetchText(operatorPath);
  if (response?.status !== 200) return undefined;
  return parseJson(response.text) as OperatorInfo | undefined;
}

/** Returns the server's main origin if this page is on a secondary domain. */
export const findMainOrigin = ({ domains }: OperatorInfo = {}): string | undefined =>
  domains?.secondary.includes(location.origin) ? domains.main : undefined;
