/** What the server prints once it runs. */

import type { CompleteAdvice } from "../relay/process/advice.ts";
import { type BannerDetails, banner } from "../relay/process/banner.ts";
import type { Options } from "./options/options.ts";
import { residentLabel } from "./residents/resident-label.ts";
import type { RunningServer } from "./server.ts";

export const serverBanner = (
  server: RunningServer,
  options: Options,
  completeAdvice: CompleteAdvice,
): string => banner(server, options, describeServer(server, options), completeAdvice);

const residentsPerLine = 2;

function listResidents(names: readonly string[]): string[] {
  const cast = names.map((name) => ({ name }));
  const labels = names.map((name) => residentLabel(name, cast));
  const lines = Array.from({ length: Math.ceil(labels.length / residentsPerLine) }, (_, line) =>
    labels.slice(line * residentsPerLine, (line + 1) * residentsPerLine).join(", "),
  );
  return `residents  ${lines.join(",\n           ") || "none"}`.split("\n");
}

const describeServer = (
  { residents, webApis, keeperLink }: RunningServer,
  { readOnly }: Options,
): BannerDetails => ({
  program: "server",
  opening: keeperLink && `Open this link to become the keeper. It works once: ${keeperLink}`,
  fields: { residents, webApis, ...(keeperLink && { keeperLink }) },
  lines: [
    ...listResidents(residents),
    ...(webApis.length === 0 ? [] : [`web API    ${webApis.join("  ")}`]),
    ...(readOnly ? ["", "The residents are read-only, so users do not see them."] : []),
  ],
});
