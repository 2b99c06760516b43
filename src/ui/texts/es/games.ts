import type { gameTexts } from "../en/games.ts";

const hand = { rock: "piedra", paper: "papel", scissors: "tijera" };
const theHand = { rock: "la piedra", paper: "el papel", scissors: "la tijera" };
const beats = { rock: "aplasta", paper: "envuelve", scissors: "corta" };

export const games: typeof gameTexts = {
  topic: "games",
  title: (name) => ["Partida con ", name],
  rules:
    "La piedra gana a la tijera, la tijera al papel y el papel a la piedra. Los dos eligen antes de ver la elección del otro.",
  you: "tú",
  choose: "Tu elección",
  waitingFor: (name) => `Esperando a ${name}…`,
  hands: { rock: "Piedra", paper: "Papel", scissors: "Tijera" },
  forfeited: (name) => `${name} no abrió la mano que había sellado. la partida es tuya.`,
  drawn: (both) => `${hand[both]} y ${hand[both]}: piensa igual que tú.`,
  won: (name, mine, theirs) =>
    `tu ${hand[mine]} ${beats[mine]} ${theHand[theirs]} de ${name}. bien jugado; quiere la revancha.`,
  lost: (name, mine, theirs) =>
    `${theHand[theirs]} de ${name} ${beats[theirs]} tu ${hand[mine]}. está tan orgulloso, déjale esta.`,
  score: ({ won, lost, drawn }) =>
    won + lost + drawn === 0
      ? "No hay partidas desde que tu nara despertó."
      : `Contra todos los vecinos, desde que tu nara despertó: ganó ${won}, perdió ${lost}, empató ${drawn}.`,
};
