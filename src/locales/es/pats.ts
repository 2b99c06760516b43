import type * as english from "../en/pats.ts";

export const readerPats: typeof english.readerPats = {
  none: "Los lectores pueden acariciar a tu nara, también mientras duerme. Aquí verás cuántos lo hicieron.",
  total: (count) =>
    count === 1
      ? "Alguien acarició a tu nara."
      : `Los lectores acariciaron a tu nara ${count} veces.`,
};
