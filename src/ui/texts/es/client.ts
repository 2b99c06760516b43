import type { clientTexts } from "../en/client.ts";

export const client: typeof clientTexts = {
  topic: "client",
  restarted: "Tu nara se reinició mientras tanto. Inténtalo de nuevo.",
  noAnswer: "Tu nara no respondió. Inténtalo de nuevo.",
  outdated:
    "Esta página está desactualizada y recargarla no sirvió. Cierra todas sus pestañas y vuelve a abrirla.",
};
