import type * as english from "../../en/network/memory.ts";

export const memory: typeof english.memory = {
  title: "Memoria",
};
