/**
 * Switches the web API at the nara's mesh address on and off (docs/reference/server.md, Web API). Its code is
 * loaded when it is first switched on, because few people use it.
 */

import { accept, type Outcome, refuse } from "../nara/base/outcome.ts";
import type { Log } from "../nara/base/ports.ts";
import type { Nara, WebApiFactory } from "../nara/nara.ts";
import type { CurrentTexts } from "../nara/texts/texts.ts";

/** @param load loads the module of the web API. Tests pass another function. */
export function createWebApiSwitch(
  nara: Pick<Nara, "setWebApi">,
  log: Log,
  texts: CurrentTexts,
  load: () => Promise<{ readonly createNaraWebApi: WebApiFactory }> = () =>
    import("../nara/nara-web-api.ts"),
): (publicWebApi: boolean) => Promise<Outcome<void>> {
  let isWanted = false;
  return async (publicWebApi) => {
    isWanted = publicWebApi;
    if (!publicWebApi) {
      nara.setWebApi(undefined);
      return accept(undefined);
    }
    try {
      const { createNaraWebApi } = await load();
      if (isWanted) nara.setWebApi(createNaraWebApi);
      return accept(undefined);
    } catch (error) {
      log({ level: "warn", service: "host", text: `the web API was not loaded: ${String(error)}` });
      return refuse(texts().host.noWebApi);
    }
  };
}
