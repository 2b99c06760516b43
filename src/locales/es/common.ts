import { dayMs, daysBetween, isWholeDay } from "../../app/gate/days.ts";
import type * as english from "../en/common.ts";
import { dateFormats, fifthOf, largestUnit, roundedAgeMs, withThinSpaces } from "../formats.ts";
import { listOf, phrase } from "../phrase.ts";
import { buzz } from "./moods.ts";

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

export const common: typeof english.common = {
  save: "Guardar",
  close: "Cerrar",
  cancel: "Cancelar",
  showMore: (count) => `Mostrar ${count} más`,
  somebody: "alguien",
  unknownTime: "hora desconocida",
  duration,
  age: (ms) => (ms < 60_000 ? "menos de 1 min" : duration(ms)),
  timeAgo: (nowMs, atMs) => {
    const days = Math.max(0, daysBetween(atMs, nowMs));
    if (isWholeDay(atMs)) return ["hoy", "ayer"][days] ?? `hace ${duration(days * dayMs)}`;
    const ageMs = roundedAgeMs(nowMs, atMs);
    if (ageMs < 0) return "en un momento";
    return ageMs === 0 ? "ahora mismo" : `hace ${duration(ageMs)}`;
  },
  countInWords: (count) => smallNumbers[count] ?? String(count),
  count: withThinSpaces,
  ordinal: (place) => `n.º ${place}`,
  listNames: (names) =>
    listOf(
      "es",
      names.length <= 2 ? names : [...names.slice(0, 2), phrase`${names.length - 2} más`],
    ),
  character: ({ agreeableness, sociability, chill }) => [
    fifthOf(agreeableness, [
      "rebelde",
      "de ideas fijas",
      "razonable",
      "de buen trato",
      "un encanto",
    ]),
    fifthOf(sociability, [
      "de vida solitaria",
      "de pocas palabras",
      "buena compañía",
      "sociable",
      "el alma de la fiesta",
    ]),
    fifthOf(chill, ["un torbellino", "impaciente", "estable", "apacible", "imperturbable"]),
  ],
  buzz,
  mood: (buzz) => `Ánimo: ${buzz}`,
  trend: (founder) =>
    founder === undefined ? "ha lanzado una moda" : phrase`copia el estilo de ${founder}`,
  online: {
    ONLINE: "en línea",
    OFFLINE: "durmiendo",
    MISSING: "dormitando",
    UNKNOWN: "en línea hace poco",
    NOT_SEEN: "ausente",
  },
};

export const dates: typeof english.dates = { ...dateFormats("es", "es") };

export const titles: typeof english.titles = {
  block: (name) => `Bloquear a ${name}`,
  blockedNara: "Nara bloqueado",
  views: {
    home: () => "nara",
    neighbours: () => "Vecinos",
    nara: (name) => name,
    game: (name) => `Partida con ${name}`,
    report: (name) => `Bloquear o denunciar a ${name}`,
    embed: () => "Insertar",
    invite: () => "Invitar a alguien",
    accept: () => "Invitación de amistad",
    village: () => "Tu aldea",
    join: () => "Invitación a una aldea",
    aura: () => "Aura",
    clout: () => "Fama",
    post: () => "Correo",
    letters: (name) => `Cartas con ${name}`,
    postcard: () => "Postal",
    album: () => "Álbum",
    me: () => "Yo",
    notebook: () => "Cuaderno",
    signIn: () => "Iniciar sesión",
    devices: () => "Dispositivos",
    recovery: () => "Recuperación",
    keep: () => "Quédate con este nara",
    readers: (website) => `Lectores de ${website}`,
    settings: () => "Ajustes",
    network: () => "Red",
    about: () => "¿Qué es esto?",
  },
};

export const sharing: typeof english.sharing = {
  copy: "Copiar",
  copied: "Copiado",
  share: "Compartir",
  linkCopied: "Enlace copiado",
};
