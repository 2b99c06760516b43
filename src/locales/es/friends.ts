import type { BlindSpot } from "../../app/view/view.ts";
import type * as english from "../en/friends.ts";
import { formatPoints } from "../formats.ts";
import { phrase, plain } from "../phrase.ts";

export const interactionResults: typeof english.interactionResults = {
  whispered: (words, name) => phrase`«${words}», le susurras a ${name}.`,
  notRemembered: (words, name) =>
    phrase`«${words}», le susurras a ${name}. Por un oído le entra y por el otro le sale.`,
  called: (words, name) => phrase`«${words}», le gritas a ${name}.`,
  passedOn: (words, name) => phrase`«${words}». Los vecinos se lo contarán a ${name}.`,
  waved: (name) => phrase`Saludas a ${name}.`,
  waveOnItsWay: (name) => phrase`Saludas. ${name} lo verá pronto.`,
  teaseLeft: (words, name) => phrase`«${words}». Un vecino la guarda hasta que ${name} vuelva.`,
  teaseNotLeft: (words, name) =>
    phrase`«${words}». Ningún vecino ha podido guardarla, así que quizá ${name} nunca la oiga.`,
  nobodyToKeep: (name) => phrase`Nadie de los que están aquí puede hacérselo llegar a ${name}.`,
  waveLeft: (name) => phrase`Un vecino guarda tu saludo hasta que ${name} vuelva.`,
  waveNotLeft: (name) =>
    phrase`Ningún vecino ha podido guardar tu saludo, así que quizá ${name} nunca lo vea.`,
};

const hand = { rock: "piedra", paper: "papel", scissors: "tijera" };
const theHand = { rock: "La piedra", paper: "El papel", scissors: "La tijera" };
const beats = { rock: "aplasta", paper: "envuelve", scissors: "corta" };

export const games: typeof english.games = {
  title: (name) => ["Partida con ", name],
  choose: "Tu jugada",
  play: "Jugar",
  playAgain: "Jugar otra vez",
  waitingFor: (name) => phrase`Esperando a ${name}…`,
  hands: { rock: "Piedra", paper: "Papel", scissors: "Tijera" },
  won: (name, mine, theirs) =>
    phrase`Tu ${plain(hand[mine])} ${plain(beats[mine])} ${plain(theHand[theirs].toLowerCase())} de ${name}.`,
  lost: (name, mine, theirs) =>
    phrase`${plain(theHand[theirs])} de ${name} ${plain(beats[theirs])} tu ${plain(hand[mine])}.`,
  drawn: (both) => `Empate: ${hand[both]} contra ${hand[both]}.`,
  forfeited: (name) => phrase`${name} no enseñó su jugada, así que ganas tú.`,
  reactions: {
    won: "Quiere la revancha.",
    lost: "No cabe en sí de orgullo. Deja que lo disfrute.",
    drawn: "Tal para cual.",
  },
  score: ({ won, lost, drawn }) =>
    `En esta visita: ganaste ${won}, perdiste ${lost} y empataste ${drawn}.`,
  turns: {
    "my turn": (name) => phrase`${name} ya eligió. Te toca.`,
    "their turn": (name) => phrase`Le toca a ${name}.`,
  },
  turnNotes: { "my turn": "Te toca jugar.", "their turn": "Le toca jugar." },
  resultLater: (name) => phrase`Sabrás quién ganó cuando vuelva ${name}.`,
  lastGame: (result) => phrase`Última partida: ${plain(result)}`,
  standing: (name, { won, lost }) => {
    if (won === lost) return `Empate, ${won}–${lost}.`;
    return won > lost ? `Vas ganando ${won}–${lost}.` : phrase`${name} va ganando ${lost}–${won}.`;
  },
};

const cloutTopics = {
  postcard: "las postales",
  "lost-postcard": "las postales perdidas",
  tease: "este tipo de bromas",
  "kept-note": "los favores",
  news: "las novedades",
  unseen: "lo demás",
};

const cloutCauses = {
  postcard: "por las postales",
  "lost-postcard": "por las postales perdidas",
  tease: "por las buenas bromas",
  "bad-tease": "por bromas sin gracia",
  "kept-note": "por los favores",
  news: "por las novedades",
  "bad-news": "por las ausencias",
  unseen: "porque recuerda las cosas de otro modo",
  balanced: "porque lo bueno y lo malo se compensan",
  nothing: "porque aún no hay nada que destacar",
};

const traits = {
  chill: "por exceso de calma",
  sociability: "por timidez",
  agreeableness: "por amabilidad",
};

