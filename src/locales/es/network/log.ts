import type * as english from "../../en/network/log.ts";

export const log: typeof english.log = {
  title: "Eventos",
};
