import { kindNames } from "../../../nara/texts/es/events.ts";
import { withThinSpaces } from "../amounts.ts";
import type { memoryTexts } from "../en/memory.ts";

const events = (count: number): string =>
  count === 1 ? "1 evento" : `${withThinSpaces(count)} eventos`;

export const memory: typeof memoryTexts = {
  topic: "memory",
  kind: (kind) => kindNames[kind],
  introduction:
    "Tu nara olvida todos los eventos cuando cierras la página, y los menos importantes cuando se llena su memoria. Puedes exportar los eventos a un archivo.",
  fullness: (held, capacity) => [held, ` de ${events(capacity)}`],
  notSigned: (count) => `${withThinSpaces(count)} de ellos sin firmar`,
  size: {
    title: "Tamaño",
    automatic: "Automático",
    automaticMode: {
      short: "aquí, pequeña",
      medium: "aquí, mediana",
      hog: "aquí, grande",
      custom: "aquí, a medida",
    },
    modes: {
      short: "Pequeña: 20 000 eventos, unos 12 MB",
      medium: "Mediana: 80 000 eventos, unos 50 MB",
      hog: "Grande: 320 000 eventos, unos 200 MB",
      custom: "Otra cantidad",
    },
    number: "Cantidad de eventos",
    numberHint: "Un evento ocupa unos 600 bytes.",
    badNumber: (least, most) =>
      `Escribe un número entero entre ${withThinSpaces(least)} y ${withThinSpaces(most)}.`,
    saved: (capacity) => `Guardado. Hay espacio para ${events(capacity)}.`,
  },
  forgotten: {
    title: "Eventos olvidados",
    none: "Ninguno todavía.",
    total: (count) => `${events(count)} desde que tu nara se inició.`,
    kindColumn: "Tipo",
    keptColumn: "Guardados",
    forgottenColumn: "Olvidados",
    reasons: {
      capacity: "no quedaba espacio",
      compaction: "el mismo nara ya había contado bastante sobre eso",
      removed: "su nara fue olvidado",
    },
  },
  file: {
    title: "Exportar e importar",
    introduction:
      "El archivo tiene un evento en cada línea. Al importar solo se añaden los eventos válidos.",
    export: "Exportar recuerdos",
    exported: (count, file) => `El archivo ${file}, con ${events(count)}, está en tus descargas.`,
    import: "Importar recuerdos",
    importing: "Importando…",
    imported: (strong, remembered, known, rejected) => [
      strong(`Recordados: ${withThinSpaces(remembered)}`),
      `, ya conocidos: ${withThinSpaces(known)}, rechazados: ${withThinSpaces(rejected)}.`,
    ],
    reasonColumn: "Motivo",
    eventsColumn: "Eventos",
    firstBadLine: (line) => `La línea ${line} es la primera que no es un evento.`,
  },
};
