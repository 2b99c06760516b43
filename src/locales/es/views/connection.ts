import type * as english from "../../en/views/connection.ts";
import { withThinSpaces } from "../../formats.ts";

const events = (count: number): string =>
  count === 1 ? "1 evento" : `${withThinSpaces(count)} eventos`;

export const plaza: typeof english.plaza = {
  title: "Plaza",
  introduction: "El canal MQTT público. Cada mensaje llega a todos los naras conectados.",
  connecting: "Conectando…",
  connectedFor: (duration) => `Conectado desde hace ${duration}`,
  notConnected: (reason) => `Sin conexión: ${reason}.`,
  webSocketsBlocked:
    "El servidor responde, pero un proxy o un cortafuegos bloquea sus WebSockets. Si administras este sitio, haz que tu proxy inverso reenvíe las cabeceras Upgrade y Connection.",
  village: (number) => `Tu nara está en la aldea ${number} de este servidor.`,
  another: "Plaza personalizada",
  addressHint:
    "La URL de un bróker MQTT (wss://… o ws://…). Déjala en blanco para usar la predeterminada.",
  connect: "Conectar",
  warning:
    "Al cambiar, tu nara pierde sus recuerdos, pero no su alma. Los vecinos que guardan tu nota se quedan en la plaza anterior.",
};

export const mesh: typeof english.mesh = {
  title: "Malla",
  introduction:
    "Conexiones directas para fanzines, eventos y postales. Un relay recibe las peticiones dirigidas a un nara en un navegador.",
  address: "Dirección",
  privateAddress: "Privada (solo este servidor)",
  states: {
    private: "Los naras externos, como los de Go, solo ven al tuyo en la plaza.",
    public: "Tu nara anuncia su dirección a los naras externos, como los de Go.",
    waiting:
      "Tu nara espera una de las pocas direcciones públicas de este servidor, y puede que ninguna quede libre. Mientras tanto, solo ve a los naras externos en la plaza, sus postales no salen de este servidor y no puede recuperar una nota guardada por naras externos.",
    withdrawn:
      "La conexión con los naras externos falla, así que tu nara ha retirado su dirección pública. Sigue llegando a los naras de este servidor.",
  },
  broker: "El broker devuelve nuestros mensajes",
  outbound: "Los naras externos nos responden",
  inbound: "Los naras externos nos llaman",
  health: { ok: "Sí", failing: "No", unknown: "Aún no se sabe" },
  peers: "Naras con dirección",
  zinesSent: "Fanzines enviados",
  zinesReceived: "Fanzines recibidos",
  missing: {
    calls: "Sin conexiones entrantes.",
    zines: "Sin intercambio de fanzines.",
    memories: "Sin recuperación de eventos.",
    messages: "Sin mensajes directos.",
    plaza: "Sin usar la plaza.",
  },
  transport: "Transporte",
  transports: {
    auto: "Automático",
    hybrid: "Plaza y malla",
    mqtt: "Solo plaza",
    gossip: "Solo malla",
  },
};

export const privacy: typeof english.privacy = {
  title: "Privacidad",
  readOnly: { label: "Modo de solo lectura", meaning: "Dice chau y se limita a escuchar" },
  stealth: {
    label: "Ocultar detalles técnicos",
    meaning:
      "No publica su máquina, su ánimo, su memoria ni sus coordenadas. Se sigue viendo cuándo está en línea",
  },
  webApi: {
    label: "API web pública",
    meaning: "Cualquiera puede ver a quién conoce y qué recuerda",
  },
  notOpenYet: "La API web estará disponible cuando tu nara tenga dirección en la malla.",
  onlyInFirstVillage: "Solo está disponible en la primera aldea del servidor.",
  openAt: (url) => ["Disponible en ", url],
};

