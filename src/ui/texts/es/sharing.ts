import type { sharingTexts } from "../en/sharing.ts";

export const sharing: typeof sharingTexts = {
  topic: "sharing",
  copy: "Copiar",
  copied: "Copiado",
  share: "Compartir",
  linkCopied: "Enlace copiado.",
  embed: "Insertar",
  preview: (name) => `Vista previa de ${name}`,
  copyLine: "Copia esta línea en cualquier sitio web:",
  sleepsWhileClosed: "Mientras la página de un nara está cerrada, los lectores lo ven dormido.",
  villageLink: "Conoce a los naras",
  villageLine: (line) => ["O muestra a los lectores de tu sitio como naras: ", line],
};
