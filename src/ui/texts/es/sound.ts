import type { soundTexts } from "../en/sound.ts";

export const sound: typeof soundTexts = {
  topic: "sound",
  title: "En este dispositivo",
  sound: "Sonidos suaves",
  vibration: "Vibración",
  help: "Cuando tocas a tu nara, y cuando un vecino lo saluda o le hace una broma. Los cambios se aplican al instante.",
};