export const drops: typeof english.drops = {
  title: "Mensajes rechazados",
  introduction: "Mensajes que no superaron la validación.",
  none: "Ninguno todavía.",
  reason: "Motivo",
  count: "Cantidad",
  meanings: {
    retained: "retenido por el bróker",
    too_large: "mensaje demasiado grande",
    too_deep: "demasiados niveles de anidación",
    too_many_entries: "lista demasiado larga",
    too_long: "cadena demasiado larga",
    malformed: "mensaje mal formado",
    mistyped: "campo de tipo incorrecto",
    invalid: "incumple el protocolo",
    out_of_range: "número o fecha fuera de rango",
    bad_name: "nombre no válido",
    unknown_kind: "tipo de mensaje desconocido",
    unsupported_version: "versión no compatible",
    wrong_topic: "enviado a un topic incorrecto",
    unsigned: "falta la firma",
    invalid_signature: "firma no válida",
    repeated_voter: "votante duplicado",
    false_about_me: "dato falso sobre este nara",
    not_its_author: "el remitente usó el nombre de otro nara",
    key_conflict: "el nombre pertenece a otra clave",
    id_conflict: "el ID pertenece a otra clave u otro nombre",
    id_mismatch: "el ID no coincide con el contenido",
    future: "fecha en el futuro",
    broken_seal: "la jugada revelada no es la comprometida",
    unknown_sender: "clave del autor aún desconocida",
    unknown_subject: "trata de un nara aún desconocido",
    unknown_voter: "clave de un votante aún desconocida",
    too_few_voters: "votos insuficientes",
    untrusted_voters: "votantes no fiables",
    repeated_checkpoint: "ya hay un checkpoint de ese nara y esa fecha",
    stale: "demasiado antiguo",
    duplicate: "ya recibido",
    own_echo: "eco de un mensaje propio",
    blocked: "de una nara bloqueada",
    not_for_me: "dirigido a otro nara",
    rate_limited: "límite de frecuencia superado",
    filtered: "filtrado por la personalidad",
    unsigned_history: "historial sin firmar, que necesita la malla",
    inbox_full: "cola de entrada llena",
    ledger_full: "registro lleno de eventos más prioritarios",
    outdated: "superado por eventos más recientes o mejor verificados",
    stash_full: "sin capacidad para más notas ajenas",
    redundant: "redundante",
    set_aside: "no se pudo procesar; se reintentará",
    no_handler: "ningún servicio lo procesa",
  },
};

export const memory: typeof english.memory = {
  title: "Registro de eventos",
  introduction:
    "Los eventos están en memoria hasta que cierras la página. Si el registro se llena, se descartan los menos importantes. Cada uno ocupa unos 600 bytes.",
  fullness: (held, capacity, unsigned) =>
    `${withThinSpaces(held)} de ${events(capacity)}, ${withThinSpaces(unsigned)} sin firmar`,
  size: "Tamaño",
  modes: {
    auto: "Automático",
    short: "Pequeño (12 MB)",
    medium: "Mediano (50 MB)",
    hog: "Grande (200 MB)",
    custom: "Personalizado",
  },
  number: "Número de eventos",
  file: {
    title: "Exportar e importar",
    introduction: "Un evento por línea. Al importar se omiten los que no son válidos.",
    export: "Exportar eventos",
    exported: (count, file) => `Se ha descargado ${file} (${events(count)}).`,
    import: "Importar eventos",
    importing: "Importando…",
    imported: (stored, known, rejected) =>
      `Importados: ${withThinSpaces(stored)}. Ya conocidos: ${withThinSpaces(known)}. Rechazados: ${withThinSpaces(rejected)}.`,
    firstBadLine: (line) => `Primera línea no válida: ${line}.`,
  },
};

const neighbours = (count: number): string => (count === 1 ? "1 vecino" : `${count} vecinos`);

export const recovery: typeof english.recovery = {
  progress: (count) => `Recuperando eventos: ${withThinSpaces(count)} por ahora…`,
  fetched: (count, sources) => `Tu nara recuperó ${events(count)} de ${neighbours(sources)}.`,
};
