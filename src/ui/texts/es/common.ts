import { founderOf, trendNameOf } from "../../../worker/protocol.ts";
import { fifthOf, largestUnit, roundedAgeMs, withThinSpaces } from "../amounts.ts";
import type { commonTexts } from "../en/common.ts";

const smallNumbers = [
  "cero",
  "uno",
  "dos",
  "tres",
  "cuatro",
  "cinco",
  "seis",
  "siete",
  "ocho",
  "nueve",
];
const units = { s: "s", min: "min", h: "h", days: "días", years: "años" };

const duration = (ms: number): string => {
  const [amount, unit] = largestUnit(ms);
  return `${amount} ${units[unit]}`;
};

export const common: typeof commonTexts = {
  topic: "common",
  save: "Guardar",
  close: "Cerrar",
  cancel: "Cancelar",
  unknownTime: "hora desconocida",
  duration,
  age: (ms) => (ms < 60_000 ? "menos de 1 min" : duration(ms)),
  timeAgo: (nowMs, atMs) => {
    const ageMs = roundedAgeMs(nowMs, atMs);
    if (ageMs < 0) return "en un momento";
    return ageMs === 0 ? "ahora mismo" : `hace ${duration(ageMs)}`;
  },
  countInWords: (count) => smallNumbers[count] ?? String(count),
  count: withThinSpaces,
  character: ({ agreeableness, sociability, chill }) => [
    fifthOf(agreeableness, ["respondón", "terco", "justo", "llevadero", "un encanto"]),
    fifthOf(sociability, [
      "un ermitaño",
      "tímido",
      "buena compañía",
      "sociable",
      "el alma de la plaza",
    ]),
    fifthOf(chill, ["un torbellino", "inquieto", "estable", "tranquilo", "imperturbable"]),
  ],
  buzz: { quiet: "en calma", humming: "animado", buzzing: "muy animado", allAbuzz: "alborotado" },
  trend: (trend, wearer) =>
    trend === trendNameOf(wearer)
      ? "ha lanzado una moda"
      : `copia el estilo de ${founderOf(trend)}`,
  online: {
    ONLINE: "en línea",
    OFFLINE: "desconectado",
    MISSING: "desaparecido",
    UNKNOWN: "estaba en línea",
    "": "sin ver todavía",
  },
  onlineMeaning: {
    ONLINE: "Está en línea.",
    OFFLINE: "Dijo chau y se fue.",
    MISSING: "Está callado, pero no dijo chau.",
    UNKNOWN: "Estaba en línea cuando tu nara perdió la conexión.",
    "": "Otros naras lo mencionaron.",
  },
  plaza: {
    connected: "Conectado",
    switchedOff: "Fuera de la plaza",
    connecting: "Conectando…",
    reconnecting: "Reconectando…",
  },
};
