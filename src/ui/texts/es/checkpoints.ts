import type { checkpointTexts } from "../en/checkpoints.ts";
import { common } from "./common.ts";
import { dates } from "./dates.ts";

export const naras = (count: number): string =>
  count === 1 ? "1 nara" : `${common.count(count)} naras`;

export const checkpoints: typeof checkpointTexts = {
  topic: "checkpoints",
  title: (name) => ["Actas de ", name],
  introduction:
    "En un acta, al menos cinco naras confirman cuántas veces se reinició otro y cuánto tiempo estuvo despierto.",
  figures: ({ restarts, uptimeS, firstSeenAtMs }) =>
    [
      restarts === 1 ? "1 reinicio" : `${common.count(restarts)} reinicios`,
      uptimeS === 0
        ? "tiempo despierto desconocido"
        : `despierto ${common.duration(uptimeS * 1000)} en total`,
      firstSeenAtMs === 0
        ? "primer día desconocido"
        : `visto por primera vez el ${dates.date(firstSeenAtMs)}`,
    ].join(", "),
  ballotTitle: "Votación sobre tu nara",
  noBallot:
    "No hubo ninguna votación desde que tu nara empezó. Debe haber seis vecinos en línea, y cinco deben estar de acuerdo.",
  ask: "Pedir un acta",
  nextVoteIn: (minutes) => `Puedes pedir otra en ${minutes} min.`,
  firstVoteWithin: (minutes) =>
    `Tu nara acaba de empezar. Podrá pedirla en ${minutes} min como máximo, y a menudo mucho antes.`,
  asked: "Pediste a tus vecinos que voten.",
  proposed: (figures) => `Tu nara propuso: ${figures}.`,
  firstRound: (votes, expected) => `Votos: ${votes} de ${expected}.`,
  secondRound: (votes, expected) =>
    `Segunda ronda, sobre el promedio de la primera. Votos: ${votes} de ${expected}.`,
  secondsLeft: (seconds) => `${seconds === 1 ? "queda" : "quedan"} ${seconds} s`,
  agreed: (count) => `${naras(count)} ${count === 1 ? "estuvo" : "estuvieron"} de acuerdo.`,
  agreedOtherwise: (count) =>
    `${naras(count)} coincidieron entre sí, en cifras distintas de las de tu nara.`,
  failed: (why) => `No hay acta nueva: ${why}.`,
  progress: "Votos",
  voteList: "Votos sobre tu nara",
  agrees: "está de acuerdo",
  doesNotCount: "no conoce el primer día, así que su voto no cuenta",
  disagrees: (figures) => `no está de acuerdo: ${figures}`,
  ownVotesTitle: "Votos de tu nara",
  ownVoteFor: (ago, round, figures) =>
    `${ago}, ronda ${round}: tu nara estuvo de acuerdo: ${figures}`,
  ownVoteAgainst: (ago, round, figures) =>
    `${ago}, ronda ${round}: tu nara no estuvo de acuerdo: ${figures}`,
  chainTitle: "Actas",
  noCheckpoints: "Tu nara aún no conoce actas de este nara.",
  chainList: "Actas, la más reciente primero",
  signedBy: (count) => `Tu nara verificó las firmas de ${naras(count)} de su confianza`,
  isFirst: "Esta es la primera acta",
  previousUnknown: "No se conoce el acta anterior",
  previous: (atMs) => `El acta anterior es del ${dates.dateAndTime(atMs)}`,
  signerList: "Firmantes",
  unknownSigner: "Nara desconocido",
  signerIsSubject: "el propio nara",
  signerVerified: "verificado",
  you: "(tu nara)",
};
