/** The text that the server prints after its start. */
import type { RunningServer } from "./server.ts";

type BannerParts = Pick<RunningServer, "url" | "plazaAddresses" | "residents" | "webApis">;

/** @param publicUrl origin under which browsers reach the server, if it is not the one at which it listens. */
export function banner(
  { url, plazaAddresses, residents, webApis }: BannerParts,
  publicUrl?: string,
): string {
  const names = residents.length === 0 ? "nobody yet: you will be the first" : residents.join(", ");
  return [
    "",
    publicUrl === undefined ? "  The server is running." : `  The server is running at ${url}`,
    "",
    `  Open ${publicUrl ?? url} and you are a nara.`,
    "",
    `  plaza      ${plazaAddresses.join("  ")}`,
    `  residents  ${names}`,
    ...(webApis.length === 0 ? [] : [`  web API    ${webApis.join("  ")}`]),
    "",
    "  Press Ctrl+C to stop.",
    "",
  ].join("\n");
}
