import type * as english from "../en/pats.ts";

export const readerPats: typeof english.readerPats = {
  none: "Las visitas pueden acariciar a tu nara aunque esté durmiendo. Aquí verás cuántas lo hacen.",
  total: (count) =>
    `Las visitas han acariciado a tu nara ${count === 1 ? "una vez" : `${count} veces`}.`,
};
