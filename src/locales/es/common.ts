import { founderOf, trendNameOf } from "../../nara/base/trend-founder.ts";
import type * as english from "../en/common.ts";
import { dateFormats, fifthOf, largestUnit, roundedAgeMs, withThinSpaces } from "../formats.ts";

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
  ordinal: (place) => `${place}.º`,
  listNames: (names) =>
    new Intl.ListFormat("es").format(
      names.length <= 2 ? names : [...names.slice(0, 2), `${names.length - 2} más`],
    ),
  character: ({ agreeableness, sociability, chill }) => [
    fifthOf(agreeableness, ["respondón", "terco", "justo", "llevadero", "un encanto"]),
    fifthOf(sociability, [
      "un ermitaño",
      "tímido",
      "buena compañía",
      "sociable",
      "el alma de la fiesta",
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
};

export const dates: typeof english.dates = { ...dateFormats("es", "es") };

export const titles: typeof english.titles = {
  views: {
    home: () => "nara",
    neighbours: () => "Vecinos",
    nara: (name) => name,
    game: (name) => `Partida con ${name}`,
    invite: () => "Invitar a alguien",
    accept: () => "Una invitación a ser amigos",
    event: () => "Evento",
    aura: () => "Aura",
    clout: () => "Fama",
    post: () => "Correo",
    letters: (name) => `Cartas con ${name}`,
    postcard: () => "Postal",
    album: () => "Álbum",
    me: () => "Yo",
    notebook: () => "Cuaderno",
    signIn: () => "Iniciar sesión",
    recovery: () => "Recuperación",
    keep: () => "Quédate con esta criatura",
    readers: (website) => `Lectores de ${website}`,
    settings: () => "Ajustes",
    hood: () => "Bajo el capó",
    about: () => "¿Qué es esto?",
  },
};

export const firstScreen: typeof english.firstScreen = {
  starting: "Tu nara está despertando…",
  isStarting: "está despertando…",
  skipToContent: "Saltar al contenido",
  navigation: "Principal",
  pages: { home: "Inicio", neighbours: "Vecinos", post: "Correo", me: "Yo" },
  yourNara: "Tu nara",
  pat: (name) => `Acariciar a ${name}`,
};

export const broken: typeof english.broken = {
  title: "Algo salió mal",
  notLoaded: "No se pudo cargar esto. Revisa tu conexión. La página sigue intentándolo.",
  notShown: "No se pudo mostrar esto.",
  tryAgain: "Intentar de nuevo",
  reload: "Recargar la página",
};

export const client: typeof english.client = {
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

export const sharing: typeof english.sharing = {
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
