/** The first contact with a deployment: HTTPS, and whether the server responds. */

import { randomUUID } from "node:crypto";
import type { PeerCertificate } from "node:tls";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { dayMs } from "../../relay/base/limits.ts";
import { hostOfUrl, isPublicOrigin, scopeOf } from "../../relay/base/network-address.ts";
import {
  type Diagnostics,
  diagnosticsPath,
  diagnosticsSchema,
} from "../../relay/web/diagnostics.ts";
import { viewAt } from "../../shared/addresses.ts";
import {
  type Capability,
  capabilitiesHeader,
  parseCapabilities,
} from "../../shared/capabilities.ts";
import { serverHeader } from "../../shared/proxies.ts";
import {
  createProbeClient,
  type ProbeClient,
  type ProbeRequest,
  type ProbeResponse,
  type ProbeResult,
  type ProbeSettings,
} from "./client.ts";
import { explainResult, isTlsFailure, loginRemedy } from "./explanations.ts";
import { fail, pass, skip, summarise, type Verdict, warn } from "./verdict.ts";

export type DoctorClock = Pick<Clock, "nowNs" | "after">;

/** What the checks know about a server that has responded. */
export interface Deployment {
  readonly clock: DoctorClock;
  readonly settings: ProbeSettings;
  readonly client: ProbeClient;
  readonly diagnostics: Diagnostics;
  /** The response of `/healthz`. */
  readonly health: ProbeResult;
  /** The IP address to which the doctor has connected. */
  readonly remoteAddress: string;
}

interface FirstContact {
  readonly https: Verdict;
  readonly server: Verdict;
  /** Undefined if the server cannot be reached. */
  readonly deployment?: Deployment;
}

export async function contactDeployment(
  url: URL,
  headers: Readonly<Record<string, string>>,
  clock: DoctorClock,
): Promise<FirstContact> {
  const { origin } = url;
  const first = await createProbeClient({ origin, headers }).request("/healthz");
  const secureUrl = findHttpsRedirect(url, first);
  if (secureUrl !== undefined) return contactDeployment(secureUrl, headers, clock);
  const https = await checkHttps(url, first, clock);

  // A bad certificate should not hide other faults, but an unverified peer gets no credentials.
  const isUnverified = !first.ok && certificateRemedy(first.error.code) !== undefined;
  const settings = isUnverified ? { origin, rejectUnauthorized: false } : { origin, headers };
  const client = createProbeClient(settings);
  const health = isUnverified ? await client.request("/healthz") : first;
  if (!health.ok) return { https, server: fail(explainResult(health)) };

  const subPath = viewAt(url.pathname)
    ? undefined
    : fail(
        `nara-tab cannot run below a sub-path (${url.pathname}). Serve it at the root of its own host name.`,
      );
  const reading = await readDiagnostics(settings);
  if (!reading.ok)
    return { https, server: subPath ?? fail(explainNoDiagnostics(reading.error, health.value)) };
  const { diagnostics, response } = reading.value;
  const { remoteAddress } = response;
  const deployment = { clock, settings, client, diagnostics, health, remoteAddress };
  const findings = [subPath, await checkReadiness(client), await checkInstances(deployment)];
  const program = diagnostics.storage === "none" ? "relay" : "server";
  return {
    https,
    server: summarise(findings, `The ${program} at ${origin} is ready.`),
    deployment,
  };
}

export interface DiagnosticsReading {
  readonly diagnostics: Diagnostics;
  readonly response: ProbeResponse;
  /** False if a cache has responded, so that the values describe another request. */
  readonly isFresh: boolean;
  readonly hasQuery: boolean;
}

/** The error is what came instead. */
export async function readDiagnostics(
  settings: ProbeSettings,
  request?: ProbeRequest,
): Promise<Result<DiagnosticsReading, ProbeResult>> {
  const nonce = randomUUID();
  const query = new URLSearchParams({ nonce, origin: settings.origin });
  const result = await createProbeClient(settings).request(`${diagnosticsPath}?${query}`, request);
  if (!result.ok) return err(result);
  const response = result.value;
  const diagnostics = parseJsonAs(diagnosticsSchema, String(response.body));
  if (diagnostics === undefined) return err(result);
  const hasQuery = diagnostics.nonce === nonce;
  return ok({ diagnostics, response, hasQuery, isFresh: hasQuery || response.isFresh });
}

/** Like `readDiagnostics`, for checks that a cached response would mislead. */
export async function readFreshDiagnostics(
  ...request: Parameters<typeof readDiagnostics>
): Promise<Result<DiagnosticsReading, Verdict>> {
  const reading = await readDiagnostics(...request);
  if (!reading.ok) return err(fail(`${diagnosticsPath}: ${explainResult(reading.error)}`));
  return reading.value.isFresh
    ? reading
    : err(skip(`Not checked, because ${diagnosticsPath} comes from a cache.`));
}

export const offers = ({ health }: Deployment, capability: Capability): boolean =>
  health.ok && parseCapabilities(String(health.value.headers[capabilitiesHeader])).has(capability);

export function isLoopbackOrigin(origin: string): boolean {
  const host = hostOfUrl(new URL(origin));
  return /(^|\.)localhost$/.test(host) || scopeOf(host) === "loopback";
}

