import type * as english from "../../en/network/opinions.ts";

export const opinions: typeof english.opinions = {
  title: "Quién piensa qué de quién",
};
