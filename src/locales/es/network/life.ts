import type * as english from "../../en/network/life.ts";

export const life: typeof english.life = {
  title: "Vida",
};
