import type { meetingPlaceTexts } from "../en/meeting-place.ts";

export const meetingPlace: typeof meetingPlaceTexts = {
  topic: "meeting-place",
  noConnection: "No se puede llegar al servidor. Revisa la conexión y vuelve a intentarlo.",
  notSupported:
    "El servidor de esta página no puede trasladar naras. Guarda la clave secreta (alma) de tu nara como archivo e impórtala en el otro dispositivo (Yo, Copia de seguridad).",
  codeUsed: "Este código ya se usó. Usa uno nuevo.",
  tooManyFromNetwork:
    "Se han mudado demasiados naras desde esta red. Vuelve a intentarlo en unos minutos.",
  tooManyNow: "Hay demasiados naras mudándose ahora. Vuelve a intentarlo en unos minutos.",
};
