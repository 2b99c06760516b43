/** Checks that the app's files arrive unchanged, and that nothing mutable is cached. */

import { randomBytes } from "node:crypto";
import { getMimeType } from "hono/utils/mime";
import pLimit from "p-limit";
import { nonceHeader } from "../../relay/admission/forwarding-report.ts";
import { type Diagnostics, diagnosticsPath } from "../../relay/web/diagnostics.ts";
import { etagOf, hashedName } from "../../relay/web/static-pages.ts";
import { addresses } from "../../shared/addresses.ts";
import { readBuildMarker } from "../../shared/build-marker.ts";
import { operatorPath } from "../../shared/server-contract.ts";
import type { ProbeResponse, ProbeResult } from "./client.ts";
import { type Deployment, offers, readDiagnostics } from "./deployment.ts";
import { explainResult } from "./explanations.ts";
import { fail, groupByFinding, skip, summarise, type Verdict, warn } from "./verdict.ts";

/** As many as a browser opens to one host. */
const connections = 6;
/** The app's entry, and a deep link. Both are `index.html` with a link preview. */
const views: readonly string[] = [addresses.home, addresses.settings];

const modifiedHtml = warn(
  "The HTML is modified on the way. The app tolerates that, but consider turning off script injection and minification.",
);
const otherPage = fail(
  "Not the page of the server's build, so users get no updates. Purge the cache, forward this path to the server, and keep the page's nara-build element.",
);

export async function checkFiles({ client, diagnostics }: Deployment): Promise<Verdict> {
  const files = Object.keys(diagnostics.files).map((name) => `/${name}`);
  if (files.length === 0) return fail("The server has no files of the app. Run npm run build.");
  const index = await client.request("/index.html");
  const findings = await pLimit(connections).map([...views, ...files], async (path) => {
    // CDNs inject scripts only into what looks like a navigation.
    const headers = typeOf(path) === "text/html" ? { accept: "text/html" } : {};
    const result = await client.request(path, { headers });
    const isServed = result.ok && result.value.status === 200;
    const finding = isServed
      ? judgeFile(path, result.value, diagnostics, index)
      : fail(explainResult(result));
    return [path, finding] as const;
  });
  return summarise(groupByFinding(findings), `All ${files.length} files arrive unchanged.`);
}

function judgeFile(
  path: string,
  { headers, body }: ProbeResponse,
  { files, build }: Diagnostics,
  index: ProbeResult,
): Verdict | undefined {
  const [expected, actual] = [typeOf(path), normaliseType(headers["content-type"])];
  const isUnchanged = views.includes(path)
    ? index.ok && withoutPreview(body) === withoutPreview(index.value.body)
    : etagOf(body) === files[path.slice(1)];
  if (!isUnchanged && /\.(png|jpg|webp)$/.test(path) && actual?.startsWith("image/"))
    return warn("The image is modified on the way. Turn off image optimisation.");
  if (expected !== undefined && actual !== expected)
    return fail(
      `Wrong MIME type (${actual ?? "none"}). Forward the path to the server, and keep its Content-Type.`,
    );
  if (expected !== "text/html")
    return isUnchanged
      ? undefined
      : fail(
          "Modified or stale, which breaks updates and offline use. Turn off minification and rewriting, keep Content-Encoding, and purge the cache.",
        );
  // The lab is built separately.
  if (!path.startsWith("/lab/") && readBuildMarker(String(body)) !== build) return otherPage;
  return isUnchanged ? undefined : modifiedHtml;
}

const withoutPreview = (html: Buffer): string =>
  String(html).replace(/<title>[^<]*<\/title>(\s*<meta [^<>]*>)*/, "");

const typeOf = (path: string): string | undefined =>
  views.includes(path) ? "text/html" : normaliseType(getMimeType(path));

const normaliseType = (type: string | undefined): string | undefined =>
  type
    ?.toLowerCase()
    .replace(/\s*;.*/, "")
    .replace(/^application\/(x-)?javascript$/, "text/javascript");

export async function checkCaching(deployment: Deployment): Promise<Verdict> {
  const { client, diagnostics, settings } = deployment;
  const unknownId = randomBytes(32).toString("hex");
  const paths = [
    ...views,
    ...Object.keys(diagnostics.files)
      .filter((name) => !hashedName.test(name) && !getMimeType(name)?.match(/^image\/(?!svg)/))
      .map((name) => `/${name}`),
    "/healthz",
    `/${operatorPath}`,
    diagnosticsPath,
    ...(offers(deployment, "linking")
      ? [`/rendezvous/${unknownId}`, `/recovery/souls/${unknownId}`]
      : []),
  ];
  const findings = await pLimit(connections).map(paths, async (path) => {
    // The first request fills the cache, if there is one.
    await client.request(path);
    return [path.replace(unknownId, "…"), judgeCaching(await client.request(path))] as const;
  });
  const reading = await readDiagnostics(settings);
  const isNonceStripped = reading.ok && !(nonceHeader in reading.value.response.headers);
  return summarise(
    isNonceStripped
      ? [
          ...groupByFinding(findings.filter(([, finding]) => finding !== notFromServer)),
          skip(
            `Shared caches were not checked, because the proxy removes the ${nonceHeader} header.`,
          ),
        ]
      : groupByFinding(findings),
    "Pages, workers and API responses are not cached.",
  );
}

const notFromServer = fail(
  "Served from a cache or by the proxy itself, so users get stale responses. Cache only /assets/, or respect the server's Cache-Control.",
);

function judgeCaching(result: ProbeResult): Verdict | undefined {
  if (!result.ok || ![200, 204, 410].includes(result.value.status))
    return skip("Not checked, because the request failed.");
  const { headers, isFresh } = result.value;
  const control = headers["cache-control"] ?? "missing";
  const lifetime = `Cache-Control is ${control}, so browsers may keep a stale copy. Remove the proxy's expiry rules, and forward the server's header.`;
  if (!/\b(no-cache|no-store|max-age=0)\b/i.test(control)) return fail(lifetime);
  // A CDN may keep a copy, provided that it asks the server before each use.
  const cacheStatus = ["cf-cache-status", "x-cache", "x-cache-status"].map((name) => headers[name]);
  if (!isFresh && !/revalidated|refresh_?hit/i.test(cacheStatus.join())) return notFromServer;
  return /max-?age=[1-9]/i.test(control) ? warn(lifetime) : undefined;
}
