import type { connectionTexts } from "../en/connection.ts";

export const connection: typeof connectionTexts = {
  offPlaza: "elegiste no usar la plaza",
  refused: (code) => connackReasons[code] ?? `la plaza rechazó la conexión (código ${code})`,
  noBroker: () => connackReasons[3],
  nobodyAnswers: (address) => `nadie responde en ${address}`,
  timeout: (address) => `${address} no respondió a tiempo`,
  silentPlaza: "la plaza dejó de responder",
  goingAway: "el servidor de la plaza se está apagando",
  restarting: () => "el servidor de la plaza se está reiniciando",
  closedByPlaza: () => "la plaza cerró la conexión",
  lost: () => "se perdió la conexión con la plaza",
  noMesh: () => "este nara no está conectado a la malla",
};

const connackReasons = [
  undefined,
  "la plaza no habla MQTT 3.1.1",
  "la plaza no acepta este nombre",
  "el servidor no puede llegar a su bróker",
  "usuario o contraseña incorrectos",
  "la plaza no nos deja entrar: el usuario o la contraseña faltan o son incorrectos",
] as const;
