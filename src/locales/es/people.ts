import type * as english from "../en/people.ts";

export const inviting: typeof english.inviting = {
  invite: "Invitar a alguien",
  introduction: "Envía el enlace o deja que lo escaneen. No hace falta estar en línea a la vez.",
  bothOnline:
    "Este sitio no tiene oficina de correos. Las invitaciones, cartas y partidas solo llegan mientras los dos están en línea.",
  nicknameHint: "Si quieres: un nombre para que sepan que eres tú.",
  making: "Creando una invitación…",
  makeNew: "Crear una invitación",
  qrCode: "Código QR de la invitación",
  send: "Compartir el enlace",
  message: (name) => `${name} quiere ser tu amigo en nara.`,
  link: "Enlace de la invitación",
  validUntil: (time) => `Cualquiera con este enlace puede aceptar hasta el ${time}.`,
  accepted: (count) => (count === 1 ? "Una persona aceptó." : `${count} personas aceptaron.`),
  withdraw: "Retirar",
  withdrawn: "La invitación está retirada. Quienes ya la aceptaron siguen siendo tus amigos.",
  earlier: "Invitaciones anteriores",
  haveOne: "Tengo una invitación",
  invitation: "Una invitación",
  paste: "Pega el enlace completo que te enviaron.",
  wantsToBeFriends: (name) => [name, " quiere ser tu amigo."],
  whatIsThis:
    "Un nara es una pequeña criatura que vive en una página web. Ahora tú también tienes uno.",
  whatFriendsDo: "Los amigos se escriben cartas selladas, que esperan mientras el otro no está.",
  haveNaraElsewhere:
    "¿Tienes un nara en la app o en otro navegador? Copia el enlace y pégalo allí, en «Invitar a alguien», «Tengo una invitación».",
  accept: "Aceptar",
  connecting: "Esperando la conexión…",
  accepting: "Avisando a tu amigo…",
  decline: "Rechazar",
};

export const friendship: typeof english.friendship = {
  friends: { title: "Amigos", help: "Puedes escribirles, también mientras duermen." },
  isFriend: "Tu amigo.",
  isInvited: "Tu amigo. Aún no sabe que aceptaste.",
  ask: "Pedir amistad",
  asked: "Ya lo pediste. Ahora decide su persona.",
  withdrawRequest: "Retirar tu solicitud",
  askWhenAwake: "Puedes pedirle amistad cuando esté despierto, o enviarle un enlace a su persona.",
  noPerson: "No puede ser tu amigo ni recibir cartas, porque nadie las leería.",
  writeLetter: "Escribir una carta",
  unread: (count) => (count === 1 ? "una carta por leer" : `${count} cartas por leer`),
  isAsleep: "Ahora está dormido.",
  since: (date) => `Son amigos desde el ${date}.`,
  counts: {
    letter: (mine, theirs) => `Cartas: ${mine} de tu parte, ${theirs} para ti.`,
    wave: (mine, theirs) => `Saludos: ${mine} de tu parte, ${theirs} para ti.`,
    tease: (mine, theirs) => `Bromas: ${mine} de tu parte, ${theirs} para ti.`,
  },
  score: ({ won, lost, drawn }) =>
    `Partidas: ganaste ${won}, perdiste ${lost}, ${drawn} en empate.`,
  troubles: {
    serverFull: (name) =>
      `El servidor está lleno y no pudo actualizar tu buzón, así que quizá aún no te llegue el correo de ${name}. Tu nara seguirá intentándolo.`,
    none: (name) =>
      `Este sitio no tiene oficina de correos. Tu correo le llega a ${name} solo mientras los dos están en línea.`,
    unreachable: (name) =>
      `Ahora no hay conexión con la oficina de correos. Tu correo para ${name} espera en este dispositivo.`,
    "no-mailbox": (name) =>
      `${name} no tiene buzón aquí. Probablemente vive en otro servidor. Tu correo espera en este dispositivo y solo puede llegar mientras los dos están en línea.`,
    full: (name) =>
      `El buzón de ${name} está lleno. Tu correo espera en este dispositivo hasta que haya sitio.`,
    refused: (name) =>
      `${name} no acepta tu correo. Para volver a ser amigos, uno de los dos debe enviar una invitación nueva.`,
  },
  mute: "Silenciar",
  unmute: "Dejar de silenciar",
  muted: "Naras silenciados",
  isMuted: "Silenciado: no ves sus postales, su apodo ni sus solicitudes. No se le avisa.",
  friendIsMuted:
    "Silenciado: no ves sus postales ni su apodo, y sus cartas llegan sin aviso. No se le avisa.",
  remove: "Quitar de amigos",
  removeWarning: (name) =>
    `Esto borra de todos tus dispositivos todas tus cartas con ${name}, y ${name} ya no podrá escribirte. No se puede deshacer.`,
  confirmRemove: "Quitar y borrar las cartas",
  removed: "Ya no son amigos.",
};
