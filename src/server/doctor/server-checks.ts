/** The checks of the server's own setup: public URL, clock, storage and mesh addresses. */

import { msOf } from "../../nara/base/nanoseconds.ts";
import { privateDomain } from "../../nara/mesh/wire/protocol.ts";
import { limits } from "../../relay/base/limits.ts";
import { authorityOfMeshIp, scopeOf } from "../../relay/base/network-address.ts";
import { insideDomain } from "../../relay/mesh/addresses.ts";
import { meshProbe } from "../../relay/mesh/probe-address.ts";
import { maxClockSkewMs } from "../../relay/tunnel/handshake.ts";
import type { StorageKind } from "../../relay/web/diagnostics.ts";
import { isPublicOrigin } from "../web/domains.ts";
import { createProbeClient } from "./client.ts";
import { type Deployment, isLoopbackOrigin, readFreshDiagnostics } from "./deployment.ts";
import { describeStatus, explainResult } from "./explanations.ts";
import { fail, pass, skip, type Verdict, warn } from "./verdict.ts";

export async function checkPublicUrl({
  settings,
  diagnostics,
  client,
}: Deployment): Promise<Verdict> {
  const { origin } = settings;
  const { mainUrl, isOriginListed } = diagnostics;
  const remedy = `Set --public-url ${origin}`;
  if (mainUrl === origin) return pass(`--public-url is ${origin}.`);
  if (isOriginListed) return pass(`--public-url lists ${origin}. Links lead to ${mainUrl}.`);
  if (mainUrl !== undefined && diagnostics.nonce === undefined)
    return skip("Not checked, because the proxy drops query strings.");
  if (mainUrl !== undefined)
    return fail(
      `--public-url is ${mainUrl}, so links lead there. ${remedy}, or check that URL instead.`,
    );
  const fromPage = await client.request("/", { headers: { origin } });
  if (fromPage.ok && fromPage.value.status === 403)
    return fail(
      `The proxy changes the Host header, so the server rejects its own page. ${remedy}, or forward Host with its port.`,
    );
  return isPublicOrigin(origin)
    ? fail(`Not set, but link previews and host name validation need it. ${remedy}.`)
    : skip("Not set, and not needed for a local address.");
}

export async function checkClock({ settings, clock }: Deployment): Promise<Verdict> {
  const sentMs = msOf(clock.nowNs());
  const reading = await readFreshDiagnostics(settings);
  if (!reading.ok) return reading.error;
  const { timeMs } = reading.value.diagnostics;
  // The server has read its clock at some point during the request.
  const skewMs = Math.max(0, sentMs - timeMs, timeMs - msOf(clock.nowNs()));
  const skew = `The server's clock is ${Math.round(skewMs / 1000)} s ${timeMs > sentMs ? "ahead of" : "behind"} this machine's. Enable time synchronisation (NTP) on the one that is wrong.`;
  if (skewMs > maxClockSkewMs) return fail(skew);
  const { date = "missing" } = reading.value.response.headers;
  if (!(Math.abs(Date.parse(date) - timeMs) <= maxClockSkewMs))
    return fail(
      `Pages take the time from the Date header, which is ${date}. Correct the proxy's clock, or make it forward the header.`,
    );
  return skewMs > maxClockSkewMs / 6 ? warn(skew) : pass("It agrees with this machine's.");
}

export function checkStorage({ diagnostics, settings }: Deployment): Verdict {
  const remedy = "Set --data-dir to a folder on a persistent volume.";
  // On this machine, the container may be a long-lived development environment.
  const inContainer = isLoopbackOrigin(settings.origin) ? warn : fail;
  const verdicts: Record<StorageKind, Verdict> = {
    none: skip("A relay stores nothing. For sync, mail and notifications, run the full server."),
    memory: fail(`The data is only in memory, and is lost at every restart. ${remedy}`),
    unwritable: fail(
      "The storage is read-only, full, deleted or unreachable. Check the server's log, and the data folder's permissions and free space.",
    ),
    "ram-disk": fail(
      `The data folder is on a RAM disk (tmpfs), and is lost at a reboot. ${remedy}`,
    ),
    "container-layer": inContainer(
      `The data folder is inside the container, and is lost with it. ${remedy}`,
    ),
    "unnamed-volume": fail(
      "The data is on an anonymous volume or an emptyDir, which a new container does not get. Mount a named, persistent volume.",
    ),
    "temporary-folder": warn(
      `The data is in a temporary folder, which the system may clear. ${remedy}`,
    ),
    disk: pass("The data is on a writable disk."),
    nats: pass("The data is in NATS."),
  };
  return verdicts[diagnostics.storage];
}

export async function checkMesh({ settings, remoteAddress }: Deployment): Promise<Verdict> {
  // The address stays open only briefly, so request it again.
  const reading = await readFreshDiagnostics(settings);
  if (!reading.ok) return reading.error;
  const { mesh } = reading.value.diagnostics;
  if (!mesh.ok) return fail(`Naras get no address: ${mesh.error}.`);
  const authority = authorityOfMeshIp(mesh.value);
  if (authority === undefined) return fail(`${mesh.value} is invalid. Correct --mesh-host.`);
  const origin = `http://${authority.text}`;
  const onlyLocal = "which suffices unless naras of other servers should reach yours";
  if ([insideDomain, privateDomain].some((domain) => authority.host.endsWith(`.${domain}`)))
    return skip(`The server opens no mesh ports, ${onlyLocal}.`);
  if (isLoopbackOrigin(origin) && scopeOf(remoteAddress) !== "loopback")
    return skip(
      `The addresses are on the server's loopback interface, ${onlyLocal} (--host, --mesh-host).`,
    );

  // The server has chosen this host, so it gets none of the operator's credentials.
  const client = createProbeClient({ origin });
  const result = await client.request(meshProbe.target);
  if (!result.ok || String(result.value.body) !== meshProbe.response)
    return fail(
      `${authority.text} does not reach the server. ${result.ok ? describeStatus(result.value) : `Error: ${result.error.message}.`} Check --mesh-host or --mesh-domain and its DNS record, and forward the mesh ports with all paths and the Host header. If no other server needs them, set --mesh-ports off.`,
    );
  const body = " ".repeat(limits.connection.bodyBytes);
  const upload = await client.request(meshProbe.target, { method: "POST", body });
  return upload.ok && upload.value.status === 200
    ? pass(`${authority.text} responds.`)
    : fail(
        `${authority.text} rejects a POST body of ${body.length} bytes. ${explainResult(upload)}`,
      );
}
