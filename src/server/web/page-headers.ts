/** What browsers may do with the page, and with the two frames for other websites. */
import { createHash } from "node:crypto";
import type { MiddlewareHandler } from "hono";
import { secureHeaders } from "hono/secure-headers";

export type PageKind = "page" | "nara" | "village";

const self = "'self'";
const none = "'none'";

/**
 * @param indexHtml the build writes one script into it and into the village (src/ui/app/guard-files.ts)
 * @param embedOn origins of websites that may show the frames; an empty list means all
 */
export function pageHeaders(
  indexHtml: string,
  embedOn: readonly string[],
): Readonly<Record<PageKind, MiddlewareHandler>> {
  const script = /<script>(.*?)<\/script>/s.exec(indexHtml)?.[1] ?? "";
  const scriptSrc = [self, `'sha256-${createHash("sha256").update(script).digest("base64")}'`];
  const popups = ["allow-popups", "allow-popups-to-escape-sandbox"];
  // HSTS would bind the operator's whole domain, and the policy says who may show a frame.
  const common = {
    strictTransportSecurity: false,
    xFrameOptions: false,
    originAgentCluster: false,
  };
  const commonPolicy = { baseUri: [none], formAction: [none], objectSrc: [none] };
  const frame = {
    ...common,
    crossOriginOpenerPolicy: false,
    crossOriginEmbedderPolicy: "require-corp",
    crossOriginResourcePolicy: "cross-origin",
  };
  // `*` would refuse pages that were opened from a file.
  const framePolicy = {
    ...commonPolicy,
    ...(embedOn.length > 0 && { frameAncestors: [self, ...embedOn] }),
  };
  return {
    page: secureHeaders({
      ...common,
      contentSecurityPolicy: {
        ...commonPolicy,
        defaultSrc: [self],
        scriptSrc,
        // People can choose any broker.
        connectSrc: [self, "ws:", "wss:"],
        imgSrc: [self, "data:"],
        styleSrc: [self],
        // For the colours of an aura.
        styleSrcAttr: ["'unsafe-inline'"],
        workerSrc: [self],
        frameAncestors: [none],
      },
      // The camera reads the link code of another device.
      permissionsPolicy: { camera: ["self"], geolocation: [], microphone: [] },
    }),
    // This sandbox gives the frame no origin, so it cannot reach what the visitor has stored here.
    nara: secureHeaders({
      ...frame,
      contentSecurityPolicy: {
        ...framePolicy,
        defaultSrc: [none],
        connectSrc: [self],
        scriptSrc: [self],
        styleSrc: [self],
        sandbox: ["allow-scripts", ...popups],
      },
    }),
    // A guest needs a worker and storage, and so the origin of the server.
    village: secureHeaders({
      ...frame,
      contentSecurityPolicy: {
        ...framePolicy,
        defaultSrc: [self],
        scriptSrc,
        sandbox: ["allow-scripts", "allow-same-origin", ...popups],
      },
    }),
  };
}