/** Formats the topics of a blind spot after a negation: "a, b ni c". */
const listTopics = ({ trait, topics }: BlindSpot): string => {
  const tease = trait === "agreeableness" ? "las bromas sobre modas" : "la mayoría de las bromas";
  const words = topics.map((topic) => ({ ...cloutTopics, tease })[topic]);
  return words.join(", ").replace(/, (?!.*,)/, " ni ");
};

export const clout: typeof english.clout = {
  title: "Fama",
  meaning: "es reputación.",
  subjective: "Cada nara tiene su opinión.",
  ownOpinion: "según tu nara",
  noneYet: "por ahora",
  ownView: "según tu nara",
  ownObjection: (trait) => `según tu nara, que no lleva la cuenta ${traits[trait]}`,
  notKnown: "no se sabe",
  states: {
    lastKnown: "la última vez",
    counting: "recuento en curso",
    offline: "se contará cuando te conectes",
  },
  since: (daysAgo, time) => `desde ${[`las ${time}`, "ayer"][daysAgo] ?? `el ${time}`}`,
  byTime: { fading: ": se va apagando", earlier: ": lo anterior cuenta más" },
  actions: {
    postcard: () => "Envía una postal",
    tease: (name) => phrase`Bromea con ${name}`,
    invite: () => "Invita a alguien",
  },
  actionNotes: {
    postcard: "Una postal que da la vuelta da fama.",
    tease: "Una broma con gracia da fama.",
    invite: "Hace falta alguien que aprecie tus bromas.",
    others: (trait) =>
      `Contará para tus vecinos, aunque tu propio nara la olvide ${traits[trait]}.`,
  },
  rank: (place, naras) => `Ocupas el puesto ${place} entre ${naras} personas.`,
  unranked: (people, hasClout) =>
    `Eres una de ${people} personas. Tendrás un puesto cuando ${hasClout ? "" : "pases de 0 y "}superes en fama a otra persona.`,
  alone:
    "Por ahora eres la única persona aquí. Tendrás un puesto cuando haya con quién compararte.",
  away: "duerme",
  passersBy: { title: "De paso", help: "Tendrán un puesto si vuelven más tarde." },
  programs: {
    title: "Residentes y otros naras",
    help: "No tienen puesto, porque funcionan solos. Las bromas y postales de los residentes para las visitas no dan fama.",
  },
  explanation:
    "Esta es la clasificación según tu nara. Las buenas bromas y las postales dan fama, que se apaga en unos días.",
  explanationWithoutMesh:
    "Esta es la clasificación según tu nara. Las buenas bromas dan fama, que se apaga en unos días.",
  overlooked: (name) => phrase`Lo que se le escapa a ${name ?? plain("tu nara")}`,
  blindSpot: (spot) => `No recuerda ${listTopics(spot)}, ${traits[spot.trait]}.`,
  catchingUp: "Poniéndose al día con los vecinos…",
  offline: "Hace falta conexión para ver la clasificación.",
  nobodyHasClout: "Para tu nara, nadie tiene fama todavía.",
  you: "(tú)",
  compare: "Comparar con otras opiniones",
  visit: (name) => phrase`Visitar a ${name}`,
  seeOpinions: "Mira qué piensan de ti",
  givesYou: (name, points, isGuess) => [name, isGuess ? " quizá te dé " : " te da ", points],
  lastGaveYou: (name, points, isGuess) => [name, isGuess ? " quizá te daba " : " te daba ", points],
  verdict: (giver, verdict, subject, isGuess) =>
    phrase`${giver} ${plain(isGuess ? "probablemente " : "")}${plain(verdict)} ${subject ?? plain("sí")}`,
  verdicts: {
    poor: "tiene mala opinión de",
    neutral: "tiene una opinión neutra de",
    mild: "tiene una opinión más bien buena de",
    good: "tiene buena opinión de",
    high: "tiene muy buena opinión de",
  },
  because({ cause, ignores = "news", blindSpot }, isInferred, me) {
    if (cause === "ignored") return `porque ignora ${cloutTopics[ignores]}`;
    if (blindSpot) return phrase`quizá por eventos que ${me ?? plain("tu nara")} se perdió`;
    return `${isInferred && cause !== "nothing" ? "al parecer " : ""}${cloutCauses[cause]}`;
  },
  topics: {
    postcard: (count) => (count === 1 ? "1 postal" : `${count} postales`),
    "lost-postcard": (count) =>
      count === 1 ? "1 postal dada por perdida" : `${count} postales dadas por perdidas`,
    tease: (count) => (count === 1 ? "1 broma" : `${count} bromas`),
    "kept-note": (count) => (count === 1 ? "1 favor" : `${count} favores`),
    news: () => "Novedades",
    unseen: () => "Sin explicar",
  },
  rounding: "Redondeo",
  tasteAndUnseen: "Gustos y recuerdos distintos",
  notes: {
    postcard: () => "dar la vuelta da fama, con una postal cada cuatro horas",
    "lost-postcard": () => "la culpa recae en quien la envió",
    tease: (giver) => phrase`${giver} premia las bromas que le hacen gracia y penaliza las demás`,
    "guessed-tease": (giver) => phrase`suponiendo que ${giver} se riera como de costumbre`,
    "kept-note": () => "por guardar la nota de un vecino",
    news: () => "chismes, llegadas y despedidas",
    unseen: (giver) => phrase`puede que ${giver} recuerde otros eventos`,
  },
  limit({ source, effect, points }) {
    const most = `como mucho ${formatPoints(points)} ${points === 1 ? "punto" : "puntos"}`;
    const say = (verb: string) => (points === 0 ? `no ${verb} nada` : `${verb} ${most}`);
    if (source === "strangers")
      return effect === "gain"
        ? `Hay un límite: lo que cuentan o piden otros visitantes ${say("suma")}.`
        : `Hay un límite: lo que cuentan otros visitantes ${say("resta")}.`;
    const growth = points < 10 ? " Si vuelve otros días, el límite sube hasta 10." : "";
    return `Hay un límite: lo que un visitante cuenta por su parte, como sus bromas, ${say("suma")}.${growth}`;
  },
  objections: {
    chill: (giver) => phrase`a ${giver} le da igual: se lo toma todo con calma`,
    sociability: (giver) => phrase`a ${giver} le da igual: es poco sociable`,
    agreeableness: (giver) => phrase`${giver} es demasiado amable para seguir la broma`,
  },
};

