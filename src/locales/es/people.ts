import type * as english from "../en/people.ts";

export const inviting: typeof english.inviting = {
  invite: "Invitar a alguien",
  introduction:
    "Envía el enlace o deja que escaneen el código. No hace falta estar en línea a la vez.",
  bothOnline:
    "En este sitio, las invitaciones, cartas y partidas solo llegan si ambos están en línea.",
  nicknameHint: "Opcional, para que sepan que eres tú.",
  yourName: "Tu nombre",
  making: "Creando una invitación…",
  makeNew: "Crear una invitación",
  qrCode: "Código QR de la invitación",
  send: "Compartir enlace",
  message: (name) => `${name} te ofrece su amistad en nara.`,
  link: "Enlace de invitación",
  validUntil: (time) => `Quien tenga este enlace puede aceptar hasta el ${time}.`,
  accepted: (count) => (count === 1 ? "1 persona ha aceptado." : `${count} personas han aceptado.`),
  withdraw: "Retirar",
  withdrawn: "Invitación retirada. Quienes ya la aceptaron siguen siendo tus amigos.",
  earlier: "Invitaciones anteriores",
  haveOne: "Tengo una invitación",
  invitation: "Invitación",
  paste: "Pega el enlace o el mensaje entero en el que venía.",
  opening: "Abriendo la invitación…",
  wantsToBeFriends: (name) => [name, " te ofrece su amistad."],
  whatIsThis:
    "Un nara es una criaturita que vive en una página web, y ahora tú también tienes uno.",
  whatFriendsDo: "Los amigos pueden enviarse cartas privadas, aunque el otro no esté.",
  haveNaraElsewhere:
    "¿Ya tienes un nara en la app o en otro navegador? Copia este enlace y pégalo allí, en Invitar a alguien › Tengo una invitación.",
  accept: "Aceptar",
  connecting: "Esperando la conexión…",
  accepting: "Avisando a tu amigo…",
  decline: "Rechazar",
};

export const friendship: typeof english.friendship = {
  friends: { title: "Amigos", help: "Puedes escribirles aunque estén durmiendo." },
  isFriend: "Tu amigo.",
  isInvited: "Tu amigo, aunque todavía no sabe que aceptaste.",
  ask: "Enviar solicitud de amistad",
  asked: "Solicitud enviada.",
  askedWhileAway: (name) => `Solicitud enviada. ${name} la verá cuando vuelva.`,
  withdrawRequest: "Cancelar solicitud",
  pat: "Acariciar",
  patted: (name) => `${name} se enterará de que alguien pasó a saludar.`,
  writeLetter: "Escribir una carta",
  unread: (count) => `${count} sin leer`,
  isAsleep: "Ahora está durmiendo.",
  since: (date) => `Amigos desde el ${date}.`,
  counts: {
    letter: (mine, theirs) => `Cartas enviadas: ${mine}. Recibidas: ${theirs}.`,
    wave: (mine, theirs) => `Saludos enviados: ${mine}. Recibidos: ${theirs}.`,
    tease: (mine, theirs) => `Bromas enviadas: ${mine}. Recibidas: ${theirs}.`,
  },
  score: ({ won, lost, drawn }) =>
    `Partidas ganadas: ${won}. Perdidas: ${lost}. Empatadas: ${drawn}.`,
  troubles: {
    serverFull: (name) =>
      `El servidor está lleno, así que puede que aún no te llegue el correo de ${name}. Tu nara seguirá intentándolo.`,
    none: (name) => `En este sitio, el correo solo le llega a ${name} si ambos están en línea.`,
    unreachable: (name) =>
      `No hay conexión con el servidor. Tu correo para ${name} se enviará cuando vuelva la conexión.`,
    "no-mailbox": (name) =>
      `${name} no tiene buzón en este servidor, así que tu correo solo le llegará si ambos están en línea.`,
    full: (name) => `El buzón de ${name} está lleno. Tu correo se enviará cuando haya sitio.`,
    erased: (name) =>
      `Se ha eliminado a ${name} y ya no puede recibir correo. Puedes seguir leyendo las cartas.`,
    refused: (name) =>
      `${name} no acepta tu correo. Puede que te haya bloqueado o quitado de sus amigos.`,
  },
  relations: { blocked: "Bloqueado", deleted: "Eliminado" },
  block: "Bloquear",
  unblock: "Desbloquear",
  blocked: "Naras bloqueados",
  isBlocked: "Bloqueado. No recibirás sus cartas, postales ni solicitudes.",
  remove: "Quitar de amigos",
  removeWarning: (name) =>
    `Se borrarán todas tus cartas con ${name} en todos tus dispositivos, y ${name} ya no podrá escribirte. No se puede deshacer.`,
  confirmRemove: "Quitar y borrar las cartas",
  removed: "Ya no está entre tus amigos.",
};

export const moderation: typeof english.moderation = {
  blockOrReport: "Bloquear o denunciar",
  blockHelp:
    "Dejarás de recibir sus cartas, postales y solicitudes. No se le avisará, pero si es tu amigo y te escribe, verá que su carta no se ha entregado. Puedes quitar el bloqueo en Ajustes.",
  report: "Denunciar",
  titles: {
    letter: "Denunciar esta carta",
    postcard: "Denunciar esta postal",
    profile: "Denunciar este perfil",
  },
  disclosures: {
    letter:
      "Quien administra este sitio verá esta carta, quién la escribió y el nombre de tu nara. Tus demás cartas seguirán siendo privadas. No se avisará al remitente.",
    postcard:
      "Quien administra este sitio verá esta postal, quién la envió y el nombre de tu nara. No se avisará al remitente.",
    profile:
      "Quien administra este sitio verá el nombre y el apodo de este nara, y el nombre del tuyo. No se avisará a la otra persona.",
  },
  onlyForwarded:
    "Este nara reenvió la postal, pero puede que no la escribiera. Se desconoce su autor.",
  comment: "¿Cuál es el problema? (opcional)",
  send: "Enviar denuncia",
  sending: "Enviando…",
  sent: "Gracias. Tu denuncia se ha enviado.",
  gone: "Ya no se puede denunciar este contenido.",
  operator: "¿Quién administra este sitio?",
  contact: "Contacto:",
  terms: "Condiciones de uso",
};

export const readerPats: typeof english.readerPats = {
  none: "Las visitas pueden acariciar a tu nara aunque esté durmiendo. Aquí verás cuántas lo hacen.",
  total: (count) =>
    `Las visitas han acariciado a tu nara ${count === 1 ? "una vez" : `${count} veces`}.`,
};