function findHttpsRedirect(url: URL, result: ProbeResult): URL | undefined {
  const location = (result.ok && result.value.headers.location) || "";
  if (url.protocol !== "http:" || !URL.canParse(location)) return undefined;
  const { protocol, hostname, pathname, origin } = new URL(location);
  const isUpgrade = protocol === "https:" && hostname === url.hostname && pathname === "/healthz";
  return isUpgrade ? new URL(origin + url.pathname) : undefined;
}

async function checkHttps(url: URL, result: ProbeResult, clock: DoctorClock): Promise<Verdict> {
  if (!result.ok) {
    const { code, message } = result.error;
    const remedy = certificateRemedy(code);
    if (remedy !== undefined) return fail(`The certificate is invalid (${message}). ${remedy}`);
    return isTlsFailure(code)
      ? fail(explainResult(result))
      : skip("Not checked, because there is no connection.");
  }
  const { certificate } = result.value;
  if (certificate === undefined) return judgePlainHttp(url.origin);
  const verdict = judgeExpiry(certificate, msOf(clock.nowNs()));
  if (verdict.status !== "ok" || url.port !== "") return verdict;
  const plain = await createProbeClient({ origin: `http://${url.host}` }).request("/");
  return plain.ok && plain.value.isFresh
    ? warn(
        "The app is also served over plain HTTP, where users get a second nara. Redirect HTTP to HTTPS.",
      )
    : verdict;
}

export function judgePlainHttp(origin: string): Verdict {
  if (isLoopbackOrigin(origin)) return skip("Not used, and not needed on this machine.");
  return (isPublicOrigin(origin) ? fail : warn)(
    "Without HTTPS, there is no installation, offline use or notifications. Use an HTTPS proxy, or --tls-cert and --tls-key.",
  );
}

/** ACME clients renew when a third of the lifetime is left, and that lifetime may be only hours. */
export function judgeExpiry(
  certificate: Pick<PeerCertificate, "valid_from" | "valid_to">,
  nowMs: number,
): Verdict {
  const [fromMs, toMs] = [Date.parse(certificate.valid_from), Date.parse(certificate.valid_to)];
  const date = new Date(toMs).toISOString().slice(0, 10);
  return toMs - nowMs < Math.min(14 * dayMs, (toMs - fromMs) / 6)
    ? warn(`The certificate expires on ${date}. Renew it.`)
    : pass(`The certificate is valid until ${date}.`);
}

/** Returns undefined unless the code is one of OpenSSL's or Node's verification errors. */
function certificateRemedy(code = ""): string | undefined {
  if (code === "CERT_HAS_EXPIRED") return "Renew it.";
  if (code === "CERT_NOT_YET_VALID") return "Check the clocks of this machine and of the issuer.";
  if (code === "ERR_TLS_CERT_ALTNAME_INVALID") return "Get a certificate for this host name.";
  return /CERT|^UNABLE_TO_|^INVALID_(CA|PURPOSE)$/.test(code) && !isTlsFailure(code)
    ? "Serve the full chain of a public CA. If your devices trust a private CA, name its file in NODE_EXTRA_CA_CERTS."
    : undefined;
}

function explainNoDiagnostics(result: ProbeResult, health: ProbeResponse): string {
  if (!result.ok) return explainResult(result);
  const { status, headers } = result.value;
  // A second "?" means that our URL is only a parameter of another, as in a redirect to a login.
  if (headers.location?.includes(`${diagnosticsPath}?`) && !/\?.*\?/.test(headers.location))
    return `Requests are redirected to ${headers.location.split(diagnosticsPath)[0] || "themselves"}. Check that URL instead, or remove the redirect. If it is a redirect loop, make the CDN connect to your proxy over HTTPS.`;
  if (status !== 200 && status !== 404) return explainResult(result);
  if (capabilitiesHeader in health.headers)
    return `/healthz works, but ${diagnosticsPath} does not (status ${status}). Make the proxy forward all paths, and use the doctor of the server's version. ${loginRemedy}`;
  return `The response (status ${status}) is not from a nara-tab server of this version. Make the proxy forward all paths to it, unchanged and without a sub-path. ${loginRemedy}`;
}

async function checkReadiness(client: ProbeClient): Promise<Verdict | undefined> {
  const result = await client.request("/readyz");
  if (result.ok && result.value.status === 200) return undefined;
  if (!result.ok || result.value.status !== 503 || !(serverHeader in result.value.headers))
    return warn(`Its readiness is unknown. /readyz: ${explainResult(result)}`);
  const outages = String(result.value.body).trim().split("\n");
  return fail(`It is not ready: ${outages.join(", ")}. Its log names the cause.`);
}

const loadBalancerSamples = 6;

async function checkInstances({ settings, diagnostics }: Deployment): Promise<Verdict | undefined> {
  for (let sample = 0; sample < loadBalancerSamples; sample++) {
    const reading = await readDiagnostics(settings);
    if (!reading.ok) return fail(`Only some requests succeed. ${explainResult(reading.error)}`);
    const { instance, storage, build } = reading.value.diagnostics;
    if (instance === diagnostics.instance) continue;
    if (storage !== "nats" || diagnostics.storage !== "nats")
      return fail(
        "Several independent servers share this URL. Run only one, or cluster them with --nats.",
      );
    if (build !== diagnostics.build)
      return fail("The cluster's servers run different builds. Upgrade all of them.");
  }
  return undefined;
}
