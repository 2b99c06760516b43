/** The checks of the server's own setup: public URL, clock, storage, broker and mesh. */

import { msOf } from "../../nara/base/nanoseconds.ts";
import { isPublicOrigin } from "../../relay/base/network-address.ts";
import { publicAddressOf, warningsAboutEndpoint } from "../../relay/mesh/addresses.ts";
import { directions, explainWithdrawal } from "../../relay/mesh/outside-mesh.ts";
import { noEchoRemedy } from "../../relay/plaza/uplink.ts";
import type { Diagnostics, StorageKind } from "../../relay/web/diagnostics.ts";
import { maxClockSkewMs } from "../../tunnel/handshake.ts";
import { type Deployment, isLoopbackOrigin, readFreshDiagnostics } from "./deployment.ts";
import { fail, pass, skip, summarise, type Verdict, warn } from "./verdict.ts";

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

export function checkBroker({ diagnostics }: Deployment): Verdict {
  const verdicts = {
    "built-in": skip("The server uses its built-in broker."),
    ok: pass("The server's messages come back from the external broker."),
    unknown: warn("Not known yet, because the server is reconnecting to the external broker."),
    failing: fail(
      `The server's messages do not come back from the external broker, which is unreachable or drops them. ${noEchoRemedy}. The server's log has the details.`,
    ),
  };
  return verdicts[diagnostics.relay.broker ?? "built-in"];
}

/** Reports the server's own observations. That this machine reaches the mesh port proves nothing. */
export function checkMesh({ relay, endpoint }: Pick<Diagnostics, "relay" | "endpoint">): Verdict {
  if (endpoint === undefined)
    return skip(
      "The mesh is private, so outside naras meet yours only on the plaza. To change that, use --tailnet or --mesh-host.",
    );
  const facts = {
    outbound: "naras answer us (outbound)",
    inbound: `naras call us at ${publicAddressOf("NAME", endpoint)} (inbound)`,
  };
  const requirements = {
    outbound:
      "If a Go nara with an address is online, see the log, and check again in five minutes.",
    inbound: "Open the page, and check again in a minute.",
  };
  const findings = directions.map((direction) => {
    if (relay[direction] === "failing") return fail(explainWithdrawal(direction, endpoint));
    if (relay.mesh === "withdrawn") return undefined;
    return relay[direction] === "ok"
      ? pass(`Outside ${facts[direction]}.`)
      : skip(`Not known yet whether outside ${facts[direction]}. ${requirements[direction]}`);
  });
  return summarise([...findings, ...warningsAboutEndpoint(endpoint).map(warn)], "");
}
