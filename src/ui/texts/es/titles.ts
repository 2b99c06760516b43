import type { titlesTexts } from "../en/titles.ts";

export const titles: typeof titlesTexts = {
  topic: "titles",
  views: {
    home: () => "nara",
    neighbours: () => "Vecinos",
    nara: (name) => name,
    checkpoints: (name) => `Actas de ${name}`,
    game: (name) => `Partida con ${name}`,
    memoriesOf: (name) => `Recuerdos de ${name}`,
    memories: () => "Todos los recuerdos",
    event: () => "Evento",
    clout: () => "Fama",
    post: () => "Postales",
    postcard: () => "Postal",
    album: () => "Álbum",
    me: () => "Yo",
    notebook: () => "Cuaderno",
    bring: () => "Trae tu nara aquí",
    keep: () => "Quédate con esta criatura",
    readers: (website) => `Lectores de ${website}`,
    settings: () => "Ajustes",
    about: () => "¿Qué es esto?",
  },
};
