import type { clientTexts } from "../en/client.ts";

export const client: typeof clientTexts = {
  topic: "client",
  restarted: "Tu nara se reinició mientras tanto. Inténtalo de nuevo.",
  noAnswer: "Tu nara no respondió. Inténtalo de nuevo.",
  outdated:
    "Esta página está desactualizada y recargarla no sirvió. Cierra todas sus pestañas y vuelve a abrirla.",
  trouble: {
    unreachable: "No se pudo cargar el programa de tu nara. Revisa tu conexión.",
    outdated: "Tu nara se está actualizando.",
    silent: "Tu nara no responde. Intentándolo de nuevo…",
  },
};
