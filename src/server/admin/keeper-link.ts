/** `keeper-link`: lets the operator appoint a keeper of a closed village. */

import { err, ok } from "../../nara/base/result.ts";
import { addressOf } from "../../shared/addresses.ts";
import { encodeVillageCode } from "../../shared/village-code.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { newSecret, openClosedVillages } from "../store/closed-villages.ts";
import { openNameRows } from "../store/name-rows.ts";
import type { AdminCommand, ProcessDeps } from "./command.ts";

export const keeperLinkCommand: AdminCommand<ProcessDeps> = {
  async run({ operands: [name] }, deps) {
    const closedVillages = openClosedVillages(deps);
    const { village = 0 } =
      name === undefined ? { village: firstVillage } : await openNameRows(deps).read(name);
    if ((await closedVillages.read(village)) === undefined)
      return err(
        name === undefined
          ? "this server has never started with `--private`. For another closed village, name one of its members"
          : `${name} does not live in a closed village`,
      );
    const keeperToken = newSecret();
    await closedVillages.update(village, () => ({ keeperToken }));
    const { publicUrl, port, tlsCert } = deps.options;
    const origin = publicUrl[0] ?? `${tlsCert ? "https" : "http"}://127.0.0.1:${port}`;
    deps.print(`${origin}${addressOf("join")}#${encodeVillageCode(village, keeperToken)}`);
    return ok(undefined);
  },
};
