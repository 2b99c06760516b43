/** Names the usual cause of an unexpected response, and its remedy. */

import type { ProbeError, ProbeResponse, ProbeResult } from "./client.ts";

export const loginRemedy =
  'If that is a login proxy, pass your session with --header "Cookie: …" or --header "Authorization: …".';
export const hostRemedy =
  "Set --public-url to the URL that users open, and make the proxy forward the Host header.";

export const explainResult = (result: ProbeResult): string =>
  result.ok ? explainResponse(result.value) : explainError(result.error);

function explainError({ code, message }: ProbeError): string {
  if (code === "ENOTFOUND" || code === "EAI_AGAIN")
    return "The host name does not resolve. Check its DNS record.";
  if (code === "ECONNREFUSED")
    return "The connection was refused. Check that the server and its proxy are running, and listen on this address and port (--host, --port).";
  if (isTlsFailure(code))
    return /wrong version|packet length/.test(message)
      ? "This port does not speak TLS. Enable HTTPS in the proxy, or set --tls-cert and --tls-key."
      : "The TLS handshake failed. Check that the proxy has a certificate for this host name, and allows TLS 1.2 or later.";
  return `The request failed: ${message}. Check the scheme and port, the firewall and the proxy's log.`;
}

export const isTlsFailure = (code = ""): boolean => /^(EPROTO$|ERR_SSL_)/.test(code);

function explainResponse(response: ProbeResponse): string {
  const { status, headers, body } = response;
  const got = describeStatus(response);
  if (headers.location !== undefined)
    return `Redirected to ${headers.location.split("?")[0]}. Remove the redirect, or check that URL instead. ${loginRemedy}`;
  if (status === 401 || status === 407) return `${got} A login is required. ${loginRemedy}`;
  if (status === 421 || /The origin |The Host header/.test(String(body)))
    return `${got} ${hostRemedy}`;
  if (status === 400 && /HTTPS (port|server)/.test(String(body)))
    return `${got} This port expects HTTPS. Use https:// in the URL, or in the proxy's upstream.`;
  if (status === 403 || status === 405)
    return `${got} Allow this request in the proxy's or firewall's rules. ${loginRemedy}`;
  if (status === 413) return `${got} Raise the proxy's body limit (nginx: client_max_body_size).`;
  if (status === 429) return `${got} Raise the proxy's rate limit, or try again later.`;
  if (status === 503)
    return `${got} Check that the server is running, its log, and the proxy's rate limits.`;
  if (status >= 502)
    return `${got} The proxy cannot reach the server. Check that the server is running, and the proxy's upstream address.`;
  return `${got} This is not the expected response. Make the proxy forward all paths to the server, unchanged.`;
}

/** Returns the status as a sentence, with the body if that is a short message. */
export function describeStatus({ status, headers, body }: ProbeResponse): string {
  const text = String(body).trim();
  const isMessage = headers["content-type"]?.startsWith("text/plain") && /^.{1,300}$/.test(text);
  return isMessage ? `Status ${status} ("${text}").` : `Status ${status}.`;
}
