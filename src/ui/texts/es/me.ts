import type { meTexts } from "../en/me.ts";

export const me: typeof meTexts = {
  topic: "me",
  moodAndUptime: (mood, uptime) => `${mood}, despierto desde hace ${uptime}`,
  aboutBarrio: "Su barrio depende de lo rápido que responden sus vecinos, así que puede cambiar.",
  itsLife: "Su vida",
  belongings: "Lo que guarda",
  album: "Álbum",
  albumContents: "postales, sellos, partidas, actas",
  clout: "Fama",
  checkpoints: "Actas",
  voting: "votación en curso",
  notebook: "Cuaderno",
  noteInDanger: "no está a salvo",
  noteKeptBy: (confidants) => (confidants === 1 ? "lo guarda 1" : `lo guardan ${confidants}`),
  memories: "Todos los recuerdos",
  settings: "Ajustes",
  backup: "Copia de seguridad",
  backupContents: "clave secreta",
  name: "Nombre",
  devices: "Dispositivos",
  manners: "Conducta",
  connection: "Conexión",
  memory: "Memoria",
  language: "Idioma",
  languageNotStored:
    "Este navegador no deja que la página guarde tu elección. Cambia el idioma del navegador.",
};
