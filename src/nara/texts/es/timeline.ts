import type { timelineTexts } from "../en/timeline.ts";

const styleOf = (founder: string): string =>
  founder ? `el estilo de ${founder}` : "tu propio estilo";

export const timeline: typeof timelineTexts = {
  plazaOpen: { text: "llegas a la plaza", detail: "" },
  plazaLost: { text: "no se puede llegar a la plaza", detail: "" },
  met: (name) => ({ text: `ves a ${name}`, detail: "" }),
  howdySent: (name) => ({ text: `dices hola a ${name}`, detail: "" }),
  howdy: (name, friends) => ({
    text: `${name} dice hola`,
    detail: ["y saluda", "y habla de un amigo"][friends] ?? `y habla de ${friends} amigos`,
  }),
  keyConflict: (name) => ({
    text: `alguien más se hace llamar ${name}`,
    detail: "tiene otra clave, así que tu nara lo ignora",
  }),
  falseCheckpoint: {
    text: "otros firmaron un acta falsa sobre ti",
    detail: "no la pediste, así que no te la crees",
  },
  trend: {
    join: (founder) => ({
      text: `copias ${styleOf(founder)}`,
      detail: "otros lo llevan",
    }),
    start: () => ({ text: "estrenas un estilo propio", detail: "alguien tiene que empezar" }),
    leave: (founder) => ({
      text: `dejas ${styleOf(founder)}`,
      detail: "fue divertido",
    }),
  },
  game: (name, mine, theirs, outcome) => ({
    text: `jugaste a piedra, papel o tijera con ${name}`,
    detail: `tú ${handNames[mine]}, él ${theirs ? handNames[theirs] : "nada"}: ${ends[outcome]}`,
  }),
};

const handNames = { rock: "piedra", paper: "papel", scissors: "tijera" };
const ends = { won: "ganaste", lost: "ganó él", drawn: "empate", forfeited: "se rindió" };
