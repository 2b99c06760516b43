/** Checks that the proxy passes on the methods, bodies, cookies and headers that pages rely on. */

import { randomBytes } from "node:crypto";
import { maxWrappedSoulBytes } from "../../nara/base/limits.ts";
import { cookieName } from "../../relay/web/cookie-routes.ts";
import { recoveryCookiePath } from "../../shared/addresses.ts";
import { capabilitiesHeader } from "../../shared/capabilities.ts";
import { reconnectPath, serverHeader } from "../../shared/proxies.ts";
import { operatorPath, strangerPolicyHeader } from "../../shared/server-contract.ts";
import type { ProbeResponse, ProbeResult } from "./client.ts";
import { type Deployment, offers, readDiagnostics } from "./deployment.ts";
import { explainResult } from "./explanations.ts";
import { findBlockingDirective } from "./security-policy.ts";
import { fail, groupByFinding, pass, skip, summarise, type Verdict, warn } from "./verdict.ts";
import { judgeFailedUpgrade } from "./web-socket-checks.ts";

const expectStatus = (result: ProbeResult, ...statuses: readonly number[]): Verdict | undefined =>
  result.ok && statuses.includes(result.value.status) ? undefined : fail(explainResult(result));

/** None of these requests stores anything: the key is random, and belongs to nobody. */
export async function checkRequests(deployment: Deployment): Promise<Verdict> {
  const { client, settings, diagnostics } = deployment;
  const { origin } = settings;
  const key = randomBytes(32).toString("hex");
  const cookiePath = `/${recoveryCookiePath(new URL(origin))}`;
  const findings: [string, Verdict | undefined][] = [];
  const send = async (method: string, path: string, statuses: number[], body = "") => {
    const headers = { origin, cookie: `${cookieName}=${key}` };
    const result = await client.request(path, { method, headers, body });
    const lacksOrigin = result.ok && result.value.isFresh && result.value.status === 403;
    const finding = lacksOrigin
      ? fail("The proxy must forward the Origin header unchanged.")
      : expectStatus(result, ...statuses);
    findings.push([`${method} ${path.replace(key, "…")}`, finding]);
    return result.ok && finding === undefined ? result.value : undefined;
  };

  await send("HEAD", "/healthz", [200]);
  await send("GET", `/${operatorPath}`, [200]);
  await send("GET", `/${reconnectPath}`, [303]);
  await send("DELETE", cookiePath, [204]);
  const read = await send("POST", cookiePath, [204, 410]);
  if (diagnostics.storage !== "none") {
    await send("GET", `/rendezvous/${key}`, [204]);
    await send("GET", `/recovery/souls/${key}`, [410]);
    const written = await send("PUT", cookiePath, [204], key);
    if (read?.status === 204 || (written && !String(written.headers["set-cookie"]).includes(key)))
      findings.push([
        cookiePath,
        fail("The recovery cookie is lost. The proxy must forward Cookie and Set-Cookie."),
      ]);
  }
  return summarise(
    [...groupByFinding(findings), await checkUpload(deployment)],
    "Methods, query strings and bodies reach the server.",
  );
}

async function checkUpload({ settings }: Deployment): Promise<Verdict | undefined> {
  const body = "x".repeat(maxWrappedSoulBytes);
  const reading = await readDiagnostics(settings, { method: "PUT", body });
  if (!reading.ok) return fail(`PUT with ${body.length} bytes: ${explainResult(reading.error)}`);
  if (!reading.value.hasQuery)
    return fail("The proxy drops query strings, which select the village. Forward the whole URL.");
  return reading.value.diagnostics.bodyBytes === body.length
    ? undefined
    : fail("The proxy drops or changes request bodies. Forward them unchanged.");
}

export async function checkHeaders({ client, health, settings }: Deployment): Promise<Verdict> {
  // A worker obeys the policy of its own script, and this one opens the WebSockets.
  const [page, worker] = await Promise.all([
    client.request("/"),
    client.request("/nara-worker.js"),
  ]);
  const isAnnounced = [serverHeader, capabilitiesHeader, strangerPolicyHeader].every(
    (name) => health.ok && name in health.value.headers,
  );
  return summarise(
    [
      isAnnounced
        ? undefined
        : fail(
            "/healthz lacks the nara-* headers, from which pages learn the server's features. The proxy must forward that path and its headers, not answer it.",
          ),
      page.ok && page.value.status === 200
        ? judgePolicies(
            policiesOf(page.value),
            worker.ok ? policiesOf(worker.value) : [],
            settings.origin,
          )
        : skip("The page's headers were not checked, because it does not load."),
    ],
    "The server's capabilities and security policy arrive.",
  );
}

/** Browsers enforce every policy of a response. Node joins them with commas. */
const policiesOf = ({ headers }: ProbeResponse): readonly string[] =>
  headers["content-security-policy"]?.toString().split(",") ?? [];

function judgePolicies(
  ofPage: readonly string[],
  ofWorker: readonly string[],
  origin: string,
): Verdict | undefined {
  const remedy = "Make the proxy forward the server's policy, and add none.";
  const [blocking] = [...ofPage, ...ofWorker].flatMap(
    (policy) => findBlockingDirective(policy, origin) ?? [],
  );
  if (blocking !== undefined)
    return fail(
      `A Content-Security-Policy blocks ${blocking.url} (${blocking.directive}). ${remedy}`,
    );
  // Only the server knows the hash of the page's inline script.
  return ofPage.length === 1 && ofPage[0]?.includes("'sha256-")
    ? undefined
    : warn(`The Content-Security-Policy is missing or changed. ${remedy}`);
}

export async function checkEmbeds(deployment: Deployment): Promise<Verdict> {
  if (!offers(deployment, "embeds")) return skip("The server announces no embeds.");
  const { client } = deployment;
  const path = `/embed/doctor-${randomBytes(8).toString("hex")}`;
  const frame = await client.request(path);
  if (!frame.ok || frame.value.status !== 200) return fail(`/embed/…: ${explainResult(frame)}`);
  const isFramingBlocked =
    "x-frame-options" in frame.value.headers ||
    policiesOf(frame.value).some((policy) => /frame-ancestors '(none|self)'\s*(;|$)/.test(policy));
  const news = await client.request(`${path}/news`, { until: "first-chunk" });
  // With an opaque origin, the server completes the upgrade, but opens no village.
  const village = await client.connect("/mqtt/doctor.invalid", "mqtt", "null");
  if (village.ok) village.value.close();
  return summarise(
    [
      isFramingBlocked
        ? fail(
            "The proxy adds X-Frame-Options or frame-ancestors, which blocks embeds. Remove it, and use --embed-on to restrict them.",
          )
        : undefined,
      news.ok && news.value.status === 200
        ? undefined
        : fail(
            "The event stream at /embed/…/news does not arrive. Forward it without buffering (nginx: proxy_buffering off).",
          ),
      village.ok ? undefined : judgeFailedUpgrade("/mqtt/WEBSITE", village.error),
    ],
    "Frames, event streams and website villages get through.",
  );
}

export async function checkMetrics({ client }: Deployment): Promise<Verdict> {
  const result = await client.request("/metrics");
  if (!result.ok || result.value.status >= 429)
    return skip(`Not checked. ${explainResult(result)}`);
  return result.value.body.includes("# TYPE ")
    ? warn("Everybody who can open this URL can read /metrics. Block that path at the proxy.")
    : pass("/metrics is not exposed.");
}