export const inviting: typeof english.inviting = {
  invite: "Invitar a alguien",
  introduction: "Comparte esta invitación. No hace falta estar en línea a la vez.",
  bothOnline:
    "En este sitio, las invitaciones, cartas y partidas solo llegan si coinciden en línea.",
  nicknameHint: "Opcional, para que sepan que eres tú.",
  making: "Creando una invitación…",
  makeNew: "Crear una invitación",
  qrCode: "Código QR de la invitación",
  send: "Compartir enlace",
  message: (name) => `${name} te ofrece su amistad en nara.`,
  link: "Enlace de invitación",
  validUntil: (time) => `Quien tenga este enlace puede aceptar hasta el ${time}.`,
  accepted: (count) => (count === 1 ? "1 persona ha aceptado." : `${count} personas han aceptado.`),
  withdraw: "Retirar",
  earlierWithdrawn: "Se ha retirado la invitación anterior. El enlace de arriba sigue valiendo.",
  withdrawn: "Invitación retirada. Quienes ya la aceptaron siguen siendo tus amigos.",
  earlier: "Invitaciones anteriores",
  haveOne: "Tengo una invitación",
  invitation: "Invitación",
  paste: "Pega el enlace o el mensaje entero en el que venía.",
  opening: "Abriendo la invitación…",
  wantsToBeFriends: (name) => [name, " te ofrece su amistad."],
  whatIsThis:
    "Un nara es una criaturita que vive en una página web, y ahora tú también tienes uno.",
  whatFriendsDo: "Los amigos pueden enviarse cartas privadas, aunque no coincidan.",
  haveNaraElsewhere:
    "¿Ya tienes un nara en la app o en otro navegador? Copia este enlace y pégalo allí, en Invitar a alguien › Tengo una invitación.",
  accept: "Aceptar",
  connecting: "Esperando la conexión…",
  alreadyAccepted: (name) => [name, " te invitó, y ya has aceptado."],
  worksOnce:
    "Cada invitación sirve una sola vez por persona. Si tus cartas no se entregan, pide una nueva.",
  noRoom: (max) =>
    `Tienes ${max} amistades, que es el límite. Nadie podrá aceptar tus invitaciones hasta que quites alguna.`,
  accepting: "Avisando a quien te invitó…",
  decline: "Rechazar",
};

