import type { refusalTexts } from "../en/refusals.ts";

export const refusals: typeof refusalTexts = {
  readOnly: "Tu nara solo escucha. Puedes cambiarlo en los ajustes, en Conducta.",
  notConnected: "Tu nara no está conectado. Inténtalo de nuevo en un minuto.",
  saidSame: "Tu nara acaba de decir lo mismo. Inténtalo más tarde.",
  notSent: "Tu nara no pudo enviarlo. Inténtalo más tarde.",
  cannotReach: (name) => `Tu nara no puede llegar a ${name}. Inténtalo de nuevo en un minuto.`,
  notMet: (name) => `Tu nara aún no conoce a ${name}. Inténtalo cuando esté en línea.`,
  teasesItself: "Tu nara no puede hacerse una broma a sí mismo. Elige a un vecino.",
  justTeased: (name, minutes) =>
    `Tu nara ya le hizo una broma a ${name}. Inténtalo de nuevo en ${minutes} min.`,
  tooManyTeases: "Tu nara ha hecho demasiadas bromas. Inténtalo de nuevo en un minuto.",
  tooManyWaves: "Tu nara ha enviado demasiados saludos. Inténtalo de nuevo en un minuto.",
  nobodyKeepsNote:
    "Tu nota aún no está a salvo. Deja esta página abierta hasta que tus amigos la guarden.",

  emptyPostcard: "La postal está vacía. Escribe primero un mensaje.",
  longPostcard: (most, over) =>
    `En una postal caben ${most} caracteres. Quita ${over} de tu mensaje.`,
  noWayHome: () => "Nadie podría traerla de vuelta: los otros naras no pueden llamar al tuyo.",
  noCarrier: "Ahora ningún vecino puede llevar una postal. Inténtalo de nuevo en un minuto.",
  notTaken: (name) => `${name} no aceptó la postal. Inténtalo de nuevo en un minuto.`,
  forgottenPostcard: "Tu nara ha olvidado esta postal. Elige otra.",

  unknownPlayer: (name) => `Espera a que tu nara conozca a ${name}.`,
  stillPlaying: (name) => `Termina primero tu partida con ${name}.`,
  tooManyGames: "Demasiadas partidas. Espera un minuto.",
  silentPlayer: (name) => `${name} no responde. Juega con otro vecino.`,
  unreachablePlayer: (name) => `No se puede llegar a ${name}. Inténtalo de nuevo en un minuto.`,
  unwillingPlayer: (name) => `${name} no quiere jugar ahora. Inténtalo más tarde.`,
  stopped: "Tu nara se ha detenido. Recarga la página.",

  stillVoting: "Ya hay una votación sobre tu nara. Espera el resultado.",
  justStarted: "Tu nara acaba de empezar. Inténtalo de nuevo en unos minutos.",
  notReportedYet:
    "Tu nara aún no sabe cuándo lo vieron sus vecinos por primera vez. Inténtalo de nuevo en unos minutos.",
  wasDisconnected: "Tu nara estuvo desconectado. Inténtalo de nuevo en unos minutos.",
  hasCheckpoint: "Tu nara ya tiene un acta nueva. Inténtalo de nuevo en diez minutos.",
  tooFewOnline: (needed, online) =>
    `Una votación necesita ${needed} vecinos, pero hay ${online} en línea. Inténtalo más tarde.`,
  voteCutOff: "se perdió la conexión con la plaza durante la votación",
  notProposedAgain: "no se envió la segunda propuesta",
  noVotes: "ningún vecino de confianza votó. Quizá los vecinos aún no conocen a tu nara",
  tooFewVotes: (votes, needed) => `solo hubo ${votes} de los ${needed} votos necesarios`,
  noAgreement: (votes, needed) =>
    `dos veces, menos de ${needed} de ${votes} votos fueron válidos e iguales`,
  votersRememberOtherwise:
    "los vecinos no coinciden con tu nara en su edad, sus reinicios o su tiempo en línea",
  invalidResult: "el resultado acordado no es válido",
};
