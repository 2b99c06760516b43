import type * as english from "../../en/network/map.ts";

export const map: typeof english.map = {
  title: "Mapa",
};
