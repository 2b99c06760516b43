import type { touchTexts } from "../en/touch.ts";

export const touch: typeof touchTexts = {
  topic: "touch",
  withoutName: (answer) => answer,
  withName: (name, answer) => `${name} ${answer}`,
  pat: {
    calm: ["tararea, muy bajito.", "se acurruca en tu mano.", "ni siquiera parpadea."],
    restless: [
      "da un salto y se ilumina.",
      "da una vuelta sobre sí mismo.",
      "burbujea como un refresco.",
    ],
    sociable: [
      "quiere contárselo a todo el mundo.",
      "te pide que lo hagas otra vez.",
      "canta media canción.",
    ],
    shy: [
      "hace como que no se dio cuenta.",
      "se esconde tras su propio brillo.",
      "está encantado. no se lo dice a nadie.",
    ],
    sweet: ["te mira con cariño, sin ojos.", "piensa que eres lo máximo."],
    contrary: ["lo permite. solo por esta vez.", "tiene una opinión sobre tus manos."],
  },
  stroke: {
    calm: ["ronronea tan grave que vibran las ventanas.", "nunca tuvo prisa. ahora, menos."],
    shy: ["finge que no le gusta. sigue, por favor.", "brilla, y espera que nadie lo haya visto."],
    proud: ["lo permite. un poco más a la izquierda.", "te lo iba a pedir. más tarde."],
    lively: ["burbujea como un refresco.", "te devuelve las cosquillas. a saber cómo."],
  },
  carry: {
    calm: ["se deja llevar, como una nube.", "se queda donde lo pones. buen sitio."],
    shy: ["se agarra fuerte.", "comprueba que su casa sigue ahí."],
    proud: ["preferiría caminar.", "te agradece el viaje. con frialdad."],
    lively: ["patalea. ¿con qué?", "ahora quiere sentarse en la luna."],
  },
  throw: {
    calm: ["disfrutó de las vistas.", "no derramó ni una gota de té."],
    shy: ["quisiera ser una piedra un rato.", "no gritó. casi."],
    proud: ["cayó de pie. no tiene pies.", "lo hizo a propósito."],
    lively: ["¡otra vez! ¡otra vez!", "¡vio su tejado! ¡le falta pintura!"],
  },
};