export const friendship: typeof english.friendship = {
  friends: {
    title: "Amigos",
    help: "Puedes escribirles aunque estén durmiendo.",
    helpWithoutMailboxes: "Tus cartas les llegan cuando están en línea a la vez que tú.",
  },
  isFriend: "Está entre tus amigos.",
  isInvited: "Está entre tus amigos, aunque todavía no sabe que aceptaste.",
  sendRequest: "Enviar solicitud de amistad",
  requestSent: "Solicitud enviada.",
  requestSentWhileAway: (name) => phrase`Solicitud enviada. ${name} la verá cuando vuelva.`,
  withdrawRequest: "Cancelar solicitud",
  pat: "Acariciar",
  patted: (name) => phrase`${name} se enterará de que alguien pasó a saludar.`,
  writeLetter: "Escribir una carta",
  unread: (count) => `${count} sin leer`,
  wasAsleep: "Estaba durmiendo.",
  notSentYet: "Aún no se ha enviado. Saldrá en cuanto tu nara pueda volver a enviar.",
  since: (date) => `Amistad desde el ${date}.`,
  counts: {
    letter: (mine, theirs) => `Cartas enviadas: ${mine}. Recibidas: ${theirs}.`,
    wave: (mine, theirs) => `Saludos enviados: ${mine}. Recibidos: ${theirs}.`,
    tease: (mine, theirs) => `Bromas enviadas: ${mine}. Recibidas: ${theirs}.`,
  },
  score: ({ won, lost, drawn }) =>
    `Partidas ganadas: ${won}. Perdidas: ${lost}. Empatadas: ${drawn}.`,
  mailErrors: {
    serverFull: (name) =>
      `El servidor está lleno, así que puede que aún no te llegue el correo de ${name}. Tu nara seguirá intentándolo.`,
    none: (name) => `En este sitio, el correo solo le llega a ${name} si coinciden en línea.`,
    busy: (name) => `El servidor está ocupado. Tu correo para ${name} se enviará automáticamente.`,
    unreachable: (name) =>
      `No hay conexión con el servidor. Tu correo para ${name} se enviará cuando vuelva la conexión.`,
    "no-mailbox": (name) =>
      `Este sitio no puede guardar correo para ${name}, así que el tuyo solo le llegará si coinciden en línea.`,
    full: (name) => `El buzón de ${name} está lleno. Tu correo se enviará cuando haya sitio.`,
    "too-many-friends": (name) =>
      `${name} ha llegado al límite de amistades. Tu correo se enviará cuando tenga sitio.`,
    quota: () => "Tu red ha llegado a su límite diario de correo. El tuyo se enviará mañana.",
    "server-full": () => "El servidor está lleno. Tu correo se enviará cuando haya sitio.",
    erased: (name) =>
      `Se ha eliminado a ${name} y ya no puede recibir correo. Puedes seguir leyendo las cartas.`,
    rejected: (name) =>
      `${name} no aceptaba tu correo la última vez que escribiste. Puede que te haya bloqueado o quitado de sus amigos.`,
  },
  relations: { deleted: "Nara eliminado" },
  block: "Bloquear",
  unblock: "Desbloquear",
  blocked: "Naras bloqueados",
  byOperator: "Bloqueado por quien administra el servidor",
  isBlockedByOperator:
    "Quien administra este servidor ha bloqueado a este nara. Las cartas se conservan, y volverán si termina el bloqueo.",
  isBlocked: "Nara bloqueado. No verás nada de este nara ni recibirás su correo.",
  remove: "Quitar de amigos",
  removeWarning: (name) =>
    `Se borrarán todas tus cartas con ${name} en todos tus dispositivos, y ${name} ya no podrá escribirte. No se puede deshacer.`,
  confirmRemove: "Quitar y borrar las cartas",
  removed: "Ya no está entre tus amigos.",
};

export const moderation: typeof english.moderation = {
  unfold: "Mostrar mensaje",
  blockOrReport: "Bloquear o denunciar",
  blockHelp:
    "No verás nada de este nara, y dejarás de recibir sus cartas y solicitudes. No se le avisará, pero si está entre tus amigos y te escribe, verá que su carta no se ha entregado. Puedes quitar el bloqueo en Ajustes.",
  blockHelpWithoutMailboxes:
    "No verás nada de este nara, y dejarás de recibir su correo y sus solicitudes. No se le avisará. Puedes quitar el bloqueo en Ajustes.",
  report: "Denunciar",
  titles: {
    letter: "Denunciar esta carta",
    postcard: "Denunciar esta postal",
    event: "Denunciar este mensaje",
    profile: "Denunciar este perfil",
  },
  disclosures: {
    letter:
      "Quien administra este sitio verá esta carta, quién la escribió y el nombre de tu nara. Tus demás cartas seguirán siendo privadas. No se avisará a la otra persona.",
    postcard:
      "Quien administra este sitio verá esta postal, quién la envió y el nombre de tu nara. No se avisará a la otra persona.",
    event:
      "Quien administra este sitio verá este mensaje, quién lo envió y el nombre de tu nara. No se avisará a la otra persona.",
    profile:
      "Quien administra este sitio verá el nombre y el apodo de este nara, y el nombre del tuyo. No se avisará a la otra persona.",
  },
  evidence: "Denunciar algo que escribió",
  onlyProfile: "Solo el perfil",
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
