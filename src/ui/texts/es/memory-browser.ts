import { withThinSpaces } from "../amounts.ts";
import type { memoryBrowserTexts } from "../en/memory-browser.ts";

export const memoryBrowser: typeof memoryBrowserTexts = {
  topic: "memory-browser",
  title: "Todos los recuerdos",
  loading: "Cargando…",
  total: (count) => (count === 1 ? "1 recuerdo" : `${withThinSpaces(count)} recuerdos`),
  matching: (count, all) =>
    `${count === 1 ? "Coincide" : "Coinciden"} ${withThinSpaces(count)} de ${withThinSpaces(all)} ${all === 1 ? "recuerdo" : "recuerdos"}`,
  showNewer: "Mostrar los nuevos",
  tryAgain: "Reintentar",
  search: "Buscar",
  searchHint: "Nombre o palabra",
  nothingFound: "No se encontraron recuerdos.",
  withOthers: (matching, count) =>
    `${matching}. ${count === 1 ? "1 resultado más" : `${count} resultados más`}.`,
  onlyOthers: (count) => (count === 1 ? "1 resultado" : `${count} resultados`),
  searchWords: { game: "partidas juegos", trend: "modas", postcard: "postales" },
  inDiary: "En el diario y en las postales",
  inMemory: "En la memoria de tu nara",
  postcardUnderWay: "tu postal está en camino",
  openPostcard: (message, hidden) => ["Abrir la postal", hidden(` «${message}»`)],
  list: "Recuerdos, primero los más recientes",
  tooLong: "La lista es demasiado larga para mostrar el resto. Elige un tipo o un nombre.",
  kinds: "Tipos de recuerdos",
  allKinds: "Todos los tipos",
};
