import type * as english from "../../en/lab/offline.ts";

export const offlineLab: typeof english.offlineLab = {
  title: "El laboratorio necesita conexión",
  explanation: "No se guarda para usarlo sin conexión. Se abrirá solo cuando vuelvas a tenerla.",
};
