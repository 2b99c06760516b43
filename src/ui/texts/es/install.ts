import type { installTexts } from "../en/install.ts";

export const install: typeof installTexts = {
  topic: "install",
  offer: "¿Quieres tener a tu nara en la pantalla de inicio?",
  install: "Instalar",
  decline: "No, gracias",
  howToOnIos: (label) => [
    "Para tener a tu nara en la pantalla de inicio, toca Compartir y luego “Añadir a pantalla de inicio”. La nueva app pide un código: cópialo aquí, en ",
    label("Yo"),
    ", ",
    label("Dispositivos"),
    ", ",
    label("Mudar a otro dispositivo"),
    ".",
  ],
};
