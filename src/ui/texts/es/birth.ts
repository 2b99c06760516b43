import type { birthTexts } from "../en/birth.ts";

export const birth: typeof birthTexts = {
  topic: "birth",
  steps: {
    stirring: "en algún lugar está naciendo un nara…",
    condensing: "la luz se junta en torno a un alma nuevecita",
    named: "se abre, y tiene nombre",
    "in-character": "ya sabe lo que le gusta",
  },
  skip: "Saltar la animación",
};
